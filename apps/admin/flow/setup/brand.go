package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A brand is a crest and a colour. The office has one, and so may each unit (an institution with
// its own screens, such as a library). In this file and in brand_page.go, i is an index in
// [brandsList]: 0 is the office, and i > 0 is p.Units[i-1].

// ReadCrest is an intent to read a picture file as the crest of a unit, or of the office if Unit is
// empty.
type ReadCrest struct {
	Unit plan.UnitID
	Path string
}

// CrestRead is the result of ReadCrest: a crest, or why there is none.
type CrestRead struct {
	ReadCrest
	Crest plan.Crest
	Why   phrase.Text
}

const (
	brandPart = "brand"        // the part with crests and colours
	crestID   = "choose_crest" // the button, and its file dialog
)

// minSharpCrestSize is the longer side, in pixels, below which a crest is blurred on a screen.
const minSharpCrestSize = 120

// brandsList returns the list of brands: first the office's, then each unit's.
func brandsList() list {
	return list{
		path:      "brands",
		kind:      brandPart,
		isFixed:   true,
		isSingle:  true,
		isDerived: true,
		size:      func(p *plan.Plan) int { return 1 + len(p.Units) },
		key:       func(p *plan.Plan, i int) string { return string(ownerAt(p, i)) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			u, _ := p.Unit(ownerAt(p, i))
			return page.Row{Text: nameOrPlaceholder("unit", u.Name.In(lang))}
		},
		form: brandForm,
	}
}

// ownerAt returns the ID of the unit that has brand i, or "" for the office.
func ownerAt(p *plan.Plan, i int) plan.UnitID {
	if i == 0 {
		return ""
	}
	return p.Units[i-1].ID
}

func colourAt(p *plan.Plan, i int) *plan.Colour {
	if i == 0 {
		return &p.Colour
	}
	return &p.Units[i-1].Colour
}

func crestAt(p *plan.Plan, i int) *plan.Crest {
	if i == 0 {
		return &p.Crest
	}
	return &p.Units[i-1].Crest
}

// brandForm returns the fields for the crest and the colour. The crest's field serves only the
// review and validation, since the page has its own controls for the crest.
func brandForm(_ *plan.Plan, i int) []field {
	f := &form{path: itemPath("brands", i)}
	f.add("crest", field{
		kind:     selectField,
		emptyKey: "brand.none",
		chosen:   func(p *plan.Plan) []string { return []string{crestAt(p, i).Fingerprint()} },
		choose:   func(*plan.Plan, string) {},
		options: func(p *plan.Plan) (all []option) {
			if mark := crestAt(p, i).Fingerprint(); mark != "" {
				all = append(all, option{id: mark, text: phrase.T("brand.picture", "Mark", mark)})
			}
			return all
		},
	})

	f.add("colour", field{
		isHalfWidth:   true,
		parseErrorKey: "brand.fault_colour",
		get: func(p *plan.Plan) string {
			c := *colourAt(p, i)
			return cmp.Or(brand.ParseColour(c).String(), string(c))
		},
		set: func(p *plan.Plan, text string, _ calendar.Date) bool {
			c := brand.ParseColour(text)
			valid := c.IsSet() || strings.TrimSpace(text) == ""
			if valid {
				*colourAt(p, i) = planColour(c)
			}
			return valid
		},
	})

	// The plan has no "brands", so validation reports these values under the office or the unit.
	for k := range f.fields {
		f.fields[k].path = f.fields[k].label
		if i > 0 {
			f.fields[k].path = itemPath("units", i-1) + "." + f.fields[k].label
		}
	}
	return f.fields
}

// planColour returns c as a plan stores it. It prefers the colour's name, which every release
// understands, to its code.
func planColour(c brand.Colour) plan.Colour {
	for _, name := range plan.Colours() {
		if brand.ParseColour(name) == c {
			return name
		}
	}
	return plan.Colour(c.String())
}

// Brand returns the office's crest and colour from the plan in force.
func (m Model) Brand() brand.Identity { return brand.Of(m.base.BrandOf("")) }

func (m Model) showsBrand() bool { return m.part == brandPart && m.nav.AtHome() && m.base.Revision > 0 }

// DropMessage returns the message for files that are dropped on the window. It returns nil unless
// the page of brands is shown.
func (m Model) DropMessage(shown section.NavItem, paths []string) Msg {
	m.showNavItem(shown)
	if shown != section.Settings || !m.showsBrand() || len(paths) == 0 {
		return nil
	}
	return page.FileChosen{ID: crestID, Path: paths[0]}
}

// showBrandOf opens the page of brands at a unit.
func (m *Model) showBrandOf(unit plan.UnitID) {
	m.show(m.startOf(partOf(brandPart)))
	m.selectByKey(string(unit))
}

func (m *Model) chooseCrestFile() {
	endings := []string{".svg", ".png", ".jpg", ".jpeg", ".gif", ".webp"}
	m.request(page.ChooseFile{ID: crestID, Title: phrase.T("setup.field.crest"), Folder: m.folder, Endings: endings})
}

// readCrest requests that a file is read as the crest of the selected brand.
func (m *Model) readCrest(path string) {
	if m.showsBrand() {
		m.files.crest = ReadCrest{Unit: ownerAt(&m.draft, m.trail[0].i), Path: path}
		m.nav.Inform(phrase.T("brand.line_reading"))
		m.request(m.files.crest)
	}
}

// onCrestRead puts a crest into the draft. A brand without a colour also gets the crest's leading
// colour. The result of any request but the latest is ignored.
func (m *Model) onCrestRead(read CrestRead) {
	i, exists := indexByKey(brandsList(), &m.draft)[string(read.Unit)]
	if read.ReadCrest != m.files.crest || !exists {
		return
	}
	m.files.crest = ReadCrest{}

	identity := brand.Of("", read.Crest)
	picture := identity.CrestOn(brand.White)
	if picture == nil {
		m.nav.Warn(read.Why)
		return
	}

	m.editDraft(func(p *plan.Plan) { *crestAt(p, i) = read.Crest })
	m.nav.Inform(phrase.T("brand.line_crest"))
	if *colourAt(&m.draft, i) == "" && identity.ProposedColour().IsSet() {
		m.setColour(i, identity.ProposedColour())
		m.nav.Inform(phrase.T("brand.line_crest_colour"))
	}

	if max(picture.Rect.Dx(), picture.Rect.Dy()) < minSharpCrestSize {
		m.nav.Warn(phrase.T("brand.line_small"))
	}
}

func (m *Model) removeCrest(i int) {
	m.files.crest = ReadCrest{}
	m.editDraft(func(p *plan.Plan) { *crestAt(p, i) = "" })
	m.focusOn(crestID)
}

func (m *Model) setColour(i int, c brand.Colour) {
	m.forgetTyped(func(t fieldText) bool { return t.id == itemPath("brands", i)+".colour" })
	m.editDraft(func(p *plan.Plan) { *colourAt(p, i) = planColour(c) })
}

// swatch is a colour that the user can pick.
type swatch struct {
	colour brand.Colour
	name   phrase.Text
}

// swatches returns the choices for the colour of brand i: no colour, the named colours, and the
// crest's colour if it is another.
func (m Model) swatches(i int) []swatch {
	all := []swatch{{name: phrase.T("brand.usual")}}
	if i > 0 {
		all[0].name = phrase.T("brand.as_office")
	}
	for _, c := range plan.Colours() {
		all = append(all, swatch{brand.ParseColour(c), phrase.T("setup.colour." + string(c))})
	}

	own := brand.Of("", *crestAt(&m.draft, i)).ProposedColour()
	if !slices.ContainsFunc(all, func(s swatch) bool { return s.colour == own }) {
		all = append(all, swatch{own, phrase.T("brand.from_crest")})
	}
	return all
}
