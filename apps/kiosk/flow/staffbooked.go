package flow

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/paper"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// within returns a service's entry for an appointment, which may have further services and fewer rooms.
func (e entry) within(p *plan.Plan, day plan.Day, scope queue.Scope) entry {
	service, known := p.Service(e.service)
	isUsualScope := scope.Also[0] == "" && scope.Desk == ""
	if !known || isUsualScope && !public.HasOtherPlace(p, day, e.service) {
		return e
	}
	e.also = nil
	for _, id := range scope.Also {
		if further, known := p.Service(id); known {
			e.also = append(e.also, further.Name)
		}
	}
	e.bring = paper.ToBring(p, append([]plan.ServiceID{e.service}, scope.Also[:]...))
	e.where = public.PlacesWithin(p, day, service, scope)
	return e
}

// forTicket returns the entry with the further services and the rooms of a ticket's appointment. Those hold only until the
// ticket's first visit to a desk has ended, which gives it its first leg.
func (e entry) forTicket(q *queue.State, day plan.Day, t *queue.Ticket, now queue.Moment) entry {
	isWalkIn := t.Booked == 0 && t.Scope == (queue.Scope{})
	if len(t.Legs) > 0 || isWalkIn {
		return e
	}
	scope := queue.Scope{Also: booking.AlsoOf(q.FurtherServices(t)...), Desk: t.Scope.Desk}
	return e.within(&q.Plan, public.DuringVisit(q, day, t, now), scope)
}

// allNames returns the entry's services for paper, each on a line of its own.
func (e entry) allNames(lang string) string {
	text := e.name.In(lang)
	for _, name := range e.also {
		text += "\n+\u00a0" + name.In(lang)
	}
	return text
}

// furtherBlocks returns a block for each further service, so that a page can end between them.
func (f *frame) furtherBlocks(e entry, width float32) (blocks []block) {
	for i, name := range names(e.also, f.m.visit.lang) {
		it := screen.Item{ID: "also:" + strconv.Itoa(i), Glyph: "plus", Minor: true, Detail: []phrase.Text{name}}
		if i == 0 {
			it.Label = phrase.T("paper.same_visit")
		}
		blocks = append(blocks, f.fact(it, width))
	}
	return blocks
}
