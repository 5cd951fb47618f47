package diary

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Package finder does the search itself. This file turns its results into rows of the diary.

// searchKey is what the search results depend on, besides the rest of contentKey.
type searchKey struct {
	contacts finder.Progress
	tickets  *queue.State // a desk gets a new copy with each change
}

func (m *Model) searchKey(s session.Session) searchKey {
	key := searchKey{contacts: m.search.Progress()}
	if m.text != "" && s.AtDesk() {
		key.tickets = s.Office
	}
	return key
}

// SearchText returns what the search field holds.
func (m Model) SearchText() string { return m.text }

// Search sets the search field. A card without unsaved work closes, so that Enter belongs to the search.
func (m *Model) Search(s session.Session, text string) []Intent {
	m.isShown = true
	m.text = text
	m.selected = ""
	m.isCallListShown = false
	m.search = finder.ContactSearch{}
	m.line = page.StatusLine{}
	m.closeSidePanel()
	return m.refresh(s)
}

func (m *Model) find(s session.Session, q query) finder.Results {
	return finder.Find(s, finder.Search{Query: q.parsed, Contacts: m.search, IsRevealed: m.scope.isChosen})
}

// searchContacts starts to search the encrypted contacts for the typed text.
func (m *Model) searchContacts(s session.Session) []Intent {
	if s.CanSignIn {
		return []Intent{session.SignIn{Then: page.Picked{ID: GridID, Row: finder.ContactsRow}}}
	}

	m.selected = ""
	intents := m.search.Start(s, m.content(s).query.parsed, m.newTag())
	m.warnOfFailedSearch()
	return append(intents, m.refresh(s)...)
}

func (m *Model) warnOfFailedSearch() {
	if why := m.search.Failure(); !why.Empty() {
		m.warn(why)
	}
}

// chooseDepartment shows the matches in another department.
func (m *Model) chooseDepartment(s session.Session, id plan.DepartmentID) []Intent {
	m.scope = scope(id)
	m.selected = ""
	return m.refresh(s)
}

// onFound lists what was found. If a telephone number has just one appointment, its card opens at once.
func (m *Model) onFound(s session.Session, a session.Answer) []Intent {
	m.search.OnAnswer(s, a)
	m.warnOfFailedSearch()
	m.selected = ""

	// The result includes the surnames of the found appointments, which saves a second request.
	// store records only surnames that are marked as requested, so the surnames of the new list are
	// marked first.
	m.names = contactCache{requested: m.content(s).namesToOpen, revision: m.names.revision}
	m.names.store(a, s.Now)

	c := m.content(s)
	isOnlyMatch := len(c.seats) == 1 && len(c.rows) == 1
	if c.query.parsed.Phone != "" && isOnlyMatch && !m.HasSidePanel() && !m.explainsErasure {
		return m.Open(s, c.seats[0].ID)
	}
	return nil
}

// listFound lists the results for an identifier or a surname, in place of the week.
func (m *Model) listFound(s session.Session, c *content) {
	sought := c.query.parsed
	c.title = phrase.T("diary.results")
	c.heading = phrase.T("diary.found", "Name", cmp.Or(sought.Phone, sought.Text))
	if sought.Code != "" {
		c.heading = phrase.T("agenda.by_code")
	}

	results := m.find(s, c.query)
	c.empty = results.Note
	m.addRows(s, c, results)
}

// addSearchResults adds to a day's list whatever else the text finds. Finder returns only today's
// tickets and appointments for a service, so another day's list gets only the row that searches
// surnames: "Piątek" is both a name and Friday.
func (m *Model) addSearchResults(s session.Session, c *content) {
	if !c.query.parsed.HasText() {
		return
	}

	results := m.find(s, c.query)
	if c.query.day != s.Today() {
		results = finder.Results{ContactSearchLabel: results.ContactSearchLabel}
	}
	m.addRows(s, c, results)
}

