package booking

import (
	"strings"
	"unicode"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// From queue.NextStepLevel on, whatever changes the office's hours or desks is followed by a review. It marks the
// appointments that have lost their place or got it back, and tells their holders. Nothing is cancelled, so a
// change can be undone.

// FollowPlan runs after a new plan is adopted. It notifies the holders whose appointments have lost their time or
// moved to another building, and offers the plan's new places to the waiting list.
func (s *State) FollowPlan(q *queue.State) {
	if !q.AtLevel(queue.NextStepLevel) {
		return
	}
	relocated := s.Relocated(&q.Previous, &q.Plan, q.Now)
	s.Review(q)
	for _, moved := range relocated {
		b := s.booking(moved.ID)
		if b.Relocated = true; b.Withdrawn || moved.Withdrawn { // the message that restores its time gives the new address
			continue
		}
		if s.notifyOfChange(b, RelocatedMail, q.Now); !s.canMailHolder(*b) && !b.Texted && !b.Contact.IsZero() {
			b.Trouble = PlaceUntold
		}
	}
	s.proposeNewPlaces(q)
	s.keepRetiredNames(q)
	s.Index()
}

// keepRetiredNames gives the bookings of a removed service its name, since staff have yet to call their holders.
func (s *State) keepRetiredNames(q *queue.State) {
	for _, service := range q.Previous.Services {
		if _, stays := q.Plan.Service(service.ID); stays || !q.AtLevel(plan.RestLevel) {
			continue
		}
		for i := range s.Bookings {
			if s.Bookings[i].Service == service.ID {
				s.Bookings[i].Retired = &service.Name
			}
		}
	}
}

// Review calls ReviewDay for every coming day that has bookings.
func (s *State) Review(q *queue.State) {
	var reviewed calendar.Date
	for i := range s.Bookings {
		if at := s.Bookings[i].At; at >= q.Now && s.Zone.Date(at) != reviewed {
			reviewed = s.Zone.Date(at)
			s.ReviewDay(q, at)
		}
	}
}

// ReviewDay updates Booking.Withdrawn for the coming appointments on the day of a moment, and notifies the holders of
// those that change.
func (s *State) ReviewDay(q *queue.State, on queue.Moment) {
	if len(s.Bookings) == 0 || !q.AtLevel(queue.NextStepLevel) {
		return
	}
	date := s.Zone.Date(on)
	for _, seat := range s.Seats(&q.Plan, date) {
		lost := seat.Desk == "" || isCalledOff(q, seat.Booking, date)
		if seat.Phase != Booked || seat.At < q.Now || lost == seat.Withdrawn {
			continue
		}
		b, mailKind := s.booking(seat.ID), RestoredMail
		if b.Withdrawn = lost; lost {
			mailKind = WithdrawnMail
		}
		s.notifyOfChange(b, mailKind, q.Now)
		if q.Day.Date == date.String() && !q.Day.Sealed {
			q.Expected = s.Expected(date)
		}
	}
}

// ToldOfWithdrawal returns the withdrawn appointments whose holders get a mail or an SMS about it, and so need no call.
func (s *State) ToldOfWithdrawal(now queue.Moment) map[ID]bool {
	told, mailGoes := make(map[ID]bool), !s.MailStuck(now)
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.Withdrawn && b.Trouble == "" && (b.Texted || mailGoes && s.canMailHolder(*b)) {
			told[b.ID] = true
		}
	}
	return told
}

// WhyWithdrawn returns the reason that staff gave for the stop that has taken an appointment's time, if any.
func (s *State) WhyWithdrawn(q *queue.State, b Booking) plan.Names {
	if stop, _ := q.Stopped(b.Service, b.At); b.Withdrawn && !stop.Pause && q.Day.Date == s.Zone.Date(b.At).String() {
		return stop.Reason
	}
	return plan.Names{}
}

func (s *State) notifyOfChange(b *Booking, mailKind MailKind, now queue.Moment) {
	b.Changes++
	b.Trouble = b.troubleAfter(ByStaff)
	s.notifyHolder(b, mailKind, ByStaff, now)
}

// Relocated returns the coming appointments that one plan has at another address than the one before it.
func (s *State) Relocated(before, after *plan.Plan, now queue.Moment) (list []Booking) {
	moved := make(map[plan.ServiceID]bool)
	for _, service := range after.Services {
		from, existed := siteOf(before, service.ID)
		to, _ := siteOf(after, service.ID)
		moved[service.ID] = existed && !sameBuilding(from, to)
	}
	for _, b := range s.Bookings {
		if moved[b.Service] && b.Phase == Booked && b.At >= now {
			list = append(list, b)
		}
	}
	return list
}

func siteOf(p *plan.Plan, id plan.ServiceID) (plan.Site, bool) {
	service, _ := p.Service(id)
	department, _ := p.Department(service.Department)
	return p.Site(department.Site)
}

// sameBuilding goes by the addresses where both are known, whatever their punctuation.
func sameBuilding(a, b plan.Site) bool {
	if a.Address == "" || b.Address == "" {
		return a.ID == b.ID
	}
	keepAlphanumeric := func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}
	return strings.Map(keepAlphanumeric, a.Address) == strings.Map(keepAlphanumeric, b.Address)
}
