package setup

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// applyKey opens the list of changes from a form, and applies the draft from that list.
const applyKey = "F7"

// addKey adds an item to the page's main list.
const addKey = "F2"

// Page describes what is shown now.
func (m Model) Page(forbids refusal.Check) page.Page {
	if m.known && m.base.Revision == 0 && m.at == home {
		return m.finish(m.beginning())
	}
	if m.at == displacing {
		return m.disableForbidden(forbids, m.finish(m.displacingPage(forbids)))
	}
	return m.disableForbidden(forbids, m.finish(map[place]func(Model) page.Page{
		home: Model.homePage, things: Model.thingsPage, choosing: Model.choosingPage, undoing: Model.undoingPage,
		importing: Model.importingPage, mistaken: Model.mistakenPage, listing: Model.listingPage, exporting: Model.exportingPage, guiding: Model.guidingPage,
	}[m.at](m)))
}

// disableForbidden disables the apply or undo button if the user lacks the right to one of the changes, and
// adds a note that says why.
func (m Model) disableForbidden(forbids refusal.Check, p page.Page) page.Page {
	for i, b := range p.Buttons {
		saves := b.ID == applyID || b.ID == anywayID || m.at == undoing && b.ID == nextID
		if !saves && b.ID != changesID || b.Off {
			continue
		}
		allowed, why := forbids.Allow(b, m.adopting(m.coming()))
		if b.ID != changesID { // reviewing needs no right
			p.Buttons[i] = allowed
		}
		if !why.Empty() {
			p.Top = append(p.Top, page.Block{Kind: page.Note, ID: "no_right", Weight: page.Warning, Glyph: "key", Text: why})
		}
	}
	return p
}

// finish sets the name, focus and status message of a page.
func (m Model) finish(p page.Page) page.Page {
	p.Name = "setup-" + string(m.at) + "-" + strconv.Itoa(m.turns)
	if m.focus != "" {
		p.Focus = m.focus
	}
	if p.Focus == "" {
		p.Focus = map[place]string{home: partsID, things: thingsID, choosing: optionsID, undoing: nextID}[m.at]
	}
	if p.Line.Text.Empty() {
		p.Line = m.line
	}
	return p
}

// Home reports whether the top-level page, which has the window's tabs, is shown.
func (m Model) Home() bool { return m.at == home }

func (m Model) homePage() page.Page {
	problems := m.problems()
	p := page.Page{
		Title: phrase.T("setup.title"), Share: 0.42,
		Left: []page.Block{{Kind: page.List, ID: partsID, Rows: m.partRows(problems)}},
	}
	if !m.pending() {
		p.Right = m.about()
		return p
	}
	p.Right = m.whatChanges(problems)
	p.Buttons = []screen.Item{
		page.Button(discardID, phrase.T("setup.do_discard"), "cross"),
		page.Button(exportID, phrase.T("setup.do_export"), "save"),
		m.applyButton(problems),
	}
	return p
}

func (m Model) applyButton(problems []plan.Problem) screen.Item {
	b := page.Primary(applyID, phrase.T("setup.do_apply"), "check")
	b.Value = applyKey
	b.Off = len(problems) > 0 || len(m.invalidInputs()) > 0
	return b
}

// partRows lists the parts of the plan and marks those with problems.
func (m Model) partRows(problems []plan.Problem) (rows []page.Row) {
	for _, p := range parts() {
		row := page.Row{ID: p.id, Glyph: p.glyph, Text: phrase.T("setup.part." + p.id), Warn: len(m.unreadIn(p.lists)) > 0}
		n := 0
		for _, l := range p.lists {
			if !l.fixed && p.id != "office" && p.id != "rules" {
				n += l.size(&m.draft)
			}
			row.Warn = row.Warn || hasProblem(problems, l.path)
		}
		if n > 0 {
			row.End = phrase.Words(itoa(n))
		}
		if p.id == "office" {
			row.Detail = phrase.T("setup.with_units")
			row.Warn = row.Warn || hasProblem(problems, "name") || hasProblem(problems, "status_address") || hasProblem(problems, "hours")
		}
		if row.Warn {
			row.Detail = phrase.T("setup.to_mend")
		} else if lacks := offerLacks(&m.draft); p.id == "appointments" && len(lacks) > 0 {
			row.Warn, row.Detail = true, phrase.T("setup.lack_short."+lacks[0].what)
		}
		rows = append(rows, row)
	}
	return rows
}

// hasProblem reports whether something is wrong at a path or below it.
func hasProblem(problems []plan.Problem, path string) bool {
	for _, p := range problems {
		if p.Path == path || strings.HasPrefix(p.Path, path+"[") || strings.HasPrefix(p.Path, path+".") {
			return true
		}
	}
	return false
}

