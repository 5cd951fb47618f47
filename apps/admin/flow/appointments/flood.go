package appointments

import (
	"maps"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
)

// The list and buttons of the page about a flood of on-line bookings.
const (
	floodID  = "flood"
	allID    = "tick_all"
	noneID   = "tick_none"
	reopenID = "reopen"
)

func (m Model) ticked(b booking.Booking) bool { return b.Suspect != m.turned[b.ID] }

func (m Model) turn(id booking.ID) map[booking.ID]bool {
	turned := map[booking.ID]bool{}
	maps.Copy(turned, m.turned)
	turned[id] = !turned[id]
	return turned
}

func tickAll(l displaced.List, on bool) map[booking.ID]bool {
	turned := map[booking.ID]bool{}
	for _, b := range l.People {
		turned[b.ID] = b.Suspect != on
	}
	return turned
}

func (m Model) endFlood(l displaced.List) (c booking.EndFlood) {
	for _, b := range l.People {
		if m.ticked(b) {
			c.Cancel = append(c.Cancel, b.ID)
		}
	}
	return c
}

// floodPage returns the list on which a robot's bookings are cancelled together.
func (m Model) floodPage(l displaced.List, forbids refusal.Check) page.Page {
	p := page.Page{Share: share}
	if l.Flood() == 0 {
		p.Left = []page.Block{{Kind: page.Note, Glyph: "check", Text: phrase.T("flood.over")}}
		return p
	}
	c := m.endFlood(l)
	do := page.Primary(reopenID, phrase.T("flood.do_reopen"), "check")
	if len(c.Cancel) > 0 { // Enter must not cancel appointments
		do = page.Button(reopenID, phrase.Plural("flood.do_cancel", len(c.Cancel)), "warning")
	}
	do.Value = cancelKey
	do, why := forbids.Allow(do, c)
	p.Top = reason(why)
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

func (m Model) floodList(l displaced.List) page.Block {
	list := page.Block{Kind: page.List, ID: floodID, Ticks: true}
	for _, b := range l.People {
		row := page.Row{
			ID: string(b.ID), Glyph: "square", Text: phrase.Words(l.Briefly(b.At) + " · " + l.Service(b.Service, l.Lang)),
			Detail: phrase.T("flood.made", "When", l.Briefly(b.Made)), End: m.people.Reach(b), On: m.ticked(b),
		}
		if b.Suspect {
			row.Detail = phrase.T("flood.made_suspect", "When", l.Briefly(b.Made))
		}
		if row.On {
			row.Glyph = "square-check"
		}
		list.Rows = append(list.Rows, row)
	}
	return list
}
