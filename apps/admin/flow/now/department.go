package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withinPage shows a department's queue, desks and services.
func (m Model) withinPage() page.Page {
	d, _ := m.office.Queue.Plan.Department(m.department)
	v := m.viewOf(d)
	help := page.Button(helpID, phrase.T("now.do_help"), "people")
	help.Value, help.Off = secondKey, !m.mayAny(helping)
	p := page.Page{
		Title: m.names(d.Name), Share: 0.5, Focus: waitingID, Top: []page.Block{v.note()},
		Left:  []page.Block{{Kind: page.Lead, ID: "waiting_lead", Text: phrase.Plural("now.waiting_lead", len(v.waiting))}},
		Right: []page.Block{{Kind: page.Lead, Text: phrase.T("now.desks_lead", "Open", itoa(v.open), "All", itoa(v.desks))}},
	}
	if len(v.waiting) > 0 {
		p.Left = append(p.Left, page.Block{Kind: page.List, ID: waitingID, Rows: m.ticketRows(v)})
	}
	if v.desks > 0 {
		p.Right = append(p.Right, page.Block{Kind: page.List, ID: desksID, Rows: m.deskRows(v), Whole: true})
	}
	p.Right = append(p.Right,
		page.Block{Kind: page.Lead, Text: phrase.T("now.services_lead")},
		page.Block{Kind: page.List, ID: servicesID, Rows: m.serviceRows(v)})
	p.Buttons = []screen.Item{back(), help}
	what := []actionKind{helping}
	if going, stopped := m.issuing(); len(going)+len(stopped) > 0 {
		shut := buttonActions[shutID].of(m)
		p.Buttons, what = append(p.Buttons, m.button(shut)), append(what, shut)
	}
	p.Buttons = append(p.Buttons, m.undoButton()...)
	var reasons []phrase.Text
	for _, d := range what {
		reasons = append(reasons, m.forbiddenAll(d))
	}
	p.Line = m.lineOr(reasons...)
	return p
}

func (m Model) ticketRows(v view) (rows []page.Row) {
	for _, t := range v.waiting {
		rows = append(rows, page.Row{
			ID: string(t.ID), Letter: t.Series, Number: t.Number(), Text: phrase.Words(m.serviceName(t.Service)),
			Detail: m.standing(*t), Warn: m.office.Queue.WaitsTooLong(*t, m.now), End: m.minutes(t.Reference),
		})
	}
	return rows
}

// standing returns a ticket's special status, if any.
func (m Model) standing(t queue.Ticket) phrase.Text {
	desk, _ := m.office.Queue.Plan.Desk(t.ForDesk)
	switch {
	case m.office.Queue.WaitsTooLong(t, m.now):
		return phrase.T("now.ticket_late")
	case t.Held():
		return phrase.T("now.ticket_held")
	case t.BackFirst || t.SentFirst:
		return phrase.T("now.ticket_first")
	case t.ForDesk != "":
		return phrase.T("now.ticket_for_desk", "Desk", itoa(desk.Number))
	case t.ForPerson != "":
		return phrase.T("now.ticket_for_person", "Person", m.personName(t.ForPerson))
	case t.Class == queue.Preferential:
		return phrase.T("desk.mark_preferential")
	case t.Class == queue.Booked:
		return phrase.T("desk.mark_booked")
	case t.AbsentAt != 0:
		return phrase.T("desk.mark_absent")
	}
	return phrase.Text{}
}

func (m Model) deskRows(v view) (rows []page.Row) {
	for _, place := range m.office.Queue.Plan.Desks {
		if place.Department == v.ID {
			rows = append(rows, m.deskRow(place))
		}
	}
	return rows
}

func (m Model) deskRow(place plan.Desk) page.Row {
	d, _ := m.office.Queue.Desk(place.ID)
	row := page.Row{
		ID: string(place.ID), Glyph: "desk", Text: phrase.T("figures.desk", "Number", itoa(place.Number)),
		Detail: phrase.T("now.at.nobody"), Off: !d.Taken(), End: phrase.T("desk.room", "Room", place.Room),
	}
	if place.Room == "" {
		row.End = phrase.Text{}
	}
	if d.Taken() {
		key, pairs := m.work(d)
		row.Text = phrase.T("now.desk_of", "Number", itoa(place.Number), "Clerk", d.Clerk)
		row.Detail = phrase.T("now.at."+key, pairs...)
	}
	return row
}

func (m Model) serviceRows(v view) (rows []page.Row) {
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department != v.ID {
			continue
		}
		row := page.Row{ID: string(s.ID), Letter: s.Series, Text: m.names(s.Name)}
		row.Detail, row.Warn = m.issues(s.ID)
		row.End = m.expected(s.ID)
		rows = append(rows, row)
	}
	return rows
}

// issues describes whether a service is issuing tickets, and reports whether that calls for a
// warning.
func (m Model) issues(id plan.ServiceID) (phrase.Text, bool) {
	if stop, stopped := m.office.Queue.Stopped(id, m.now); stopped {
		if stop.Until > 0 {
			return phrase.T("now.stopped_until", "Time", m.clock(stop.Until)), true
		}
		return phrase.T("now.stopped_for_today"), true
	}
	offer := m.seen.offers[id]
	return offerText(offer), offer.Refusal != nil && slices.Contains([]queue.Code{queue.NoDesk, queue.TooLate, queue.QuotaUsed}, offer.Refusal.Code)
}

// offerText says that tickets are being issued, or why they are not.
func offerText(o forecast.Offer) phrase.Text {
	if o.Refusal == nil {
		return phrase.T("now.issued")
	}
	switch o.Refusal.Code {
	case queue.NoDesk:
		return phrase.T("now.no_desk")
	case queue.QuotaUsed:
		return phrase.T("kiosk.off_quota_used")
	case queue.TooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_now")
}
