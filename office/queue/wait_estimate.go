package queue

import "okienko/office/plan"

// Range is an expected wait in minutes. Both ends are multiples of five, and the zero value means
// "at once".
type Range struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// AtOnce reports whether no wait is expected.
func (r Range) AtOnce() bool { return r.To == 0 }

// isValid reports whether the ends are in order, and between zero and maxWait.
func (r Range) isValid() bool { return 0 <= r.From && r.From <= r.To && r.To <= maxWait }

// maxWait is the longest valid wait in minutes: one day.
const maxWait = 24 * 60

// The ends of the range relative to the point estimate. The spread of visit lengths is about as
// large as their mean, so the sum of a few varies this much.
const (
	lowEndPercent  = 60
	highEndPercent = 150
)

// estimateWait estimates the wait with the given number of people ahead: their expected minutes divided
// by the open desks, plus half a visit until the first desk is free. This is the classic formula,
// rounded outwards to five minutes. It considers nothing else, unlike package forecast.
func (s *State) estimateWait(id plan.ServiceID, ahead int) Range {
	service, _ := s.Plan.Service(id)
	desks, free := s.countDesks(id)
	if ahead < free {
		return Range{}
	}

	perVisit := service.Minutes * 100 / max(1, desks) // hundredths of a minute
	centre := (ahead-free)*perVisit + perVisit/2      // hundredths of a minute

	// One division by 100 is for the percentage, and the other gives whole minutes: from rounds
	// down, and to rounds up.
	from := centre * lowEndPercent / 100 / 100
	to := (centre*highEndPercent/100 + 99) / 100
	return Range{From: roundDownToFive(from), To: roundUpToFive(to)}
}

func roundDownToFive(n int) int { return n / 5 * 5 }

func roundUpToFive(n int) int { return (n + 4) / 5 * 5 }

// countDesks counts the open desks that offer a service, and how many of them have no current
// ticket.
func (s *State) countDesks(id plan.ServiceID) (desks, free int) {
	for _, desk := range s.DesksOffering(id) {
		d := s.desk(desk)
		if d == nil || !d.Open() {
			continue
		}
		desks++
		if d.Ticket == "" {
			free++
		}
	}
	return desks, free
}