// about returns a summary of the plan in force, with the undo, export and import buttons.
func (m Model) about() []page.Block {
	p := &m.base
	facts := page.Block{Kind: page.Facts, ID: "about", Rows: []page.Row{
		{Text: phrase.T("setup.fact_name"), End: phrase.Words(p.Name.In(m.lang))},
		{Text: phrase.T("setup.fact_revision"), End: phrase.Words(itoa(p.Revision))},
		{Text: phrase.T("setup.part.departments"), End: phrase.Words(itoa(len(p.Departments)))},
		{Text: phrase.T("setup.part.services"), End: phrase.Words(itoa(len(p.Services)))},
		{Text: phrase.T("setup.part.desks"), End: phrase.Words(itoa(len(p.Desks)))},
	}}
	undo := page.Button(undoID, phrase.T("setup.do_undo"), "undo")
	undo.Off = m.earlier.Revision == 0
	return []page.Block{
		{Kind: page.Lead, Text: phrase.T("setup.about_lead")},
		{Kind: page.Body, Text: phrase.T("setup.about_how")},
		facts,
		{Kind: page.Actions, Items: []screen.Item{
			undo, page.Button(exportID, phrase.T("setup.do_export"), "save"), page.Button(importID, phrase.T("setup.do_import"), "document"),
		}},
	}
}

// pending reports whether there are unapplied changes or invalid field texts.
func (m Model) pending() bool { return m.differs() || len(m.invalidInputs()) > 0 }

// whatChanges lists the draft's problems, then its changes.
func (m Model) whatChanges(problems []plan.Problem) []page.Block {
	rows := append(m.unreadRows(), m.problemRows(problems)...)
	wrong := len(rows)
	changes := Changes(&m.base, &m.draft, m.live, m.lang)
	rows = append(append(rows, m.lackRows()...), changeRowsOf(changes)...)
	var blocks []page.Block
	if len(changes) > 0 {
		blocks = append(blocks, page.Block{Kind: page.Lead, Text: phrase.Plural("setup.changes_lead", len(changes))})
	}
	if wrong > 0 {
		blocks = append(blocks, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("setup.changes_problems")})
	}
	if wrong == 0 {
		blocks = append(blocks, m.displacementNote()...)
	}
	if m.closesToday() {
		blocks = append(blocks, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("setup.changes_close_today")})
	}
	return append(blocks, page.Block{Kind: page.List, ID: changeRows, Rows: rows})
}

// closesToday reports whether the draft would make today a closed day.
func (m Model) closesToday() bool {
	today := m.today()
	return m.base.Hours.Hours(today).Open && !m.draft.Hours.Hours(today).Open
}

