package diary

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The diary shows one of three things: the week with the chosen day's list, search results, or the
// call list (the residents whom staff must telephone). This file computes that content, and the
// rows of its list. The viewer is the person who uses the diary, and a [booking.Seat] is an
// appointment together with the desk that is planned for it.
//
// Surnames, telephone numbers and remarks are encrypted. Building a row therefore has a side
// effect: it records in the content which contacts the row needs. Model.refresh asks for them to be
// decrypted ("opened"), and the answer raises a revision in contentKey, so that the rows are built
// again with the decrypted texts.

// content is everything that the diary shows, except for the selection. It is costly to compute, so
// the model caches it, and it is never changed once complete.
type content struct {
	key   contentKey
	query query
	findings

	title          phrase.Text
	days           []page.DiaryDay     // the week's columns; nil while search results or the call list are shown
	departments    []plan.DepartmentID // the rows of the week if it is a table; see departments.go
	heading, empty phrase.Text         // of the list: its heading, and what it says if it has no rows
	seats          []booking.Seat      // the listed appointments, each with the desk that is planned for it
	rows           []page.Row          // the list: the seats, the day's blocks and other search results
	first          string              // the ID of the row to select by default
	calls          []phoneCall         // the call list, whether or not it is shown
	scopes         []page.Row          // the options of the department drop-down

	namesToOpen, numbersToOpen []contactID             // the encrypted contacts to decrypt for surnames, and for telephone numbers
	withRemarks                []contactID             // the listed contacts that have a remark for the viewer
	wantsName                  map[booking.ID]bool     // the bookings in namesToOpen
	mayOpenCache               map[plan.ServiceID]bool // the cache of mayOpen

	canBook, canBlock, hasNames bool
}

// contentKey holds everything that the content depends on. The cached content is valid while its
// key is equal.
type contentKey struct {
	bookings, names, numbers int // revisions
	plan                     plan.Version
	minute                   time.Time
	person                   plan.PersonID
	desk                     plan.DeskID
	lang, text               string
	day                      calendar.Date
	scope                    scope
	search                   searchKey
	card                     cardKey
	noPINs, isCallListShown  bool
	remarksOf                listing
	remarks                  int // a revision
}

// index returns the position of the row with an ID, or -1.
func (c *content) index(row string) int {
	return slices.IndexFunc(c.rows, func(r page.Row) bool { return r.ID == row })
}

// showsResults reports whether search results replace the week.
func (c *content) showsResults() bool { return c.days == nil && !c.key.isCallListShown }

// content returns what the diary shows.
func (m *Model) content(s session.Session) *content {
	if service, showsDay := m.cardService(s); showsDay {
		return m.cardContent(s, service)
	}
	return m.contentFor(s, cardKey{})
}

// contentFor returns the cached content, or computes it if the cache is out of date. Only refresh
// stores the result.
func (m *Model) contentFor(s session.Session, card cardKey) *content {
	key := contentKey{
		card:     card,
		bookings: s.Bookings.Revision,
		names:    m.names.revision,
		numbers:  m.numbers.revision,
		plan:     s.Office.Plan.Version(),
		// A resident due at 10:00 is late only after 10:00 sharp. The -1 makes the key change then, and not a moment before.
		minute:          (s.Now - 1).Time().Truncate(time.Minute),
		person:          s.Viewer.Person,
		desk:            s.Viewer.Desk.ID,
		noPINs:          s.Viewer.NoPINs,
		lang:            s.Lang,
		text:            m.text,
		day:             cmp.Or(m.day, s.Today()),
		scope:           m.scope,
		search:          m.searchKey(s),
		isCallListShown: m.isCallListShown,
		remarksOf:       m.remarksOf,
		remarks:         m.remarks.revision,
	}
	if m.cache != nil && m.cache.key == key {
		return m.cache
	}

	c := &content{
		key:          key,
		query:        parseQuery(s, m.text, key.day),
		calls:        phoneCalls(s, m.scope),
		wantsName:    map[booking.ID]bool{},
		mayOpenCache: map[plan.ServiceID]bool{},
		findings:     m.cache.reusableFindings(key),
		canBook:      whyNoBooking(s).Empty(),
		canBlock:     s.CanSignIn || len(blockableDesks(s)) > 0,
		hasNames:     finder.HasNames(s),
	}
	for _, option := range scopes(s) {
		// The default scope is "", so "=" keeps its row's ID from being empty.
		c.scopes = append(c.scopes, page.Row{ID: "=" + string(option), Text: option.name(s), On: option == m.scope})
	}

	switch {
	case s.AwaitsUpgrade() && !c.query.parsed.IsIdentifier():
		c.empty = phrase.T("diary.awaits_upgrade")
	case c.isCardDay():
		m.fillCardDay(s, c)
	case m.isCallListShown:
		m.listCalls(s, c)
		return c
	case c.query.parsed.IsIdentifier() || m.search.IsStarted():
		m.listFound(s, c)
	default:
		m.fillWeek(s, c)
		m.addSearchResults(s, c)
	}

	if len(c.seats) > 0 {
		c.first = string(m.defaultSelection(s, c.seats).ID)
	}
	return c
}

