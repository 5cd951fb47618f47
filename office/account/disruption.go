package account

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A ticket's own history does not show that its service was interrupted, or that the office raised
// an alert. This file finds those periods in the audit trail.

// Disruption is a pause or an interruption of a ticket's service, or an alert, while the ticket
// waited. It holds nothing that staff typed.
type Disruption struct {
	Kind    string       `json:"kind"`             // as in audittrail.Period
	Service plan.Names   `json:"service,omitzero"` // zero for an alert
	From    queue.Moment `json:"from"`
	To      queue.Moment `json:"to,omitempty"` // zero if it outlasted the ticket's wait, or no end is recorded
}

// period is a stop or an alert that the audit trail records.
type period struct {
	audittrail.Period
	subject  string       // the About of its entries
	from, to queue.Moment // to is forever while nothing has ended it
	lapsed   bool         // only the end of its day ended it, at a time that is not recorded
}

// periodsOf returns the pauses, interruptions and alerts of some consecutive days, oldest first.
func periodsOf(days []history.Day, zone *time.Location) (all []period) {
	for i, d := range days {
		for _, e := range d.Traced {
			if recorded, isAboutPeriod := audittrail.PeriodOf(e); isAboutPeriod {
				all = withEntry(all, e, recorded)
			}
		}

		// No stop lasts into the next day.
		for j := range all {
			if p := &all[j]; p.to == forever && i < len(days)-1 {
				p.to = max(p.from, d.Closes)
				p.lapsed = true
			}
		}
	}

	for _, d := range days {
		all = append(all, closuresOf(d, zone)...)
	}
	slices.SortStableFunc(all, func(a, b period) int { return cmp.Compare(a.from, b.from) })
	return all
}

// withEntry ends the period that an entry is about, and appends the period that it begins, if any.
// A stop that only gets another reason or end stays one period.
func withEntry(all []period, e queue.Traced, recorded audittrail.Period) []period {
	next := period{Period: recorded, subject: e.About, from: e.At, to: recorded.Until}
	if next.to == 0 {
		next.to = forever
	}

	if i := slices.IndexFunc(all, func(p period) bool { return p.subject == e.About && e.At < p.to }); i >= 0 {
		if all[i].Kind == next.Kind {
			all[i].to = next.to
			return all
		}
		all[i].to = e.At
	}

	if next.Kind == "" {
		return all
	}
	return append(all, next)
}

// disruptions returns the periods that overlap one of w's waits and concern it.
func (w waitingTicket) disruptions(names dayNames) (all []Disruption) {
	waitedUntil := w.waits[len(w.waits)-1].to
	for _, p := range w.periods {
		isAffected := func(s wait) bool {
			from := max(s.from, p.from)
			return from < min(s.to, p.to) && (p.Service == "" || p.Service == legAt(w.Ticket, from).Service)
		}
		if !slices.ContainsFunc(w.waits, isAffected) {
			continue
		}

		d := Disruption{Kind: p.Kind, From: p.from}
		if p.Service != "" {
			d.Service = names.service(p.Service)
		}
		if p.to != forever && p.to <= waitedUntil && !p.lapsed {
			d.To = p.to
		}
		all = append(all, d)
	}
	return all
}

// isInterruptedAt reports whether the service for which w waited was interrupted at a moment.
func (w waitingTicket) isInterruptedAt(at queue.Moment) bool {
	service := legAt(w.Ticket, at).Service
	return slices.ContainsFunc(w.periods, func(p period) bool {
		return p.Kind == audittrail.Interrupted && p.Service == service && p.from < at && at < p.to
	})
}
