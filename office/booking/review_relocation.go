package booking

import (
	"reflect"
	"slices"
	"strings"
	"unicode"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A new plan or a calendar entry can move a service to another room or another building. This file
// finds the appointments that such a change affects, and notifies their holders. A change that only
// rewords an address or a room's name notifies nobody.
//
// The appointments are read as seats ([Seat]): each has the desk that is planned for it, or "" if
// there is none. A withdrawn appointment is one that the office can no longer serve; see review.go.

// relocation is an appointment whose place has changed.
type relocation struct {
	id       ID
	kind     MailKind // RelocatedMail or RoomMail
	isSilent bool     // it is withdrawn or has no desk, so only a later message names the new place
}

// relocations returns the future appointments whose place under q.Plan differs from their place
// under before. Each is compared on its own date.
func (s *State) relocations(q *queue.State, before *plan.Plan) (list []relocation) {
	// Older logs compare only the buildings of the two plans, and ignore the calendar.
	if !q.AtLevel(feature.RelocationsByDate) {
		for _, b := range s.Relocated(before, &q.Plan, q.Now) {
			list = append(list, relocation{id: b.ID, kind: RelocatedMail, isSilent: b.Withdrawn})
		}
		return list
	}

	locations := func(p *plan.Plan) []any { return []any{p.Sites, p.Departments, p.Services, p.Desks, p.Absences} }
	keepsLocations := reflect.DeepEqual(locations(before), locations(&q.Plan))

	for _, date := range s.comingDates(q.Now) {
		oldDay := before.On(date)
		newDay := q.Plan.On(date)
		if keepsLocations && reflect.DeepEqual(oldDay.PlaceEntries(), newDay.PlaceEntries()) {
			continue
		}

		// A service's appointments all move alike, unless an absence for part of the day moves only
		// some of them.
		hasPartialAbsence := slices.ContainsFunc(append(oldDay.Entries(), newDay.Entries()...), func(e *plan.CalendarEntry) bool {
			return e.What == plan.Away && e.During.Valid()
		})

		changes := make(map[plan.ServiceID]MailKind) // a cache; "" means that the place stays
		for _, seat := range s.seats(&q.Plan, newDay) {
			if seat.Phase != Booked || seat.At < q.Now {
				continue
			}

			kind, known := changes[seat.Service]
			hours := s.Zone.Hours(seat.Booking)

			// A chosen desk or additional services can decide the room, so such an appointment is
			// compared by itself and does not use the cache.
			if seat.narrowsDesks() {
				from := seat.venueOn(before, oldDay.During(hours))
				to := seat.venueOn(&q.Plan, newDay.During(hours))
				kind = from.changeTo(to)
			} else if !known || hasPartialAbsence {
				from := venueOf(before, oldDay.During(hours), seat.Service)
				to := venueOf(&q.Plan, newDay.During(hours), seat.Service)
				kind = from.changeTo(to)
				changes[seat.Service] = kind
			}

			if kind != "" {
				isSilent := seat.Withdrawn || seat.Desk == ""
				list = append(list, relocation{id: seat.ID, kind: kind, isSilent: isSilent})
			}
		}
	}
	return list
}

// Moves returns the appointments whose holders q.Plan sends to another building than before did,
// and the appointments whose holders it sends only to another room. Appointments that are withdrawn
// or have no desk are left out.
func (s *State) Moves(q *queue.State, before *plan.Plan) (toBuilding, toRoom []Booking) {
	kinds := make(map[ID]MailKind)
	for _, moved := range s.relocations(q, before) {
		if !moved.isSilent {
			kinds[moved.id] = moved.kind
		}
	}

	for _, b := range s.Bookings {
		switch kinds[b.ID] {
		case RelocatedMail:
			toBuilding = append(toBuilding, b)
		case RoomMail:
			toRoom = append(toRoom, b)
		}
	}
	return toBuilding, toRoom
}

// notifyOfRelocation records a relocation on its booking, and notifies the holder. Staff need to
// telephone only about another building, since the ticket names the room.
func (s *State) notifyOfRelocation(q *queue.State, moved relocation) {
	b := s.booking(moved.id)
	isRoom := moved.kind == RoomMail
	if isRoom {
		b.NewRoom = true
	} else {
		b.Relocated = true
	}

	if b.Withdrawn || moved.isSilent {
		return
	}

	// No message can report the new room, and it is not worth a call. Only the booking's web page
	// shows it.
	if isRoom && !s.canMailHolder(*b) && !s.canTextHolder(*b) {
		b.Changes++ // updates the iCalendar file on the booking's web page
		return
	}

	// A new building is recorded as news, which staff report by telephone unless a message does.
	if !isRoom {
		s.recordReviewNews(q, b, RelocatedMail)
	}

	// notifyOfChange replaces unsent messages. If one of them names the place anyway, its kind is
	// kept, so that its own news is not lost.
	namingPlace := []MailKind{BookedMail, MovedMail, RestoredMail, RelocatedMail}
	kind := moved.kind
	for _, m := range s.Outbox {
		if m.isWaitingFor(b.ID) && q.AtLevel(feature.RelocationsByDate) && slices.Contains(namingPlace, m.Kind) {
			kind = m.Kind
		}
	}
	s.notifyOfChange(b, kind, q.Now)

	isTold := s.canMailHolder(*b) || b.Texted
	if !isRoom && !isTold && b.Contact.CanReach() {
		b.Trouble = PlaceUntold
	}
}

// venue is where a service is served on a day.
type venue struct {
	plan.Place
	building plan.Site // zero if the service is unknown
	day      plan.Day
	service  plan.ServiceID
}

func venueOf(p *plan.Plan, day plan.Day, id plan.ServiceID) venue {
	v := venue{Place: day.Place(id), day: day, service: id}
	v.building = p.Building(v.Place)
	return v
}

// venueOn is like [venueOf], but for a booking, whose desk or additional services may decide the
// room.
func (b Booking) venueOn(p *plan.Plan, day plan.Day) venue {
	v := venueOf(p, day, b.Service)
	v.Place = b.PlaceOn(p, day)
	return v
}

// notifyOfDeskChange notifies the holder if b's newly chosen desk is in another room than the
// holder was given for old.
func (s *State) notifyOfDeskChange(q *queue.State, old, b Booking) {
	day := q.Plan.On(s.Zone.Date(b.At)).During(s.Zone.Hours(b))
	if kind := old.venueOn(&q.Plan, day).changeTo(b.venueOn(&q.Plan, day)); kind != "" {
		s.notifyOfRelocation(q, relocation{id: b.ID, kind: kind})
	}
}

// changeTo returns the kind of mail that reports a move from v to next, or "" if residents would go
// to the same door.
func (v venue) changeTo(next venue) MailKind {
	// An entry may move a service out of a building that has no address to compare, or back into it.
	lacksAddress := v.building.Address == "" || next.building.Address == ""
	switch {
	case v.building.ID == "" || next.building.ID == "": // the service is unknown in one of the plans
		return ""
	case !sameBuilding(v.building, next.building), lacksAddress && v.Address != next.Address:
		return RelocatedMail
	case sameRoom(v.Room, next.Room), v.includes(next), next.includes(v):
		return ""
	}
	return RoomMail
}

// includes reports whether v names no room, and other is merely more exact. There are two such
// cases. Either the service's desks are in several rooms and other is one of them, or no desk had a
// room and somebody has filled it in.
func (v venue) includes(other venue) bool {
	if v.Room != "" {
		return false
	}

	desks := slices.DeleteFunc(v.day.Desks(v.service), func(d plan.Desk) bool { return d.Room == "" })
	if len(desks) == 0 {
		return !other.Moved // a room that comes from a calendar entry is a real move
	}
	return slices.ContainsFunc(desks, func(d plan.Desk) bool { return sameRoom(d.Room, other.Room) })
}

// Relocated returns the future appointments whose service is in another building under after than
// under before. Unlike [State.Moves], it ignores calendar entries.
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

// siteOf returns the building of a service's department, or false if it is unknown.
func siteOf(p *plan.Plan, id plan.ServiceID) (plan.Site, bool) {
	service, _ := p.Service(id)
	department, _ := p.Department(service.Department)
	return p.Site(department.Site)
}

// sameBuilding reports whether a and b have the same address, ignoring case and punctuation. If
// either has no address, it compares their IDs.
func sameBuilding(a, b plan.Site) bool {
	if a.Address == "" || b.Address == "" {
		return a.ID == b.ID
	}
	return alphanumeric(a.Address) == alphanumeric(b.Address)
}

var withoutDiacritics = strings.NewReplacer(
	"ą", "a", "ć", "c", "ę", "e", "ł", "l", "ń", "n", "ó", "o", "ś", "s", "ź", "z", "ż", "z",
)

// sameRoom reports whether two names of rooms are equal, ignoring case, punctuation and Polish
// diacritics.
func sameRoom(a, b string) bool {
	return a == b || withoutDiacritics.Replace(alphanumeric(a)) == withoutDiacritics.Replace(alphanumeric(b))
}

// alphanumeric returns the digits and letters of a text, in lower case.
func alphanumeric(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1 // drops the character
	}, text)
}
