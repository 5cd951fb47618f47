package forecast

import (
	"slices"
	"time"

	"okienko/office/order"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Forecast holds the expected waits at one moment: for every waiting ticket, and for a new ticket
// of every service. Create one with [Of].
type Forecast struct {
	At       queue.Moment
	services []Service
	tickets  []Ticket

	earliestCalls []earliestCall
}

// Service holds the expected waits for a ticket taken now for a service.
type Service struct {
	Service      plan.ServiceID
	Ordinary     Wait
	Preferential Wait

	safeMargin time.Duration // with this much time left before closing, no ticket is refused as too late
}

// Ticket holds the expected wait of a waiting ticket.
type Ticket struct {
	ID queue.TicketID
	Wait
}

// Wait is the expected time until a ticket is called.
type Wait struct {
	queue.Range               // from the 20th to the 80th percentile, corrected and rounded outward
	Middle      time.Duration // median
	Ends        queue.Moment  // 80th percentile of the visit's end
}

// Of returns the forecast for s at the given moment.
func Of(s *queue.State, at queue.Moment) Forecast { return Read(s, at)() }

// OfService is like [Of] for one service and its tickets alone. It gives the same waits with less
// work.
func OfService(s *queue.State, id plan.ServiceID, at queue.Moment) Forecast {
	f := readAllowingForAway(s, at, func(m *model) Later {
		m.restrictTo(id)
		return m.forecast
	})()
	f.services = slices.DeleteFunc(f.services, func(service Service) bool { return service.Service != id })
	return f
}

// Later computes the forecast for a state captured by [Read]. The state may have changed since.
type Later func() Forecast

// Read splits [Of] into two steps. It copies the forecast's inputs from s, which is the smaller
// part of the work, and returns a function that does the simulation. That function holds no
// reference to s, so it can run in another goroutine.
func Read(s *queue.State, at queue.Moment) Later {
	return readAllowingForAway(s, at, func(m *model) Later {
		return func() Forecast {
			f := m.forecast()
			f.earliestCalls = m.earliestCalls()
			return f
		}
	})
}

// ReadWaits is like [Read], for a program that tells nobody how long she may step out. It leaves out
// [Forecast.EarliestCall], which takes up to half of the work.
func ReadWaits(s *queue.State, at queue.Moment) Later {
	return readAllowingForAway(s, at, func(m *model) Later { return m.forecast })
}

// forecast performs all runs and collects the waits of the tickets and probes.
func (m *model) forecast() Forecast {
	r := newRunner(m, m.chooseStrata())
	for run := range r.runCount {
		r.simulate(run)
	}

	f := Forecast{At: queue.Moment(m.at), services: make([]Service, len(m.services))}
	for i := range m.services {
		f.services[i].Service = m.services[i].id
		f.services[i].safeMargin = m.services[i].safeMargin
	}

	for i := range m.people {
		p := &m.people[i]
		switch {
		case p.target < 0: // nobody needs this person's wait
		case !p.isProbe: // a real ticket
			if w := r.percentiles(p); !Never(w.Range) {
				f.tickets = append(f.tickets, Ticket{p.id, w})
			}
		case p.Class == order.Ordinary:
			f.services[p.Service].Ordinary = r.percentiles(p)
		default:
			f.services[p.Service].Preferential = r.percentiles(p)
		}
	}
	return f
}

// strataBySize holds the sampling plans for 256, 128 and 64 runs.
var strataBySize = [...]strata{newStrata(256), newStrata(128), newStrata(64)}

// chooseStrata chooses the number of runs. With more people each run costs more and a single visit
// matters less, so it chooses fewer runs.
func (m *model) chooseStrata() strata {
	switch {
	case m.targets <= 60:
		return strataBySize[0]
	case m.targets <= 100:
		return strataBySize[1]
	}
	return strataBySize[2]
}

// Service returns the forecast for a service, or false if the forecast does not cover it.
func (f *Forecast) Service(id plan.ServiceID) (Service, bool) {
	for _, v := range f.services {
		if v.Service == id {
			return v, true
		}
	}
	return Service{}, false
}

// Ticket returns the expected wait of a waiting ticket. It returns false for a ticket that may not
// be called today.
func (f *Forecast) Ticket(id queue.TicketID) (Wait, bool) {
	for i := range f.tickets {
		if f.tickets[i].ID == id {
			return f.tickets[i].Wait, true
		}
	}
	return Wait{}, false
}

// Never reports whether r reaches the forecast horizon, meaning that no call is expected. Such a
// range should not be shown as a wait.
func Never(r queue.Range) bool { return r.To >= int(horizonMillis/60_000) }

// percentiles summarizes a person's waits over all runs. It reorders the stored waits.
func (r *runner) percentiles(p *person) Wait {
	waits, ends := r.waits[p.target], r.ends[p.target]
	r.applyStepIn(p, waits)

	// Each selection leaves the smaller waits in front, so the next one searches only that part.
	high := selectSmallest(waits, r.runCount*4/5)
	middle := selectSmallest(waits[:r.runCount*4/5], r.runCount/2)
	low := selectSmallest(waits[:r.runCount/2], r.runCount/5)

	return Wait{
		Range:  roundOutward(r.correctedRange(p, low, high)),
		Middle: time.Duration(middle) * time.Millisecond,
		Ends:   queue.Moment(r.at + int64(selectSmallest(ends, r.runCount*4/5))),
	}
}

// selectSmallest moves the n smallest values to the front and returns the next one. It uses
// quickselect.
func selectSmallest(list []int32, n int) int32 {
	for lo, hi := 0, len(list)-1; lo < hi; {
		pivot := list[(lo+hi)/2]
		i, j := lo, hi
		for i <= j {
			for list[i] < pivot {
				i++
			}
			for list[j] > pivot {
				j--
			}
			if i <= j {
				list[i], list[j] = list[j], list[i]
				i, j = i+1, j-1
			}
		}

		switch {
		case n <= j:
			hi = j
		case n >= i:
			lo = i
		default:
			return list[n]
		}
	}
	return list[n]
}

// roundingStep is the rounding unit of a range, in milliseconds.
const roundingStep = 5 * 60_000

// maxZeroWait is the longest wait reported as zero, in milliseconds. A clerk at a free desk takes
// about that long to call.
const maxZeroWait = 60_000

// roundOutward rounds a range of milliseconds outwards to multiples of five minutes.
func roundOutward(from, to int32) queue.Range {
	if to <= maxZeroWait {
		return queue.Range{}
	}
	return queue.Range{
		From: int(from/roundingStep) * 5,
		To:   int((to+roundingStep-1)/roundingStep) * 5,
	}
}