// defaultSelection returns the appointment to select among seats, which must not be empty. That is
// the first appointment whose holder is still expected. A clerk who has typed a time or a code
// means the very first, even if its holder is late.
func (m *Model) defaultSelection(s session.Session, seats []booking.Seat) booking.Seat {
	if m.text != "" && !m.search.IsStarted() { // she has typed something, but has not searched the contacts for it
		return seats[0]
	}

	for _, seat := range seats {
		// Skip the holders who have come, have cancelled, or are too late to check in.
		if seat.Phase != booking.Arrived && seat.Phase != booking.Cancelled && !s.IsNoShow(seat.Booking) {
			return seat
		}
	}
	return seats[0]
}

// mayOpen reports whether the viewer has the right to read a booking's contact.
func mayOpen(s session.Session, b booking.Booking) bool {
	return s.Forbids(audittrail.RecordContactView{Bookings: []booking.ID{b.ID}}) == nil
}

// mayOpen reports whether the viewer may read a booking's contact, and its key has not been lost.
// The right is checked once for each service.
func (c *content) mayOpen(s session.Session, b booking.Booking) bool {
	if _, known := c.mayOpenCache[b.Service]; !known {
		c.mayOpenCache[b.Service] = mayOpen(s, b)
	}
	return c.mayOpenCache[b.Service] && !b.Lost
}

// surname returns a booking's surname if it has been decrypted. It also lists the contact in c, so that refresh asks for it.
func (m *Model) surname(s session.Session, c *content, b booking.Booking) phrase.Text {
	if !b.Contact.HasName || !c.mayOpen(s, b) || c.hidesSurname(s, b) {
		return phrase.Text{}
	}

	if !c.wantsName[b.ID] {
		c.namesToOpen = append(c.namesToOpen, contactIDOf(b))
		c.wantsName[b.ID] = true
	}
	return phrase.Literal(m.names.opened[contactIDOf(b)].Name)
}

// listDay fills c with the list of the chosen day's appointments and blocks (hours that a desk
// keeps free), ordered by time. seats are the day's appointments in the diary's scope, without the
// cancelled ones. c.seats gets the order in which defaultSelection prefers them, which may differ
// from the order of c.rows.
func (m *Model) listDay(s session.Session, c *content, seats []booking.Seat, blocks []page.Box) {
	q := c.query
	c.heading = phrase.Literal(s.DayName(q.day))
	c.empty = m.whyNoneOnDay(s, q)
	if q.day == s.Today() {
		c.heading = phrase.T("agenda.today", "Date", s.DayName(q.day))
	}

	// Management, unlike a desk, also lists the cancelled appointments.
	for _, b := range s.Bookings.On(q.day) {
		if b.Phase == booking.Cancelled && !s.AtDesk() && m.scope.has(s, b) {
			seats = append(seats, booking.Seat{Booking: b})
		}
	}

	// Keep only the appointments that match a typed service and begin no earlier than a typed time.
	services := s.MatchingServices(q.words)
	c.seats = slices.DeleteFunc(seats, func(seat booking.Seat) bool {
		hasService := func(v plan.Service) bool { return slices.Contains(seat.Services(), v.ID) }
		fits := !q.hasWords() || slices.ContainsFunc(services, hasService)
		return !fits || q.dateError != "" || s.Bookings.Zone.TimeOfDay(seat.At) < q.from
	})
	// In Management, or if a time was typed, the selection goes by time alone.
	if s.AtDesk() && q.from == 0 {
		sortForSelection(s, c.seats)
	}

	// The rows go by time alone, since an appointment may change its desk with every new booking.
	order := map[string]int{} // minutes after midnight, by row ID
	for _, b := range blocks {
		if b.ID != "" && !q.narrowsDay() { // a box without an ID is an absence that cannot be opened here
			c.rows = append(c.rows, page.Row{
				ID:     b.ID,
				Glyph:  "dash",
				Number: session.FormatHour(calendar.TimeOfDay(b.From)),
				Text:   b.Text,
			})
			order[b.ID] = b.From
		}
	}
	for _, seat := range c.seats {
		c.rows = append(c.rows, m.row(s, c, seat))
		order[string(seat.ID)] = int(s.Bookings.Zone.TimeOfDay(seat.At))
	}
	slices.SortStableFunc(c.rows, func(a, b page.Row) int { return order[a.ID] - order[b.ID] })
}

