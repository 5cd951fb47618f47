package content

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// shelf is a group of items in the list.
type shelf string

// The shelves.
const (
	allShelves shelf = "all"
	awaiting   shelf = "awaiting"
	returned   shelf = "returned"
	hanging    shelf = "hanging"
	coming     shelf = "coming"
	drafts     shelf = "drafts"
	ended      shelf = "ended"
)

// shelves are in the order of the list: what waits for somebody first.
var shelves = []shelf{allShelves, awaiting, returned, hanging, coming, drafts, ended}

var shelfGlyphs = map[shelf]string{
	allShelves: "tiles", awaiting: "hand", returned: "undo", hanging: "screen", coming: "clock", drafts: "document", ended: "dash",
}

// shelvesOf returns the shelves of an item. One whose new edition is not published yet is on two.
func (m *Model) shelvesOf(i signage.Item) (on []shelf) {
	if s, unpublished := map[signage.Phase]shelf{signage.Submitted: awaiting, signage.Returned: returned, signage.Draft: drafts}[i.Phase]; unpublished {
		on = append(on, s)
	}
	switch {
	case i.Live == nil && len(on) > 0:
		return on
	case i.Live == nil || m.ended(i.Live):
		return append(on, ended)
	case i.Live.Schedule.From > m.now:
		return append(on, coming)
	}
	return append(on, hanging)
}

// status names how far an item has come.
func (m *Model) status(i signage.Item) phrase.Text {
	if i.Phase == signage.Withdrawn || i.Phase == signage.Deleted {
		return phrase.T("editor.status." + string(i.Phase))
	}
	if obstacle := m.obstacle(i); obstacle != "" && i.Phase == signage.Published {
		return phrase.T("editor.status." + obstacle)
	}
	return phrase.T("editor.status." + string(m.shelvesOf(i)[0]))
}

// obstacle names what keeps a published item off all its screens before its time is over, or returns "".
func (m *Model) obstacle(i signage.Item) string {
	if i.Live == nil || m.ended(i.Live) {
		return ""
	}
	screens := m.reached(i.Live.Audience)
	if len(screens) == 0 {
		return "no_screen"
	}
	if m.lacksFile(i.Live) {
		return "no_file"
	}
	alone := signage.State{Items: []signage.Item{i}, Sources: m.signage.Sources}
	if why := alone.Why(signage.Query{Screen: screens[0], At: m.now, Zone: m.zone}); why.Items[0].Verdict == signage.NoData {
		return "no_data"
	}
	return ""
}

// card is an item as the list shows it, or unsaved work.
type card struct {
	signage.Item
	on      []shelf
	unsaved bool
}

// cards returns what passes the list's unit and search: unsaved work, then by shelf, the newest first.
func (m *Model) cards() (all []card) {
	for _, w := range m.drafts[m.owner] {
		all = append(all, card{w.item(), []shelf{drafts}, true})
	}
	unsaved := len(all)
	for _, i := range m.signage.Items {
		if m.unit == plan.AllUnits || m.unit == i.Unit || m.unit == plan.AnyUnit && m.tends(i.Unit) {
			all = append(all, card{Item: i, on: m.shelvesOf(i)})
		}
	}
	slices.SortStableFunc(all[unsaved:], func(a, b card) int {
		return cmp.Or(slices.Index(shelves, a.on[0])-slices.Index(shelves, b.on[0]), cmp.Compare(b.Changed, a.Changed))
	})
	return slices.DeleteFunc(all, func(c card) bool {
		content := &c.Post().Content
		return m.search != "" && !textmatch.Begins(content.Title.PL+" "+content.Text.PL+" "+content.Place, m.search)
	})
}

func (s *sheet) listPage() {
	cards := s.cards()
	s.Page.Share, s.Page.Focus = 0.3, "items"
	var rows []page.Row
	for _, one := range shelves {
		n := len(onShelf(cards, one))
		rows = append(rows, page.Row{
			ID: string(one), Glyph: shelfGlyphs[one], Text: phrase.T("editor.shelf." + string(one)), End: phrase.Words(strconv.Itoa(n)), On: one == s.shelf,
		})
	}
	s.list("shelves", rows, func(row string) { s.shelf = shelf(row) })
	s.right()
	s.query("search", &s.search).Half = len(s.plan.Units) > 0
	if len(s.plan.Units) > 0 {
		s.opener("unit", s.unitOptions()).Half = true
	}
	s.itemList(onShelf(cards, s.shelf))
	s.listButtons()
}

func onShelf(cards []card, one shelf) []card {
	return slices.DeleteFunc(slices.Clone(cards), func(c card) bool { return one != allShelves && !slices.Contains(c.on, one) })
}