func changeRowsOf(changes []Change) (rows []page.Row) {
	for i, c := range changes {
		row := page.Row{ID: c.Path, Glyph: "repeat", Text: c.What, Detail: c.Detail, End: c.End, Warn: c.Stops}
		switch c.Detail.Key {
		case "setup.change_added":
			row.Glyph = "plus"
		case "setup.change_removed", "setup.change_removed_series":
			row.Glyph = "cross"
		}
		for _, other := range changes[:i] {
			if other.Path == c.Path {
				row.ID += " " // row IDs must be unique; goTo ignores the padding
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// problemRows returns a row with the location and text of each problem.
func (m Model) problemRows(problems []plan.Problem) (rows []page.Row) {
	for i, p := range problems {
		rows = append(rows, page.Row{
			ID: p.Path + strings.Repeat(" ", i), Glyph: "warning", Text: m.placeOf(p.Path), Detail: fault(p), Warn: true,
		})
	}
	return rows
}

// placeOf returns the name of the item at a path.
func (m Model) placeOf(path string) phrase.Text {
	c := comparison{lang: m.lang}
	for _, p := range parts() {
		for _, l := range p.lists {
			if strings.HasPrefix(path, l.path+"[") {
				if i := indexIn(path, l.path); i < l.size(&m.draft) {
					return c.named(l, &m.draft, i)
				}
			}
			if path == l.path || strings.HasPrefix(path, l.path+".") {
				return phrase.T("setup.part." + p.id)
			}
		}
	}
	return phrase.T("setup.part.office")
}

// fault words a problem. In a form, plan.None is typed as 0.
func fault(p plan.Problem) phrase.Text {
	return phrase.T("problem."+string(p.Fault), "From", itoa(max(0, p.From)), "To", itoa(p.To))
}

func itoa(n int) string { return strconv.Itoa(n) }

// thingsPage shows the items on the left and the selected item's form on the right.
func (m Model) thingsPage() page.Page {
	level := len(m.trail) - 1
	p := page.Page{Title: phrase.T("setup.part." + m.part), Share: 0.42}
	if level > 0 {
		above, _ := m.listAt(level - 1)
		c := comparison{lang: m.lang}
		p.Under = c.named(above, &m.draft, m.trail[level-1].i)
		p.Title = phrase.T("setup.field." + m.trail[level].list[strings.LastIndex(m.trail[level].list, ".")+1:])
	}
	lists, problems, lacks := m.lists(level), m.visibleProblems(), lacksIn(&m.draft)
	if l, i, ok := m.here(); ok {
		v := view{plan: &m.draft, lang: m.lang, now: m.now, m: &m}
		p.Top = lackNotes(lacks, l.item(i))
		p.Left = append([]page.Block{{Kind: page.List, ID: thingsID, Rows: m.thingRows(lists, problems, lacks)}}, addButtons(lists)...)
		p.Left = append(p.Left, l.preview(v, i)...)
		p.Right = m.formBlocks(v, l, i, problems)
		if l.more != nil {
			p.Right = append(p.Right, l.more(v, i)...)
		}
	} else {
		p.Left, p.Focus = append(m.nothingYet(), addButtons(lists)...), addsID
	}
	p.Buttons = []screen.Item{back()}
	if _, takes := m.copiesInto(); takes {
		p.Buttons = append(p.Buttons, pasteButton())
	}
	review := page.Primary(changesID, phrase.T("setup.do_changes"), "check")
	review.Value, review.Off = applyKey, !m.pending()
	p.Buttons = append(p.Buttons, review)
	return p
}

// nothingYet returns the hint for an empty list.
func (m Model) nothingYet() []page.Block {
	says := []page.Block{{Kind: page.Lead, Text: phrase.T("setup.nothing_yet")}}
	if m.part == "appointments" {
		says = append(says, page.Block{Kind: page.Body, Text: phrase.T("setup.nothing_yet_offers")})
	}
	if _, takes := m.copiesInto(); takes {
		says = append(says, page.Block{Kind: page.Body, Text: phrase.T("setup.nothing_yet_paste")})
	}
	return says
}

func back() screen.Item {
	return page.Back(backID, phrase.T("admin.do_back"), "arrow-left")
}

func (m Model) thingRows(lists []list, problems []plan.Problem, lacks []lack) (rows []page.Row) {
	lacking := make(map[string]string)
	for _, l := range lacks {
		lacking[l.path] = l.what
	}
	chosen, unread := m.trail[len(m.trail)-1], m.unreadIn(lists)
	for _, l := range lists {
		for i := range l.size(&m.draft) {
			row := l.row(&m.draft, i, m.lang)
			row.ID, row.On = l.item(i), chosen == spot{l.path, i}
			if row.Glyph == "" && row.Letter == "" {
				row.Glyph = l.glyph
			}
			if what := lacking[row.ID]; what != "" {
				row.Warn, row.Detail = true, phrase.T("setup.lack_short."+what)
			}
			if hasProblem(problems, row.ID) || unread[spot{l.path, i}] {
				row.Warn, row.Detail = true, phrase.T("setup.to_mend")
			}
			rows = append(rows, row)
		}
	}
	return rows
}

func addButtons(lists []list) []page.Block {
	var items []screen.Item
	for _, l := range lists {
		if l.fixed {
			continue
		}
		b := page.Button(addID+l.path, phrase.T("setup.add."+l.kind), "plus")
		if len(items) == 0 {
			b.Value = addKey
		}
		items = append(items, b)
	}
	if items == nil {
		return nil
	}
	return []page.Block{{Kind: page.Actions, ID: addsID, Items: items}}
}

// formBlocks returns an item's fields with their errors, followed by its action buttons.
func (m Model) formBlocks(v view, l list, i int, problems []plan.Problem) (blocks []page.Block) {
	week := false
	for _, f := range l.form(&m.draft, i) {
		b := m.fieldBlock(f)
		for k, p := range problems {
			if b.Fault.Empty() && f.at(p.Path) {
				b.Fault = fault(p)
				problems = slices.Delete(slices.Clone(problems), k, k+1) // show it only once
				break
			}
		}
		if b.Fault.Empty() {
			b.Fault = unshown(b.Value)
		}
		week = week || f.label == "mon"
		blocks = append(blocks, b)
		if f.about != nil {
			blocks = append(blocks, f.about(v)...)
		}
	}
	var items []screen.Item
	if week {
		items = append(items, page.Button(weekID, phrase.T("setup.do_week"), "repeat"))
	}
	if !l.fixed {
		items = append(items, page.Button(removeID, phrase.T("setup.do_remove"), "cross"))
		if n := l.size(&m.draft); n > 1 && !l.sorted {
			up, down := page.Button(upID, phrase.T("setup.do_up"), "arrow-up"), page.Button(downID, phrase.T("setup.do_down"), "arrow-down")
			up.Off, down.Off = i == 0, i == n-1
			items = append(items, up, down)
		}
	}
	if items != nil {
		blocks = append(blocks, page.Block{Kind: page.Actions, ID: "acts", Items: items})
	}
	return blocks
}

func (m Model) fieldBlock(f field) page.Block {
	b := page.Block{ID: f.id, Text: phrase.T("setup.field." + f.label), Half: f.half, Form: true}
	switch f.kind {
	case write:
		b.Kind, b.Value = page.Field, f.shows(&m.draft, m.lang)
		for _, t := range m.typed {
			if t.id == f.id {
				b.Value = t.text
				if t.id != m.writes {
					b.Fault = phrase.T(t.fault)
				}
			}
		}
	case few:
		b.Kind, b.Chosen = page.Choice, -1
		for k, o := range f.options(&m.draft) {
			b.Options = append(b.Options, o.says(m.lang))
			if f.chosen(&m.draft)[0] == o.id {
				b.Chosen = k
			}
		}
	default:
		b.Kind, b.Value = page.Opener, f.shows(&m.draft, m.lang)
		if slices.ContainsFunc(m.invalidInputs(), func(t typing) bool { return strings.HasPrefix(t.id, f.id+"[") }) {
			b.Fault = phrase.T("setup.to_mend")
		}
	}
	return b
}

// unshown returns an error that locates a character residents would not see, if text has one.
func unshown(text string) phrase.Text {
	before, found := plan.Unshown(text)
	switch letters := []rune(before); {
	case !found:
		return phrase.Text{}
	case before == "":
		return phrase.T("setup.fault_first_sign")
	default:
		return phrase.T("setup.fault_sign", "Before", string(letters[max(0, len(letters)-20):]))
	}
}

// at reports whether path refers to the field or to something inside it. A name has a separate
// path for each language.
func (o field) at(path string) bool {
	lang := o.id[strings.LastIndex(o.id, "."):]
	return path == o.path || path == o.path+lang || o.kind != write && strings.HasPrefix(path, o.path+"[")
}

// choosingPage lists the options of a field.
func (m Model) choosingPage() page.Page {
	f, _ := m.fieldNamed(m.field)
	l, i, _ := m.here()
	c := comparison{lang: m.lang}
	p := page.Page{
		Title: phrase.T("setup.field." + f.label), Under: c.named(l, &m.draft, i),
		Buttons: []screen.Item{back()},
	}
	if f.kind == several {
		p.Left = append(p.Left, page.Block{Kind: page.Body, Text: phrase.T("setup.choose_several")})
		done := page.Primary(backID, phrase.T("setup.do_chosen"), "check")
		done.Value = page.BackKey
		p.Buttons = []screen.Item{done}
	}
	p.Left = append(p.Left, page.Block{Kind: page.List, ID: optionsID, Ticks: f.kind == several, Rows: m.optionRows(f)})
	return p
}

// optionGlyphs holds the option icons, indexed by multiple selection and then by selected.
var optionGlyphs = map[bool]map[bool]string{
	true: {false: "square", true: "square-check"}, false: {false: "circle", true: "circle-dot"},
}

func (m Model) optionRows(f field) (rows []page.Row) {
	if f.options == nil {
		return nil
	}
	chosen := f.chosen(&m.draft)
	for _, o := range f.options(&m.draft) {
		row := page.Row{ID: o.id, Letter: o.letter, Text: o.says(m.lang), Detail: phrase.Words(o.detail.In(m.lang))}
		if !o.does.Empty() {
			row.Detail = o.does
		}
		for _, id := range chosen {
			row.On = row.On || id == o.id
		}
		if row.Letter == "" {
			row.Glyph = optionGlyphs[f.kind == several][row.On]
		}
		rows = append(rows, row)
	}
	return rows
}

func (m Model) undoingPage() page.Page {
	after := m.earlier
	undo := page.Forward(nextID, phrase.T("setup.do_undo_now"), "undo")
	return page.Page{
		Title: phrase.T("setup.title_undo"),
		Left: append(m.displacementNote(),
			page.Block{Kind: page.Lead, Text: phrase.T("setup.undo_lead")},
			page.Block{Kind: page.List, ID: "undone", Rows: changeRowsOf(Changes(&m.base, &after, m.live, m.lang))},
		),
		Buttons: []screen.Item{back(), undo},
	}
}
