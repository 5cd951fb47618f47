package booking

import (
	"slices"
	"sort"

	"okienko/office/calendar"
	"okienko/office/queue"
)

// State is the office's calendar of appointments and its outbox of mail and SMS. Only the log
// changes it: through [State.Apply], the timers, and the calls with which package office reports
// changes of the plan and the queue.
type State struct {
	Zone     Zone       `json:"zone,omitzero"`
	Bookings []Booking  `json:"bookings,omitempty"` // sorted by time, then by when they were given that time
	Server   MailServer `json:"server,omitzero"`
	Outbox   []Mail     `json:"outbox,omitempty"`    // oldest first
	LastMail uint64     `json:"last_mail,omitempty"` // the last Mail.No given out

	LastSent queue.Moment `json:"last_sent,omitempty"` // when the server last took a mail
	Outage   Outage       `json:"outage,omitzero"`     // the latest outage of the web pages
	Flood    queue.Moment `json:"flood,omitempty"`     // when a flood was first reported; 0 once a manager has ended it; see ReportFlood
	Reopened queue.Moment `json:"reopened,omitempty"`  // when the last flood was ended

	ContactLossDetectedAt queue.Moment `json:"loss_found,omitempty"` // when a contact was last found to be lost

	CodeSearch CodeSearch `json:"code_search,omitzero"`

	SMS   SMSAccount `json:"sms,omitzero"`
	Texts SMSRecord  `json:"texts,omitzero"` // counts and problems of sending SMS

	Vacancies []Vacancy `json:"vacancies,omitempty"` // times that the office has given up; never modified in place

	ClockJumps []ClockJump `json:"leaps,omitempty"` // jumps of the clock that may yet prove wrong, oldest first

	ReviewAt queue.Moment `json:"review_at,omitempty"` // when the next undecided appointment is decided; see Seat

	CalendarWait CalendarWait `json:"calendar_wait,omitzero"`

	Halts   []Halt       `json:"halts,omitempty"`    // the alerts that halt calls; never modified in place
	HaltsAt queue.Moment `json:"halts_at,omitempty"` // when FollowAlerts is next due; zero without Halts

	nextExpiry queue.Moment // the earliest Booking.Until, or zero; set by Index
	claimEnds  queue.Moment // when the earliest ClaimMail runs out, or zero; set by Index
}

// MaxBookings is the most bookings that the state holds, including those of the past week.
const MaxBookings = 20_000

// Empty reports whether the office has never used appointments or mail.
func (s *State) Empty() bool {
	hasBookings := len(s.Zone.Offsets) > 0 || len(s.Bookings) > 0
	hasMessages := s.Server.Address != "" || s.LastMail != 0 || s.SMS.On()
	hasReports := s.Outage != Outage{} || s.Flood != 0 || s.Reopened != 0 || s.CodeSearch != CodeSearch{}
	return !hasBookings && !hasMessages && !hasReports && s.CalendarWait == CalendarWait{}
}

// Index recomputes the timers, which are not stored. It must be called after decoding a state.
func (s *State) Index() {
	s.claimEnds = 0
	for i := range s.Outbox {
		if m := &s.Outbox[i]; m.By != "" && (s.claimEnds == 0 || m.claimEnds() < s.claimEnds) {
			s.claimEnds = m.claimEnds()
		}
	}

	s.nextExpiry = 0
	for i := range s.Bookings {
		if until := s.Bookings[i].Until; until != 0 && (s.nextExpiry == 0 || until < s.nextExpiry) {
			s.nextExpiry = until
		}
	}
}

// Booking returns a booking by its identifier.
func (s *State) Booking(id ID) (Booking, bool) { return valueOf(s.booking(id)) }

// ByCode returns the booking with a six-digit code.
func (s *State) ByCode(code string) (Booking, bool) {
	return valueOf(s.find(func(b *Booking) bool { return b.Code == code && code != "" }))
}

// Proposal returns the earlier time that the waiting list has reserved for a booking, as a Booking
// in the phase Proposed. It returns false if there is none.
func (s *State) Proposal(id ID) (Booking, bool) {
	return valueOf(s.find(func(b *Booking) bool { return b.Phase == Proposed && b.For == id }))
}

// On returns the bookings of a date, in every phase. The slice is valid until s changes.
func (s *State) On(d calendar.Date) []Booking {
	firstIndexOn := func(d calendar.Date) int {
		return sort.Search(len(s.Bookings), func(i int) bool {
			return !s.Zone.Date(s.Bookings[i].At).Before(d)
		})
	}
	return s.Bookings[firstIndexOn(d):firstIndexOn(d.AddDays(1))]
}

// Past reports whether a booking's day is over. Its links no longer work.
func (s *State) Past(b Booking, now queue.Moment) bool {
	return s.Zone.Date(b.At).Before(s.Zone.Date(now))
}

// Missed reports whether a booking's holder did not come, and has no alert as an excuse.
func (s *State) Missed(b Booking, now queue.Moment) bool {
	return b.Phase == Booked && !b.Withdrawn && !b.IsExcused() && s.Past(b, now)
}

// Expected returns the appointments of a date for which nobody has checked in, and which the office has not withdrawn.
func (s *State) Expected(d calendar.Date) []queue.Appointment {
	var list []queue.Appointment
	for _, b := range s.On(d) {
		if b.Phase == Booked && !b.Withdrawn {
			list = append(list, queue.Appointment{
				Service: b.Service,
				Booked:  b.At,
				People:  b.People,
				Scope:   b.scope(),
				Excused: b.IsExcused(),
			})
		}
	}
	return list
}

// booking returns the stored booking with the given ID, or nil. See find for how long the pointer
// is valid.
func (s *State) booking(id ID) *Booking { return s.find(func(b *Booking) bool { return b.ID == id }) }

// find returns the first booking that matches, or nil. The pointer is valid until a booking is
// inserted or removed.
func (s *State) find(match func(*Booking) bool) *Booking {
	for i := range s.Bookings {
		if match(&s.Bookings[i]) {
			return &s.Bookings[i]
		}
	}
	return nil
}

// updateEach calls change for each existing booking among ids. change must neither insert nor
// remove a booking.
func (s *State) updateEach(ids []ID, change func(*Booking)) {
	named := make(map[ID]bool, len(ids))
	for _, id := range ids {
		named[id] = true
	}

	for i := range s.Bookings {
		if named[s.Bookings[i].ID] {
			change(&s.Bookings[i])
		}
	}
}

func valueOf(b *Booking) (Booking, bool) {
	if b == nil {
		return Booking{}, false
	}
	return *b, true
}

// put inserts b at its position by time, replacing any booking with the same ID.
func (s *State) put(b Booking) {
	s.remove(b.ID)
	after := sort.Search(len(s.Bookings), func(i int) bool { return s.Bookings[i].At > b.At })
	s.Bookings = slices.Insert(s.Bookings, after, b)
}

func (s *State) remove(id ID) {
	if s.booking(id) != nil { // this search is much quicker, since it copies no booking
		s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool { return b.ID == id })
	}
}
