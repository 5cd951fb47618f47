package booking

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// schedule is one date's bookings under a plan, each with the desks that could serve it.
type schedule struct {
	plan   *plan.Plan
	zone   Zone
	date   calendar.Date
	visits []visit // by time

	desks map[deskKey][]int // cache of desksOf
}

type visit struct {
	Booking
	desks []int // indexes into the plan's desks
}

type deskKey struct {
	offer   plan.OfferID
	service plan.ServiceID
}

func (s *State) schedule(p *plan.Plan, date calendar.Date, counts func(Booking) bool) *schedule {
	d := &schedule{plan: p, zone: s.Zone, date: date, desks: make(map[deskKey][]int)}
	for _, b := range s.On(date) {
		if counts(b) {
			d.visits = append(d.visits, d.visit(b))
		}
	}
	return d
}

// visit finds the desks for a booking: those of every offer whose hours hold it. It need not begin
// where a slot does, so a new length of slots displaces nobody.
func (d *schedule) visit(b Booking) visit {
	v := visit{Booking: b}
	from := d.zone.TimeOfDay(b.At)
	holds := func(s calendar.Span) bool { return s.Holds(from, from+calendar.TimeOfDay(b.Minutes)) }
	if !holds(openHours(d.plan, b.Service, d.date)) {
		return v
	}
	for _, o := range d.plan.Appointments {
		if slices.Contains(o.Services, b.Service) && holds(o.Hours[d.date.Weekday()]) {
			v.desks = append(v.desks, d.desksOf(o, b.Service)...)
		}
	}
	return v
}

// desksOf returns the desks of an offer that are present and serve a service, or any service if it is "".
func (d *schedule) desksOf(o plan.Offer, service plan.ServiceID) []int {
	list, known := d.desks[deskKey{o.ID, service}]
	if known {
		return list
	}
	for i, desk := range d.plan.Desks {
		if o.Includes(desk) && (service == "" || desk.Offers(service)) && !d.plan.Absent(desk.ID, d.date) {
			list = append(list, i)
		}
	}
	d.desks[deskKey{o.ID, service}] = list
	return list
}

// fits reports whether an offer has room for one more booking. The number of visits at once rises
// only where one begins, so those moments are enough to check.
func (d *schedule) fits(o plan.Offer, b Booking) bool {
	v := d.visit(b)
	if !d.leavesShare(o, b) || !d.fitsAt(o, v, b.At) {
		return false
	}
	return !slices.ContainsFunc(d.visits, func(other visit) bool {
		return b.At < other.At && other.At < b.Ends() && !d.fitsAt(o, v, other.At)
	})
}

func (d *schedule) fitsAt(o plan.Offer, v visit, at queue.Moment) bool {
	var m matching
	taken, online := 0, 0
	for _, other := range d.visits {
		if other.At > at || at >= other.Ends() {
			continue
		}
		m.add(other)
		if slices.Contains(o.Services, other.Service) {
			taken++
			if other.Online {
				online++
			}
		}
	}
	return taken < o.Places && (!v.Online || online < o.Online) && m.add(v)
}

// leavesShare reports whether, with b, each hour that it touches keeps its share for walk-ins.
func (d *schedule) leavesShare(o plan.Offer, b Booking) bool {
	group, open := d.desksOf(o, ""), openHours(d.plan, b.Service, d.date)
	begins := d.zone.TimeOfDay(b.At)
	for hour := begins - begins%60; hour < begins+calendar.TimeOfDay(b.Minutes); hour += 60 {
		from := b.At.Add(time.Duration(hour-begins) * time.Minute)
		booked := b.overlap(from, from.Add(time.Hour))
		for _, other := range d.visits {
			if t := other.overlap(from, from.Add(time.Hour)); t > 0 && shareAny(other.desks, group) {
				booked += t
			}
		}
		working := time.Duration(len(group)) * time.Duration(open.Within(calendar.Span{From: hour, To: hour + 60}).Minutes()) * time.Minute
		if booked*100 > working*time.Duration(100-o.WalkIn) {
			return false
		}
	}
	return true
}

func shareAny(a, b []int) bool {
	return slices.ContainsFunc(a, func(i int) bool { return slices.Contains(b, i) })
}