func (s *sheet) unitOptions() (options []option) {
	add := func(u plan.UnitID, name phrase.Text) {
		options = append(options, option{label: name, chosen: u == s.unit, choose: func() { s.unit = u }})
	}
	add(plan.AnyUnit, phrase.T("editor.my_units"))
	add(plan.AllUnits, phrase.T("editor.all_units"))
	for _, u := range screenform.Units(s.plan) {
		add(u, phrase.Words(s.unitName(u)))
	}
	return options
}

// mostCards limits the rows that are translated for each page. The search finds the others.
const mostCards = 200

const unsavedRow = "unsaved:"

func (s *sheet) itemList(cards []card) {
	if len(cards) == 0 {
		s.add(page.Block{Kind: page.Body, ID: "empty", Text: phrase.T("editor.empty")})
		if len(s.writable()) > 0 {
			s.quiet(phrase.T("editor.empty_hint"))
		}
		return
	}
	var rows []page.Row
	opens := map[string]func(){}
	for _, c := range cards[:min(len(cards), mostCards)] {
		p := c.Post()
		row := page.Row{
			ID: string(c.ID), Glyph: kindGlyphs[p.Content.Kind], Text: titleOf(p), End: s.status(c.Item),
			Detail: dotted(s.say(kindName(p.Content.Kind)), s.say(s.spanText(withinConsent(p)))),
		}
		open := func() { s.view(c.ID) }
		switch {
		case c.unsaved:
			row.ID, row.End, open = unsavedRow+row.ID, phrase.T("editor.status.unsaved"), func() { s.edit(c.Item) }
		case c.Phase == signage.Returned:
			row.Detail, row.Warn = phrase.Words(plan.Tidy(c.Note)), true
		case s.lacksFile(p) && !s.ended(p):
			row.Detail, row.Warn = phrase.T("editor.add_again"), true
		case c.Live != nil && c.Draft != nil && !s.ended(c.Live):
			row.Detail = phrase.T("editor.earlier_stays")
		}
		rows, opens[row.ID] = append(rows, row), open
	}
	s.list("items", rows, func(row string) { opens[row]() })
	if len(cards) > mostCards {
		s.quiet(phrase.T("editor.more_found"))
	}
}

func (s *sheet) listButtons() {
	if undo := s.undoLast(); undo != nil {
		s.foot(s.button("undo", "undo", undo), "")
	}
	s.foot(s.button("calendar", "calendar", s.openCalendar), otherKey)
	if len(s.writable()) == 0 {
		return
	}
	s.foot(s.button("other_kind", "tiles", func() { s.open(kinds) }), "")
	s.foot(s.orStop(s.button("from_file", "document", func() { s.browse(anyFile) })), "")
	s.lead(s.button("new", "plus", func() { s.begin(signage.Notice) }), newKey)
}

// undoLast returns the function that reverts the user's last action, or nil.
func (m *Model) undoLast() func() {
	if w := m.undo.discarded; w != nil {
		return func() {
			m.undo = undoable{}
			m.write(*w)
			m.changed()
		}
	}
	item, known := m.signage.Item(m.undo.item.Item)
	c := signage.UndoItem{Ref: m.undo.item}
	if !known || item.Ref() != c.Ref || !reverts(item) || m.user.Forbids(c) != nil {
		return nil
	}
	return func() { m.send(c, c.Ref, m.doneText("revert", item.Post())) }
}

// reverts reports whether undo would change an item. It would not change a new draft.
func reverts(i signage.Item) bool { return i.Revision > 1 || i.Phase != signage.Draft }

var kindGlyphs = map[signage.Kind]string{
	signage.Notice: "message", signage.Picture: "star", signage.Gallery: "tiles", signage.Document: "document", signage.Film: "screen",
	signage.Table: "tiles", signage.Chart: "sliders", signage.Events: "calendar", signage.Contacts: "phone", signage.Hours: "clock",
	signage.Map: "building", signage.Countdown: "repeat", signage.News: "globe", signage.Warnings: "warning", signage.Weather: "circle", signage.Air: "info",
}

func (s *sheet) kindsPage() {
	var rows []page.Row
	for _, k := range signage.Kinds() {
		rows = append(rows, page.Row{ID: string(k), Glyph: kindGlyphs[k], Text: kindName(k), Detail: phrase.T("editor.about." + string(k))})
	}
	begin := func(row string) { s.begin(signage.Kind(row)) }
	s.list("kinds", rows[:len(rows)/2], begin)
	s.right()
	s.list("more_kinds", rows[len(rows)/2:], begin)
	s.backButton()
}
