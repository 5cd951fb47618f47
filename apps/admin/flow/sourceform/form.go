// Package sourceform implements the form of a source: a web address from which information screens
// get data. The editor of an item and the page of sources share this form.
//
// Weather, air quality and warnings come from known providers (see [towns.Town.Sources]). For these
// the user only chooses a town, from which the address, the name and the area follow. For other
// content, such as news or a table, the user types the address.
package sourceform

import (
	"maps"
	"reflect"
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/text/towns"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The IDs of the fields. A field that is left empty takes its value from the town and the provider.
const (
	townID    = "place"
	nameID    = "name"
	addressID = "address"
	codeID    = "code"
	pointID   = "point"
)

// Env is the part of the office's state that the form needs.
type Env struct {
	Plan    *plan.Plan
	Sources []signage.Source
	Items   []signage.Item
}

// Form is a source while it is being added or changed. It is a value type. The embedded Origin does
// not reflect the text fields; [Form.Save] returns the complete source.
type Form struct {
	signage.Origin
	provider   int          // an index in town.Sources(), or noProvider
	town       towns.Town   // the chosen town; zero if there is none
	matches    []towns.Town // the towns that match the typed name
	typed      page.Fields
	errors     fieldErrors    // set by Save
	isUnfolded bool           // the fields for the area, address and name are shown
	initial    signage.Origin // the source as it was when the form was opened

	hasNewEncoding bool // the user has chosen the encoding in this form
}

// fieldErrors contains validation errors, by field ID.
type fieldErrors map[string]phrase.Text

// noProvider is the value of Form.provider for a source whose address the user types.
const noProvider = -1

// Kinds returns the kinds of items that can have a source. A chart uses the sources of a table.
func Kinds() []signage.Kind {
	return []signage.Kind{signage.News, signage.Events, signage.Table, signage.Warnings, signage.Weather, signage.Air}
}

// FormatFor returns the default format for a kind of item, or "" if that kind has no source.
func FormatFor(k signage.Kind) signage.Format {
	for _, f := range signage.Formats() {
		if f.Feeds(k) {
			return f
		}
	}
	return ""
}

// New returns the form of a new source for a kind of item.
func New(env Env, kind signage.Kind, id signage.SourceID, unit plan.UnitID) Form {
	f := Edit(signage.Origin{ID: id, Unit: unit, Format: FormatFor(kind)})
	if town, known := env.defaultTown(); known && f.provider != noProvider {
		f.startAt(town)
	}
	f.initial, _ = f.read()
	return f
}

// defaultTown returns the town to propose for a new source: the town of the first existing source
// that has one, or else the only exact match for the office's name. It returns false if there is
// neither.
func (env Env) defaultTown() (towns.Town, bool) {
	for _, s := range env.Sources {
		if town, known := towns.At(s.Area); known {
			return town, true
		}
	}
	if found, exact := towns.Find(screenform.UnitName(env.Plan, "", "pl")); exact == 1 {
		return found[0], true
	}
	return towns.Town{}, false
}

// Edit returns the form for an existing source.
func Edit(o signage.Origin) Form {
	f := Form{Origin: o, provider: noProvider}

	// Take the provider with the source's format and address, or else the first with its format.
	for i, s := range f.town.Sources() {
		if s.Format == o.Format && (f.provider == noProvider || s.Address == o.Address) {
			f.provider = i
		}
	}
	if town, known := towns.At(o.Area); known {
		f.startAt(town)
	}

	// Fill in only the values that differ from their defaults. The order matters, because each
	// default depends on the fields before it.
	writeUnlessDefault := func(id, text, fallback string) {
		if text != fallback {
			f.write(id, text)
			f.isUnfolded = f.isUnfolded || text != ""
		}
	}
	writeUnlessDefault(pointID, pointText(o.Area), pointText(f.defaults().Area))
	writeUnlessDefault(codeID, o.Area.Code, f.defaults().Area.Code)
	writeUnlessDefault(addressID, o.Address, f.defaults().Address)
	writeUnlessDefault(nameID, o.Name, f.defaults().Name)
	f.isUnfolded = f.isUnfolded || o.Encoding != ""

	f.initial, _ = f.read()
	return f
}

// HasChanges reports whether the form has been changed since it was opened.
func (f Form) HasChanges() bool {
	now, _ := f.read()
	return !reflect.DeepEqual(now, f.initial)
}

// write sets a field's text and clears its error. Copies of the form share its maps, so they are
// replaced and not modified.
func (f *Form) write(id, text string) {
	f.typed = f.typed.With(page.Typed{ID: id, Text: text})
	f.errors = maps.Clone(f.errors)
	delete(f.errors, id)
}

// startAt fills in the town field and chooses that town.
func (f *Form) startAt(town towns.Town) {
	f.findTown(town.Name)
	f.chooseTown(town)
}

// findTown looks for towns by name, and chooses one only if it is the only exact match.
func (f *Form) findTown(name string) {
	const maxListed = 40
	found, exact := towns.Find(name)
	f.write(townID, name)
	f.matches = slices.Clip(found[:min(len(found), maxListed)])
	f.town = towns.Town{}
	if exact == 1 {
		f.chooseTown(found[0])
	}
}

// chooseTown selects a town, and clears the area code and coordinates that were typed for the
// previous one.
func (f *Form) chooseTown(town towns.Town) {
	f.town = town
	f.errors = nil
	f.write(codeID, "")
	f.write(pointID, "")
}
