package public

import (
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Row is a line in a display's list of queues.
type Row struct {
	Service plan.ServiceID // empty if it stands for the department
	Answer
}

// Rows returns a department's line. A service whose advice does not hold for the others gets a line of its own.
func (q Queue) Rows() (rows []Row) {
	var rest []ServiceOffer
	for i, o := range q.Services {
		if o.Advice != q.Advice && o.Advice.Concerns(o.Waiting) {
			rows = append(rows, Row{o.Service, together(q.Services[i : i+1])})
		} else {
			rest = append(rest, o)
		}
	}
	switch others := together(rest); {
	case rows == nil:
		return []Row{{Answer: Answer{Offer: q.Offer, People: q.Ahead}}}
	case rest == nil, others.People == 0 && q.Waiting > 0: // "no queue" would mislead those who wait
		return rows
	default:
		return append(rows, Row{Answer: others})
	}
}

// Rows is Queue.Rows for the answer of a department.
func (a Answer) Rows(f *forecast.Forecast, now queue.Moment) []Row {
	r := queueReading{services: a.services}
	for _, service := range a.services {
		r.waiting += service.waiting
	}
	return r.withForecast(f, now).Rows()
}

// together returns one answer for several services.
func together(offers []ServiceOffer) Answer {
	a := Answer{Offer: Offer{Status: Closed}}
	for i, o := range offers {
		if i == 0 {
			a.Advice = o.Advice
		}
		if a.Offer = a.merge(o.Offer); o.Waiting > 0 {
			a.People = max(1, a.People, o.Ahead)
		}
	}
	return a
}
