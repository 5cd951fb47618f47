package public

import (
	"slices"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A display lists a row for each independent queue. A pool is a group of a department's services
// that wait for the same desks or share a letter.
//
// An [Offer] is what somebody who came now would find. It includes the [Advice], which says where
// to ask when nobody serves, and the [Stop], which says that staff have suspended tickets. Three
// types embed an Offer and add counts:
//   - [ServiceOffer] is for one service. Waiting counts its own waiting tickets. Ahead counts the
//     tickets that its desks would call before a new one, which may include other services' tickets.
//   - [Queue] is for a department or a pool, and has a ServiceOffer for each service. Its Waiting is
//     the sum of their Waiting, and its Ahead the count ahead in the longest queue. It has advice or
//     a stop only if all its services agree.
//   - [Answer], which Row embeds, is what residents are told. Its People is the count ahead.

// Row is a line in a display's list of queues.
type Row struct {
	Service plan.ServiceID // empty if the row has the department's name
	Answer
	Pool    []plan.ServiceID // the services of its pool; nil unless the department has several pools
	Numbers []string         // of its waiting tickets, such as "B009" and "B014–B021"; set by WithNumbers
}

// Covers reports whether the row applies to the given service of its department.
func (r Row) Covers(id plan.ServiceID) bool {
	if r.Service == id {
		return true
	}
	return r.Service == "" && (r.Pool == nil || slices.Contains(r.Pool, id))
}

// Rows returns one row for the department or, if it has several pools (see ServiceOffer.Pool), one
// for each pool. A service whose advice or stop differs from the rest of its pool gets an
// additional row. A department without listed services has none.
func (q Queue) Rows() (rows []Row) {
	pools := q.splitByPool()
	if len(pools) == 1 {
		return q.rowsOfPool()
	}

	for _, pool := range pools {
		for _, row := range pool.rowsOfPool() {
			for _, o := range pool.Services {
				row.Pool = append(row.Pool, o.Service)
			}
			if len(row.Pool) == 1 { // a pool of one service is named after that service
				row.Service = row.Pool[0]
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// rowsOfPool returns the rows of q, which has a single pool. A service whose advice or stop does
// not apply to the others gets a row of its own.
func (q Queue) rowsOfPool() (rows []Row) {
	var rest []ServiceOffer
	for i, offer := range q.Services {
		// A service gets its own row only while people wait for it, or if its advice lasts all day
		// (see [Advice.Concerns]).
		hasOwnAdvice := offer.Advice != q.Advice && offer.Advice.Concerns(offer.Waiting)
		hasOwnStop := offer.Stop != q.Stop && offer.Stop.On && offer.Waiting > 0
		if hasOwnAdvice || hasOwnStop {
			rows = append(rows, Row{Service: offer.Service, Answer: combinedAnswer(q.Services[i : i+1])})
		} else {
			rest = append(rest, offer)
		}
	}

	// The remaining services share one row, unless there are none.
	switch {
	case rows == nil: // no service has a row of its own
		return []Row{{Answer: Answer{Offer: q.Offer, People: q.Ahead}}}
	case rest == nil:
		return rows
	}
	return append(rows, Row{Answer: combinedAnswer(rest)})
}

// Rows is like [Queue.Rows], for the answer of a department. The answer keeps what was read from the
// state about each service (a.services). A [queueReading] of those services, completed with the
// forecast f, gives the department's Queue as of now.
func (a Answer) Rows(f *forecast.Forecast, now queue.Moment) []Row {
	r := queueReading{services: a.services}
	for _, service := range a.services {
		r.waiting += service.waiting
	}
	return r.withForecast(f, now).Rows()
}

// combinedAnswer returns one answer for several services. Its Offer is merged from theirs. People is
// the greatest Ahead among the services for which somebody waits, or zero if nobody waits.
func combinedAnswer(offers []ServiceOffer) Answer {
	answer := Answer{Offer: Offer{Status: Closed}}
	for i, offer := range offers {
		if i == 0 { // merge keeps an advice or a stop only if both sides have the same
			answer.Advice = offer.Advice
			answer.Stop = offer.Stop
		}
		answer.Offer = answer.merge(offer.Offer)
		if offer.Waiting > 0 {
			answer.People = max(1, answer.People, offer.Ahead) // at least one, since somebody waits
		}
	}
	return answer
}
