package flow

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/viewdistance"
	"okienko/office/plan"
)

// A display's questions are: which hall it serves, which layout it shows, and then either the desk
// that it hangs over or the unit whose information it shows. A unit is an institution with its own
// screens, such as a library. A question is skipped if the machine file (cfg.FromFile) answers it,
// or if there is nothing to choose.
//
// Answers go into m.draft. finish stores the draft in the device's record, m.saved, and then calls
// apply, which puts the settings into effect and shows the program's own screen.

// The lists and the field of a display's pages.
const (
	hallsID   = "halls"
	layoutsID = "layouts"
	desksID   = "desks"
	unitsID   = "units"
	inchesID  = "inches"
)

// The IDs of the rows "no hall" and "the office itself". No hall or unit can have such an ID.
const (
	noHallRow = "(none)"
	officeRow = "(office)"
)

// decideHall settles what a display shows. The first of these that applies decides:
//   - A new display follows what the manager has added it for: the queue, or only information.
//   - The settings from the machine file and the record are used if they match the office's plan.
//   - A display that has no settings in effect takes the hall or unit that its computer's name
//     mentions, unless that is a staff computer.
//   - A display over a desk asks which desk.
//   - If the office has no hall, the display waits for one.
//   - It takes the office's only hall, unless it might be a unit's information screen.
//   - Otherwise it asks.
func (m Model) decideHall() (Model, []Intent) {
	if m.hasNewPurpose() {
		return m.takePurpose()
	}
	if m.matchesPlan(m.settings()) {
		return m.apply()
	}
	if a, ok := m.hallByName(); ok && !m.hasApplied && !m.copy.isStaffComputer {
		m.draft = a
		return m.finish()
	}

	m.draft = m.cfg.FromFile.or(m.saved).withDefaults()
	switch {
	case m.draft.Layout == layoutOverDesk && len(m.office.desks) > 0:
		return m.goTo(stepChooseDesk), nil
	case len(m.office.halls) == 0:
		return m.goTo(stepNoHall), nil
	case len(m.office.halls) == 1 && (len(m.office.units) == 0 || m.cfg.FromFile.Layout != ""):
		m.draft.Hall = plan.HallID(m.office.halls[0].id)
		return m.finish()
	}
	return m.askHall(), nil
}

// matchesPlan reports whether the plan has the desk or hall that a's layout needs. An information
// screen needs neither.
func (m Model) matchesPlan(a Settings) bool {
	switch a.Layout {
	case layoutOverDesk:
		return m.office.hasDesk(a.Desk)
	case layoutInformation:
		return true
	}
	return hasID(m.office.halls, a.Hall)
}

// fileNamesHall reports whether the machine file names a hall that the office has.
func (m Model) fileNamesHall() bool { return hasID(m.office.halls, m.cfg.FromFile.Hall) }

func (m Model) asksHall() bool {
	return len(m.office.halls) > 1 && !m.fileNamesHall() && m.cfg.FromFile.Layout != layoutInformation
}

func (m Model) asksUnit() bool {
	return len(m.office.units) > 0 && m.cfg.FromFile.Unit == "" && m.draft.showsInformation()
}

// askHall opens the first question of a display.
func (m Model) askHall() Model {
	if m.asksHall() {
		return m.goTo(stepChooseHall)
	}
	return m.goTo(stepChooseLayout)
}

func (m Model) chooseHallPage() page.Page {
	rows := m.placeRows(m.office.halls, "door", string(m.draft.Hall))
	if m.cfg.FromFile.Layout == "" {
		rows = append(rows, page.Row{
			ID:     noHallRow,
			Glyph:  layoutGlyphs[layoutInformation],
			On:     m.draft.Layout == layoutInformation,
			Text:   phrase.T("viewer.no_hall"),
			Detail: phrase.T("settings.layout." + layoutInformation),
		})
	}
	return page.Page{
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.which_hall")},
			{Kind: page.List, ID: hallsID, Rows: rows},
		},
		Buttons: m.buttons(),
	}
}

// placeRows returns list rows for kiosks, halls or units, with their buildings.
func (m Model) placeRows(all []namedPlace, glyph, chosen string) []page.Row {
	var rows []page.Row
	for _, n := range all {
		rows = append(rows, page.Row{
			ID: n.id, Glyph: glyph, On: n.id == chosen,
			Text: phrase.Literal(n.name.In(m.prefs.Lang)), Detail: phrase.Literal(n.site.In(m.prefs.Lang)),
		})
	}
	return rows
}

func (m Model) pickHall(row string) (Model, []Intent) {
	if row == noHallRow {
		return m.withoutHall()
	}
	m.draft.Hall = plan.HallID(row)

	// Choosing a hall means that the display shows calls, so an information screen gets the default
	// layout.
	if m.draft.Layout == layoutInformation {
		m.draft.Layout = Layouts[0]
	}
	return m.saveHallAndLayout().goTo(stepChooseLayout), nil
}

