package displaced

import (
	"maps"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The list and buttons of the page about a flood of on-line bookings.
const (
	floodID  = "flood"
	allID    = "tick_all"
	noneID   = "tick_none"
	reopenID = "reopen"
)

// Flood returns since when on-line booking has been at its daily limit, or zero.
func (c Calendar) Flood() queue.Moment { return c.bookings.Flood }

// Flooded returns the bookings that may have used up that limit.
func (c Calendar) Flooded(now queue.Moment) (list []booking.Booking) {
	for _, b := range c.bookings.Bookings {
		if c.bookings.InFlood(b, now) {
			list = append(list, b)
		}
	}
	return list
}

func (m Model) ticked(b booking.Booking) bool { return b.Suspect != m.turned[b.ID] }

func (m Model) turn(id booking.ID) map[booking.ID]bool {
	turned := map[booking.ID]bool{}
	maps.Copy(turned, m.turned)
	turned[id] = !turned[id]
	return turned
}

func tickAll(l List, on bool) map[booking.ID]bool {
	turned := map[booking.ID]bool{}
	for _, b := range l.People {
		turned[b.ID] = b.Suspect != on
	}
	return turned
}

func (m Model) endFlood(l List) (c booking.EndFlood) {
	for _, b := range l.People {
		if m.ticked(b) {
			c.Cancel = append(c.Cancel, b.ID)
		}
	}
	return c
}

// reopen takes a second press if it cancels anything.
func (m Model) reopen(l List, again bool) (Model, []Intent) {
	c := m.endFlood(l)
	if first, _ := m.person(l); len(c.Cancel) > 0 && !again {
		m.warned, m.line = first.ID, page.Warn("flood.line_again")
		return m, nil
	}
	return m.send(c, l, phrase.T("flood.line_done"))
}

// FloodPage returns the list on which a robot's bookings are cancelled together.
func (m Model) FloodPage(l List, forbids refusal.Check) page.Page {
	p := page.Page{
		Name: "flood", Title: phrase.T("flood.title"), Share: 0.7, Line: m.line,
		Buttons: []screen.Item{page.Back(BackID, phrase.T("admin.do_back"), "arrow-left")},
	}
	if l.Flood() == 0 {
		p.Left = []page.Block{{Kind: page.Note, Glyph: "check", Text: phrase.T("flood.over")}}
		return p
	}
	c := m.endFlood(l)
	do := page.Primary(reopenID, phrase.T("flood.do_reopen"), "check")
	if len(c.Cancel) > 0 { // Enter must not cancel appointments
		do = page.Button(reopenID, phrase.Plural("flood.do_cancel", len(c.Cancel)), "cross")
	}
	do.Value = cancelKey
	do, why := forbids.Allow(do, c)
	if p.Line.Text.Empty() {
		p.Line = page.Line{Weight: page.Warning, Text: why}
	}
	if len(l.People) == 0 {
		p.Left, p.Buttons = []page.Block{{Kind: page.Note, Text: phrase.T("flood.none")}}, append(p.Buttons, do)
		return p
	}
	all := page.Button(allID, phrase.T("flood.do_all"), "square-check")
	if len(c.Cancel) == len(l.People) {
		all = page.Button(noneID, phrase.T("flood.do_none"), "square")
	}
	p.Focus, p.Left, p.Buttons = floodID, []page.Block{m.floodList(l)}, append(p.Buttons, all, do)
	p.Right = []page.Block{{Kind: page.Body, Text: phrase.T("flood.how")}, {Kind: page.Quiet, Text: phrase.T("flood.care")}}
	return p
}

func (m Model) floodList(l List) page.Block {
	list := page.Block{Kind: page.List, ID: floodID, Ticks: true}
	for _, b := range l.People {
		row := page.Row{
			ID: string(b.ID), Glyph: "square", Text: phrase.Words(l.briefly(b.At) + " · " + l.service(b.Service, l.Lang)),
			Detail: phrase.T("flood.made", "When", l.briefly(b.Made)), End: m.reach(b), On: m.ticked(b),
		}
		if b.Suspect {
			row.Detail = phrase.T("flood.made_suspect", "When", l.briefly(b.Made))
		}
		if row.On {
			row.Glyph = "square-check"
		}
		list.Rows = append(list.Rows, row)
	}
	return list
}