// sortForSelection moves the appointments of the viewer's desk to the front, followed by the
// appointments that have lost their desk. defaultSelection then prefers them in that order.
func sortForSelection(s session.Session, seats []booking.Seat) {
	const (
		own = iota
		withoutDesk
		ofOtherDesk
	)
	rank := func(seat booking.Seat) int {
		switch {
		case seat.Desk == s.Viewer.Desk.ID:
			return own
		case s.IsDisplaced(seat):
			return withoutDesk
		}
		return ofOtherDesk
	}
	slices.SortStableFunc(seats, func(a, b booking.Seat) int { return rank(a) - rank(b) })
}

// row returns an appointment's row. Under a week the row names a colleague's desk, under the table
// of departments its department, and among search results the date.
func (m *Model) row(s session.Session, c *content, seat booking.Seat) page.Row {
	state, mustRing := c.state(s, seat)
	r := page.Row{
		ID:     string(seat.ID),
		Glyph:  state.Glyph,
		Number: s.FormatTime(seat.At),
		Warn:   mustRing,
		Text:   s.Join(m.surname(s, c, seat.Booking), phrase.Literal(s.ServiceNames(seat.Booking))),
	}

	// An appointment that is simply expected shows no state, which leaves its icon free to mark a
	// remark.
	remark := m.collectRemark(s, c, seat.Booking)
	if isExpected(state) {
		state.Text = phrase.Text{}
		if !remark.Empty() {
			r.Glyph = remarkGlyph
		}
	}

	// The details begin with the state and the department or desk. Without a week (c.days is nil)
	// the rows may be of any day, so they begin with the date and the state instead.
	details := []phrase.Text{state.Text}
	if c.departments != nil {
		service, _ := s.Office.Plan.Service(seat.Service)
		details = append(details, scope(service.Department).name(s))
	}
	if c.departments == nil && seat.Desk != s.Viewer.Desk.ID {
		details = append(details, deskName(s, seat.Desk))
	}
	if c.days == nil {
		details = []phrase.Text{phrase.Literal(calendartext.FormatDate(s.Bookings.Zone.Date(seat.At))), state.Text}
	}
	if c.showsCode(s, seat.Booking) {
		r.End = phrase.Literal(phrase.Code(seat.Code))
	}
	for _, n := range s.VisibleNeeds(seat.Booking) {
		details = append(details, phrase.T("desk.need."+string(n)))
	}

	// If a closure or an absence has called the appointment off, add what staff wrote on it.
	switch sentence, isReason := s.WhyWithdrawn(seat.Booking); {
	case sentence == "" || seat.Phase != booking.Booked: // there is nothing to add
	case isReason:
		details = append(details, phrase.T("pause.reason", "Reason", sentence))
	default:
		details = append(details, phrase.Literal(sentence))
	}

	r.Detail = s.Join(s.Join(details...), remark)
	// The first detail, the state or the date, is in another column of the table already.
	r.Cells = c.cells(s, seat.Booking, m.surname(s, c, seat.Booking), state.Text, s.Join(details[1:]...))
	return r
}

// isExpected reports whether a state only says that the holder is expected. The diary shows no text
// for that state.
func isExpected(state session.Badge) bool { return state.Text.Key == "agenda.state.expected" }

// showsCode reports whether the viewer may see a booking's code: she has the right, or has just typed all of it herself.
func (c *content) showsCode(s session.Session, b booking.Booking) bool {
	return s.Sees(b) == booking.InFull || b.Code == c.query.parsed.Code
}

// deskName returns "your desk" or a desk's number, or an empty text if there is no such desk.
func deskName(s session.Session, id plan.DeskID) phrase.Text {
	switch desk, exists := s.Office.Plan.Desk(id); {
	case !exists:
		return phrase.Text{}
	case id == s.Viewer.Desk.ID:
		return phrase.T("agenda.your_desk")
	default:
		return phrase.T("agenda.desk", "Number", strconv.Itoa(desk.Number))
	}
}
