package sourceform

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/internal/text/towns"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// This file draws the [Form] of a source, a web address from which screens get data. The form has two
// layouts. For weather, air and warnings the user chooses a town, and a known provider supplies the
// address. For anything else the user types the address.

// Build adds the form's controls, which write into f, and returns the ID of the control that should
// get the focus.
func (f *Form) Build(b *builder.Builder, env Env) (focus string) {
	var stored *signage.Source // nil for a new source
	if i := slices.IndexFunc(env.Sources, func(s signage.Source) bool { return s.ID == f.ID }); i >= 0 {
		stored = &env.Sources[i]
	}

	if f.provider == noProvider {
		f.buildForAddress(b, env, stored)
		return addressID
	}
	f.buildForTown(b, env, stored == nil)
	return townID
}

// buildForAddress adds the controls of a source whose address the user types. Only a stored source has
// been fetched, so only that has anything to correct.
func (f *Form) buildForAddress(b *builder.Builder, env Env, stored *signage.Source) {
	f.addressFields(b, phrase.T("feeds.address_how."+string(f.Format)))
	if stored == nil {
		return
	}
	f.encodingField(b, env.Plan.Language)
	if f.Format == signage.Spreadsheet {
		f.tableFields(b, *stored, env.Items)
	}
}

// buildForTown adds the controls of a source from a known provider. The fields that override what follows
// from the town are in a fold.
func (f *Form) buildForTown(b *builder.Builder, env Env, isNew bool) {
	f.townFields(b)
	if isNew {
		f.providerChoice(b)
	}
	if f.Format.Feeds(signage.Warnings) {
		levels := builder.OneOf(f.AlertFrom, builder.Setter(&f.AlertFrom), LevelName,
			signage.Advice, signage.Yellow, signage.Orange, signage.Red)
		b.Select("alert_from", "screens.field_alert_from", levels).Hint = phrase.T("screens.alert_from_how")
	} else if area := f.defaults().Area; area.Latitude != 0 && f.text(codeID) == "" {
		b.SmallPrint(phrase.T("feeds.place_how."+string(f.Format), "Station", area.Code))
	}

	b.Checkbox("more", "feeds.more", f.isUnfolded, builder.Setter(&f.isUnfolded)).Kind = page.Fold
	if !f.isUnfolded {
		return
	}
	f.areaFields(b)
	f.addressFields(b, phrase.Text{})
	if !isNew {
		f.encodingField(b, env.Plan.Language)
	}
}

// field adds a text field, which shows its default value while nothing is typed.
func (f *Form) field(b *builder.Builder, id, label, fallback string) *page.Block {
	block := b.Field(id, phrase.T(label), f.typed[id], func(text string) { f.write(id, text) })
	block.Error = f.errors[id]
	block.Empty = phrase.Literal(fallback)
	return block
}

// addressFields adds the fields for the source's address and name.
func (f *Form) addressFields(b *builder.Builder, hint phrase.Text) {
	if signage.IsHint(f.Address) { // a part of the address is hidden
		hint = phrase.T("place.link_hidden")
	}
	f.field(b, addressID, "screens.field_address", f.defaults().Address).Hint = hint
	f.field(b, nameID, "screens.field_name", f.defaults().Name)
}

// areaFields adds the fields that override the town's code and coordinates. What the code means
// depends on the format.
func (f *Form) areaFields(b *builder.Builder) {
	label := "screens.field_station"
	area := f.defaults().Area
	if f.Format.Feeds(signage.Warnings) {
		label = "screens.field_teryt"
	} else if f.Format == signage.METForecast {
		label = "feeds.field_shown_place"
	}

	f.field(b, codeID, label, area.Code).HalfWidth = true
	f.field(b, pointID, "screens.field_point", pointText(area)).HalfWidth = true
}

// townFields adds the field for a town's name, and the drop-down of the towns that match it.
func (f *Form) townFields(b *builder.Builder) {
	const minNameLength = 3 // in bytes; a shorter name is probably unfinished
	b.Field(townID, phrase.T("feeds.field_place"), f.typed[townID], f.findTown).Error = f.errors[townID]
	if len(f.matches) > 0 {
		list := b.Select("found", "feeds.field_found", builder.OneOf(f.town, f.chooseTown, townName, f.matches...))
		list.Empty = phrase.T("feeds.choose_place")
		list.Hint = phrase.T("feeds.other_place")
	} else if len(f.text(townID)) >= minNameLength {
		b.SmallPrint(phrase.T("feeds.other_place"))
	}
}

func townName(town towns.Town) phrase.Text {
	if town.County == "" {
		return phrase.T("feeds.city", "Name", town.Name, "Province", towns.Province(town.Area.Code))
	}
	return phrase.T("feeds.village", "Name", town.Name, "County", town.County, "Province", towns.Province(town.Area.Code))
}

// providerChoice offers the providers that give the same kind of content as the chosen one, such as
// the weather.
func (f *Form) providerChoice(b *builder.Builder) {
	kind := Kinds()[slices.IndexFunc(Kinds(), f.Format.Feeds)]

	var options []builder.Option
	for i, s := range f.town.Sources() {
		if s.Format.Feeds(kind) {
			options = append(options, builder.Option{
				ID:     strconv.Itoa(i),
				Label:  phrase.Literal(s.Name),
				Detail: FormatName(s.Format),
				On:     i == f.provider,
				Choose: func() { f.provider, f.Format = i, s.Format },
			})
		}
	}
	if len(options) > 1 {
		b.Select("service", "feeds.field_service", options)
	}
}

// encodingField lets the user choose the encoding of a source whose letters come out wrong.
func (f *Form) encodingField(b *builder.Builder, lang string) {
	choose := func(encoding string) {
		f.Encoding = encoding
		f.hasNewEncoding = true
	}
	name := func(encoding string) phrase.Text {
		if encoding == "" {
			return phrase.T("table.encoding.declared")
		}
		return phrase.Literal(encoding)
	}

	encodings := append([]string{""}, textfile.Encodings(lang)...)
	list := b.Select("encoding", "table.encoding.field", builder.OneOf(f.Encoding, choose, name, encodings...))
	list.Hint = phrase.T("table.encoding.how")
}

// tableFields lets the user correct what was guessed about the table that the source last returned.
func (f *Form) tableFields(b *builder.Builder, s signage.Source, items []signage.Item) {
	if s.Reshaped() {
		b.Warning(phrase.T("table.form.reshaped_save"))
	}

	// s is a copy. It gets the unsaved corrections, so that a question disappears as soon as it is answered.
	last := s.Data.Table
	s.Data.Table = tableform.Corrected(last, f.Reading)
	actions := tableform.ChartActions{Reading: f.Reading, Set: builder.Setter(&f.Reading)}
	tableform.AskAboutChart(b, s.Data.Table, tableform.FirstOpenQuestion(s, items), actions)

	AddNotes(b, s.Data)
	tableform.AddSourceControls(b, last, &f.Origin)
}