// addRows adds the results that are not listed yet. The row that searches the contacts goes on top,
// where a long list cannot hide it.
func (m *Model) addRows(s session.Session, c *content, results finder.Results) {
	unlisted := slices.DeleteFunc(results.Appointments, func(b *booking.Booking) bool { return c.index(string(b.ID)) >= 0 })
	for _, seat := range seatsOf(s, unlisted) {
		c.seats = append(c.seats, seat)
		c.rows = append(c.rows, m.row(s, c, seat))
	}

	for _, d := range results.OtherDepartments {
		id, name, detail := finder.DepartmentRow(d, s.Lang)
		c.rows = append(c.rows, page.Row{ID: id, Glyph: "building", Text: name, Detail: detail})
	}
	for _, t := range results.Tickets {
		service, _ := s.Office.Plan.Service(t.Service)
		name := phrase.Literal(service.Name.In(s.Lang))
		c.rows = append(c.rows, page.Row{ID: ticketRow + string(t.ID), Glyph: "ticket", Number: t.Number(), Text: name})
	}

	if !results.ContactSearchLabel.Empty() {
		offer := page.Row{ID: finder.ContactsRow, Glyph: "search", Text: results.ContactSearchLabel}
		if len(c.rows) == 0 { // the row hides the reason for an empty list, so it repeats that reason
			offer.Detail = c.empty
		}
		c.rows = slices.Insert(c.rows, 0, offer)
	}

	if len(c.rows) > 0 {
		c.first = c.rows[0].ID
	}
}

// seatsOf is Session.WithPlannedDesk for many appointments. It plans each of their days only once.
func seatsOf(s session.Session, bookings []*booking.Booking) (seats []booking.Seat) {
	days := make(map[calendar.Date][]booking.Seat)
	for _, b := range bookings {
		date := s.Bookings.Zone.Date(b.At)
		if _, isPlanned := days[date]; !isPlanned {
			days[date] = s.Bookings.SeatsAt(&s.Office.Plan, date, s.Now)
		}

		seat := booking.Seat{Booking: *b}
		if i := slices.IndexFunc(days[date], func(planned booking.Seat) bool { return planned.ID == b.ID }); i >= 0 {
			seat = days[date][i]
		}
		seats = append(seats, seat)
	}
	return seats
}

// needsList reports whether the text has found something that the week cannot show.
func (c *content) needsList() bool {
	namesDayOfTable := c.departments != nil && c.query.parsed.HasText()
	return c.query.narrowsDay() || namesDayOfTable || c.index(finder.ContactsRow) >= 0
}

// ticketRow is the prefix of the ID of a ticket's row.
const ticketRow = "ticket/"

// TicketOfRow returns the ticket that a row stands for, if any. Only a desk finds tickets, and it opens them itself.
func TicketOfRow(id string) (queue.TicketID, bool) {
	ticket, isTicket := strings.CutPrefix(id, ticketRow)
	return queue.TicketID(ticket), isTicket
}

// SelectedTicket returns the ticket that Enter is meant for, if any.
func (m Model) SelectedTicket() (queue.TicketID, bool) {
	if m.HasSidePanel() {
		return "", false
	}
	return TicketOfRow(m.selected)
}

// whyNoneOnDay explains an empty list, so that a caller is not told that her appointment does not exist.
func (m *Model) whyNoneOnDay(s session.Session, q query) phrase.Text {
	isListed := func(v plan.Service) bool { return m.scope.has(s, booking.Booking{Service: v.ID}) }
	switch services := s.MatchingServices(q.words); {
	case q.dateError != "":
		return phrase.T(q.dateError)
	case q.day.Before(s.Today().AddDays(1 - keptDays)): // keptDays ago or earlier, so its appointments may have been erased
		return phrase.T("appointments.none_kept")
	case !q.hasWords():
		return phrase.T("agenda.none")
	case slices.ContainsFunc(services, isListed):
		return phrase.T("agenda.none_that_day")
	case len(services) > 0:
		return phrase.T("agenda.not_listed_here")
	case !finder.HasNames(s):
		return phrase.T("agenda.no_names")
	case q.parsed.OffersContacts(s): // that row says what to do
		return phrase.Text{}
	}
	return phrase.T("diary.type_surname")
}
