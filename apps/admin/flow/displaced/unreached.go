package displaced

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The buttons of the page about mail that may not have arrived.
const (
	dismissID    = "dismiss"
	dismissAllID = "dismiss_all"
)

// Unreached returns those who may have missed the mail about their appointment.
func (c Calendar) Unreached(now queue.Moment) []booking.Booking { return c.bookings.Troubled(now) }

func dismissal(list ...booking.Booking) (c booking.DismissTroubles) {
	for _, b := range list {
		c.Bookings = append(c.Bookings, b.ID)
	}
	return c
}

func (m Model) dismiss(l List, list ...booking.Booking) (Model, []Intent) {
	return m.send(dismissal(list...), l, phrase.T("unreached.line_done"))
}

// UnreachedPage returns their list, from which staff call them.
func (m Model) UnreachedPage(l List, forbids refusal.Check) page.Page {
	p := m.listPage(l, forbids)
	p.Name, p.Title = "unreached", phrase.T("unreached.title")
	chosen, some := m.person(l)
	if !some {
		p.Left, p.Right = []page.Block{{Kind: page.Note, Glyph: "check", Text: phrase.T("unreached.nobody")}}, nil
		return p
	}
	for i, b := range l.People {
		row := &p.Left[0].Rows[i]
		row.Text = phrase.Words(l.briefly(b.At) + " · " + l.service(b.Service, l.Lang))
		why := phrase.T("unreached." + string(b.Trouble))
		if b.Lost {
			row.Detail = why
		} else {
			row.Detail = phrase.Words(i18n.Say(l.Lang, why) + " · " + i18n.Say(l.Lang, row.Detail))
		}
		if b.Phase == booking.Cancelled {
			row.End = phrase.T("unreached.cancelled")
		}
	}
	p.Right = append([]page.Block{{Kind: page.Body, Text: phrase.T("unreached.how")}}, p.Right...)
	if phone := m.contacts[chosen.ID].Phone; phone != "" { // large enough to dial from
		p.Right = append(p.Right, page.Block{Kind: page.Lead, ID: "phone", Text: phrase.Words(phone)})
	}
	all, _ := forbids.Allow(page.Button(dismissAllID, phrase.T("unreached.do_dismiss_all"), "cross"), dismissal(l.People...))
	one, why := forbids.Allow(page.Button(dismissID, phrase.T("unreached.do_dismiss"), "check"), dismissal(chosen))
	if one.Value = moveKey; p.Line.Text.Empty() {
		p.Line = page.Line{Weight: page.Warning, Text: why}
	}
	p.Buttons = append(p.Buttons, all, one)
	return p
}