// withoutHall makes the draft an information screen, and opens the page for the layout.
func (m Model) withoutHall() (Model, []Intent) {
	m.hasTakenPurpose = true // the person at the screen has overruled the manager's choice
	m.draft.Layout = layoutInformation
	return m.saveHallAndLayout().goTo(stepChooseLayout), nil
}

// chooseLayoutPage asks for the layout, the diagonal and the viewing distance, as far as the
// machine file leaves them open.
func (m Model) chooseLayoutPage() page.Page {
	p := page.Page{Focus: nextID, Buttons: m.buttons(nextButton("settings.do_finish", "check"))}
	if m.cfg.FromFile.Layout == "" {
		p.Left = []page.Block{{Kind: page.Lead, Text: phrase.T("settings.which_layout")}, m.layoutList()}
	}
	if m.asksUnit() {
		p.Buttons = m.buttons(nextButton("welcome.do_next", "arrow-right"))
	}

	var size []page.Block
	if m.cfg.FromFile.Inches == 0 {
		size = append(size, page.Block{Kind: page.Field, ID: inchesID, Text: phrase.T("settings.field_inches"), Value: m.inchesText()})
	}
	if m.cfg.FromFile.Distance == 0 {
		size = append(size, viewdistance.Choice(m.draft.Distance))
	}

	if p.Left == nil { // the machine file sets the layout, so there is no list
		p.Left = size
	} else if size != nil { // below the list it would be scrolled away
		p.Right = size
		p.LeftShare = 0.6
	}
	return p
}

func (m Model) layoutList() page.Block {
	list := page.Block{Kind: page.List, ID: layoutsID, FullHeight: true}
	for _, l := range Layouts {
		if len(m.office.halls) == 0 && l != layoutInformation && l != layoutOverDesk { // the other layouts need a hall
			continue
		}
		list.Rows = append(list.Rows, page.Row{
			ID: l, Glyph: layoutGlyphs[l], On: l == m.draft.Layout,
			Text: phrase.T("settings.layout." + l), Detail: phrase.T("settings.layout_detail." + l),
		})
	}
	return list
}

var layoutGlyphs = map[string]string{
	"hall":            "screen",
	"window":          "ticket",
	layoutOverDesk:    "desk",
	"overflow":        "people",
	layoutMixed:       "tiles",
	layoutInformation: "info",
}

func (m Model) pickLayout(row string) (Model, []Intent) {
	m.draft.Layout = row
	if len(m.office.halls) == 1 {
		m.draft.Hall = plan.HallID(m.office.halls[0].id)
	}
	return m.saveHallAndLayout(), nil
}

// The range of a screen's diagonal, which is the same as in a machine file.
const (
	minInches = 5
	maxInches = 150
)

// inchesText returns the text of the field for a display's diagonal.
func (m Model) inchesText() string {
	return m.numberText(inchesID, firstSet(m.draft.Inches, defaultInches))
}

func (m Model) onChooseLayout(id string) (Model, []Intent) {
	if id != nextID {
		return m, nil
	}
	inches, ok := parseNumber(m.inchesText(), minInches, maxInches)
	if !ok {
		return m.warn("settings.line_inches"), nil
	}
	m.draft.Inches = inches
	m.saved.Inches = inches

	m, _ = m.pickLayout(m.draft.Layout) // Next accepts the proposed layout as if its row had been touched
	switch {
	case m.draft.Layout == layoutOverDesk:
		return m.goTo(stepChooseDesk), nil
	case !m.matchesPlan(m.draft) && m.asksHall():
		return m.goTo(stepChooseHall), nil
	case m.asksUnit():
		return m.goTo(stepChooseUnit), nil
	}
	return m.finish()
}

func (m Model) chooseUnitPage() page.Page {
	all := append([]namedPlace{{id: officeRow, name: m.office.name}}, m.office.units...)
	return page.Page{
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("viewer.which_unit")},
			{Kind: page.List, ID: unitsID, Rows: m.placeRows(all, "building", firstSet(string(m.draft.Unit), officeRow))},
		},
		Buttons: m.buttons(),
	}
}

func (m Model) pickUnit(row string) (Model, []Intent) {
	m.draft.Unit = plan.UnitID(row)
	if row == officeRow {
		m.draft.Unit = ""
	}
	return m.finish()
}

func (m Model) chooseDeskPage() page.Page {
	var rows []page.Row
	for _, d := range m.office.desks {
		number := strconv.Itoa(d.number)
		rows = append(rows, page.Row{
			ID: number, Glyph: "desk", On: d.number == m.draft.Desk,
			Text: phrase.T("hall.desk", "Number", number), Detail: phrase.Literal(d.department.In(m.prefs.Lang)),
		})
	}
	return page.Page{
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.which_desk")}, {Kind: page.List, ID: desksID, Rows: rows},
		},
		Buttons: m.buttons(),
	}
}

func (m Model) pickDesk(row string) (Model, []Intent) {
	m.draft.Desk, _ = strconv.Atoi(row) // chooseDeskPage has made the ID from the number
	return m.finish()
}
