package displaced

import (
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/trace"
)

// The shortcut keys.
const (
	contactsKey = "F2"
	moveKey     = "F7"
	cancelKey   = "F11"
)

// Preview returns the list of those whom a change would displace. Its owner adds the button that
// saves the change.
func (m Model) Preview(l List, forbids refusal.Check) page.Page {
	p := m.listPage(l, forbids)
	p.Top = []page.Block{Warning(l.People)}
	p.Right = append([]page.Block{{Kind: page.Body, Text: phrase.T("displaced.before_saving")}}, p.Right...)
	return p
}

// Page returns the list of the stranded, on which they are moved or cancelled.
func (m Model) Page(l List, forbids refusal.Check) page.Page {
	if m.moving {
		return m.timesPage(l)
	}
	p := m.listPage(l, forbids)
	b, some := m.person(l)
	if !some {
		p.Left, p.Right = []page.Block{{Kind: page.Note, Glyph: "check", Text: phrase.T("displaced.nobody")}}, nil
		return p
	}
	p.Right = append([]page.Block{{Kind: page.Body, Text: phrase.T("displaced.how")}}, p.Right...)
	if phone := m.contacts[b.ID].Phone; phone != "" { // large enough to dial from
		p.Right = append(p.Right, page.Block{Kind: page.Lead, ID: "phone", Text: phrase.Words(phone)})
	}
	cancel, move := page.Button(cancelID, phrase.T("displaced.do_cancel"), "cross"), page.Primary(moveID, phrase.T("displaced.do_move"), "calendar")
	cancel.Value, move.Value, move.Off = cancelKey, moveKey, b.Code == ""
	cancel, _ = forbids.Allow(cancel, booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff})
	move, why := forbids.Allow(move, booking.Move{Booking: b.ID, ByStaff: booking.ByStaff})
	if p.Line.Text.Empty() {
		p.Line = page.Line{Weight: page.Warning, Text: why}
	}
	p.Buttons = append(p.Buttons, cancel, move)
	return p
}

func (m Model) listPage(l List, forbids refusal.Check) page.Page {
	list := page.Block{Kind: page.List, ID: peopleID}
	chosen, _ := m.person(l)
	for _, b := range l.People {
		list.Rows = append(list.Rows, page.Row{
			ID: string(b.ID), Glyph: "people", Text: phrase.Words(l.when(b.At, l.Lang) + " · " + l.service(b.Service, l.Lang)),
			Detail: m.reach(b), End: code(b), On: b.ID == chosen.ID,
		})
	}
	return page.Page{
		Name: "displaced", Title: phrase.T("displaced.title"), Share: 0.7, Focus: peopleID, Line: m.line,
		Left: []page.Block{list}, Right: m.aboutContacts(l, forbids),
		Buttons: []screen.Item{page.Back(BackID, phrase.T("admin.do_back"), "arrow-left")},
	}
}

// aboutContacts returns the button that shows the contacts, while any are hidden.
func (m Model) aboutContacts(l List, forbids refusal.Check) []page.Block {
	hidden := m.unopened(l)
	if len(hidden) == 0 {
		return nil
	}
	show := page.Button(contactsID, phrase.T("displaced.do_contacts"), "phone")
	show.Value = contactsKey
	show, note := forbids.Allow(show, trace.RecordContactView{Bookings: hidden})
	if note.Empty() {
		note = phrase.T("displaced.recorded")
	}
	return []page.Block{{Kind: page.Actions, ID: "show", Items: []screen.Item{show}}, {Kind: page.Quiet, Text: note}}
}

// timesPage lists the days and times to which the chosen booking can be moved.
func (m Model) timesPage(l List) page.Page {
	b, _ := l.bookings.Booking(m.chosen)
	p := page.Page{
		Name: "displaced-move", Title: phrase.T("displaced.title_move"), Under: phrase.Words(l.service(b.Service, l.Lang)), Focus: daysID, Line: m.line,
		Top: []page.Block{
			{Kind: page.Body, Text: phrase.T("displaced.was", "When", l.when(b.At, l.Lang), "Contact", i18n.Say(l.Lang, m.reach(b)))},
			{Kind: page.Quiet, Text: phrase.T("displaced.move_how")},
		},
		Buttons: []screen.Item{page.Back(stayID, phrase.T("admin.do_back"), "arrow-left")},
	}
	if len(m.days) == 0 {
		p.Left = []page.Block{{Kind: page.Note, Weight: page.Warning, Text: phrase.T("displaced.no_times")}}
		return p
	}
	days, times := page.Block{Kind: page.List, ID: daysID}, page.Block{Kind: page.List, ID: timesID}
	for i, d := range m.days {
		days.Rows = append(days.Rows, page.Row{ID: d.Date.String(), Glyph: "calendar", Text: phrase.Words(day(l.Lang, d.Date)), On: i == m.day})
	}
	for _, at := range m.days[m.day].Free {
		times.Rows = append(times.Rows, page.Row{ID: strconv.FormatInt(int64(at), 10), Glyph: "clock", Text: phrase.Words(l.clock(at)), On: at == m.to})
	}
	move := page.Primary(moveToID, phrase.T("displaced.do_move"), "check")
	move.Value = moveKey
	p.Left, p.Right, p.Buttons = []page.Block{days}, []page.Block{times}, append(p.Buttons, move)
	return p
}
