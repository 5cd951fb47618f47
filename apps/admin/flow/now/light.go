package now

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// view is the current status of a department.
type view struct {
	plan.Department
	waiting                    []*queue.Ticket // longest wait first
	ordinary, favoured, booked int
	late                       bool // a wait exceeds the limit
	desks, open                int
	served                     bool // some desk is calling its tickets
	resting                    bool // a clerk is on a break
	offered                    bool
	foretold                   bool // wait is known
	wait                       queue.Range
	middle                     time.Duration
	stopped                    int
	issuance                   issuance
	light                      page.Light
	word                       string // catalogue key suffix of the light
}

// views returns the status of every department, in plan order.
func (m Model) views() []view {
	s := &m.office.Queue
	all, callers, waiting := make([]view, len(s.Plan.Departments)), s.Callers(m.now), m.waitingFor()
	for i, d := range s.Plan.Departments {
		all[i] = m.viewWith(d, callers, waiting[d.ID])
	}
	return all
}

// waitingFor returns each department's waiting tickets, in order of issue.
func (m Model) waitingFor() map[plan.DepartmentID][]*queue.Ticket {
	s := &m.office.Queue
	departments := make(map[plan.ServiceID]plan.DepartmentID, len(s.Plan.Services))
	for _, service := range s.Plan.Services {
		departments[service.ID] = service.Department
	}
	waiting := make(map[plan.DepartmentID][]*queue.Ticket)
	for i := range s.Tickets { // the excerpt has only live ones
		if t := &s.Tickets[i]; t.Phase == queue.Waiting {
			d := departments[t.Service]
			waiting[d] = append(waiting[d], t)
		}
	}
	return waiting
}

// viewOf computes the status of a department.
func (m Model) viewOf(d plan.Department) view {
	return m.viewWith(d, m.office.Queue.Callers(m.now), m.waitingFor()[d.ID])
}

func (m Model) viewWith(d plan.Department, callers queue.Callers, waiting []*queue.Ticket) view {
	s, v := &m.office.Queue, view{Department: d, waiting: waiting}
	var services []plan.ServiceID
	for _, service := range s.Plan.Services {
		if service.Department == d.ID {
			m.add(&v, service)
			services = append(services, service.ID)
		}
	}
	for _, t := range waiting {
		v.count(t.Class)
		v.late = v.late || s.WaitsTooLong(*t, m.now)
	}
	slices.SortStableFunc(v.waiting, func(a, b *queue.Ticket) int { return int(a.Reference - b.Reference) })
	for _, place := range s.Plan.Desks {
		if place.Department == d.ID {
			v.desks++
			desk, _ := s.Desk(place.ID)
			if desk.Open() {
				v.open++
			}
			v.resting = v.resting || desk.OnBreak()
		}
	}
	v.served = v.open > 0 || slices.ContainsFunc(services, callers.Serve) // another department may help
	v.light, v.word = v.lit(s.Day.Open)
	return v
}

// expected returns the wait for a resident who comes for a service now. It is empty without an
// open desk, when any forecast would mislead.
func (m Model) expected(id plan.ServiceID) phrase.Text {
	service, _ := m.office.Queue.Plan.Service(id)
	department, known := m.office.Queue.Plan.Department(service.Department)
	if !known || !m.seen.hasForecast(id) || !m.viewOf(department).served {
		return phrase.Text{}
	}
	wait := m.seen.offers[id].Wait
	return phrase.Wait(wait.From, wait.To)
}

func (v *view) count(class queue.Class) {
	switch class {
	case queue.Preferential:
		v.favoured++
	case queue.Booked:
		v.booked++
	default:
		v.ordinary++
	}
}

// add merges a service's status and expected wait into v.
func (m Model) add(v *view, service plan.Service) {
	if _, stopped := m.office.Queue.Stopped(service.ID, m.now); stopped {
		v.stopped++
	}
	v.issuance.add(m.seen.offers[service.ID])
	if !m.seen.offered(service.ID) {
		return
	}
	v.offered, v.middle = true, max(v.middle, m.seen.middles[service.ID])
	if !m.seen.hasForecast(service.ID) {
		return
	}
	wait := m.seen.offers[service.ID].Wait
	if v.foretold {
		wait = queue.Range{From: min(v.wait.From, wait.From), To: max(v.wait.To, wait.To)}
	}
	v.foretold, v.wait = true, wait
}

// The waits at which the light changes.
const (
	calmUntil = 15 * time.Minute
	slowUntil = 30 * time.Minute
	longUntil = 60 * time.Minute
)

// lit returns the status light and its key suffix, based on the median wait of a new arrival. If
// people are waiting and no desk serves them, no forecast is needed.
func (v *view) lit(open bool) (page.Light, string) {
	switch {
	case !open || !v.offered && (v.served || len(v.waiting) == 0):
		return page.NoLight, "closed"
	case !v.served && len(v.waiting) > 0:
		return page.TooLong, "nobody"
	case v.issuance.cutOff() && v.middle > longUntil:
		return page.TooLong, "no_tickets"
	case v.issuance.cutOff(): // as happens shortly before closing on any day
		return page.Long, "no_tickets"
	case !v.served && v.resting:
		return page.Slow, "break"
	case !v.served:
		return page.Slow, "empty"
	case v.middle > longUntil:
		return page.TooLong, "too_long"
	case v.middle > slowUntil:
		return page.Long, "long"
	case v.middle > calmUntil:
		return page.Slow, "slow"
	}
	return page.Calm, "calm"
}

// sign returns the light's short label.
func (v *view) sign() phrase.Text { return phrase.T("now.light." + v.word) }

// note returns a sentence that explains the light.
func (v *view) note() page.Block {
	b := page.Block{Kind: page.Note, ID: "light", Glyph: glyphs[v.light], Text: phrase.T("now.light_says." + v.word)}
	switch v.light {
	case page.TooLong:
		b.Weight = page.Alarm
	case page.Long, page.Slow:
		b.Weight = page.Warning
	}
	return b
}

// glyphs are the icons of the lights.
var glyphs = map[page.Light]string{
	page.NoLight: "dash", page.Calm: "circle-check", page.Slow: "diamond", page.Long: "warning", page.TooLong: "octagon",
}
