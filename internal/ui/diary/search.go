package diary

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/trace"
)

// boxSearch is a search in the boxes, which are the residents' encrypted contacts.
// A member does it and the history records it, so it waits for Enter.
type boxSearch struct {
	searchState
	found []booking.ID
	why   phrase.Text // it has failed
}

// searchState is the part of a search that can be compared, for contentKey.
type searchState struct {
	no  int    // the search's serial number; zero unless the present text was searched for
	tag string // while its answer is awaited
}

// Text returns what the search field holds.
func (m Model) Text() string { return m.text }

// Search sets the search field. A card without unsaved work closes, so that Enter belongs to the search.
func (m *Model) Search(s session.Session, text string) []Intent {
	m.isShown = true
	m.text = text
	m.selected = ""
	m.ringing = false
	m.search = boxSearch{}
	m.line = page.Line{}
	m.clearSide()
	return m.refresh(s)
}

func hasNames(s session.Session) bool { return booking.TakesNames(s.Office) || s.Bookings.HoldsNames() }

// boxText returns what the boxes could be searched for, or "".
func (m *Model) boxText(s session.Session, q query) string {
	// A telephone number can always be searched for, and a surname or an address only from plan.StaffLevel on.
	// q.phone is empty unless a number was typed.
	isMail := q.mail != ""
	isWords := m.text != "" && !isMail && !hasDigit(m.text)
	isName := isWords && hasNames(s)
	if !isName && !isMail {
		return q.phone
	}
	if s.AtLevel(plan.StaffLevel) && contact.Searchable(m.text) {
		return strings.TrimSpace(m.text)
	}
	return q.phone
}

func (m *Model) searchBoxes(s session.Session) []Intent {
	text := m.boxText(s, m.content(s).query)
	if text == "" || m.search.tag != "" {
		return nil
	}
	tag := m.newTag() // also advances m.serial
	m.search = boxSearch{searchState: searchState{no: m.serial}}
	switch r := s.Forbids(trace.RecordContactView{}); {
	case r != nil:
		m.search.why = refusal.Text(r)
	case !s.Current:
		m.search.why = phrase.T("diary.not_searched")
	default:
		m.search.tag = tag
		return []Intent{session.Find{Tag: tag, Text: text, OnlyPhone: !s.AtLevel(plan.StaffLevel)}}
	}
	return nil
}

// onFound lists what was found. If a telephone number has just one appointment, its card opens at once.
func (m *Model) onFound(s session.Session, a session.Answer) []Intent {
	m.search.tag = ""
	m.search.found = a.Found
	m.search.why = s.SwitchOnOr(a.Off, a.Why)
	m.selected = ""
	// The answer brings the surnames along, so it is taken as if they had been asked for.
	m.names = boxes{asked: m.content(s).named, revision: m.names.revision}
	m.names.take(a, s.Now)
	if c := m.content(s); c.query.phone != "" && len(c.seats) == 1 && !m.HasSide() {
		return m.Open(s, c.seats[0].ID)
	}
	return nil
}

// listFound lists the appointments of all days that have the code, or that the member has found.
func (m *Model) listFound(s session.Session, c *content) {
	q := c.query
	for _, b := range s.Bookings.Bookings {
		// A hidden code must be typed whole, or it could be found digit by digit.
		hasCode := q.code != "" && strings.HasPrefix(b.Code, q.code) && c.showsCode(s, b)
		isFound := slices.Contains(m.search.found, b.ID) && s.Sees(b) >= booking.InOutline
		if hasCode || isFound {
			c.seats = append(c.seats, s.SeatOf(b))
		}
	}
	c.heading = phrase.T("diary.found", "Name", cmp.Or(q.phone, strings.TrimSpace(m.text)))
	c.empty = m.whyNoneFound(s, q)
	if q.code != "" {
		c.heading = phrase.T("agenda.by_code")
	}
	for _, seat := range c.seats {
		c.rows = append(c.rows, m.row(s, c, seat))
	}
}

func (m *Model) whyNoneFound(s session.Session, q query) phrase.Text {
	switch {
	case len(q.code) >= booking.CodeDigits:
		return phrase.T("agenda.no_such_code")
	case q.code != "": // it may be one that the viewer does not see
		return phrase.T("agenda.type_whole_code")
	case q.mail != "" && !s.AtLevel(plan.StaffLevel):
		return phrase.T("agenda.not_upgraded")
	case m.boxText(s, q) == "":
		return phrase.T("diary.type_whole_mail")
	case m.search.no == 0:
		return phrase.T("diary.press_enter")
	case m.search.tag != "":
		return phrase.T("diary.searching")
	case !m.search.why.Empty():
		return m.search.why
	case q.phone != "" && s.Viewer.NoPINs:
		return phrase.T("agenda.no_such_phone")
	case q.phone != "":
		return phrase.T("agenda.no_such_phone_of_yours")
	case s.Viewer.NoPINs:
		return phrase.T("diary.none_found")
	}
	return phrase.T("diary.none_found_of_yours")
}

// whyNoneOnDay explains an empty list, so that a caller is not told that her appointment does not exist.
func (m *Model) whyNoneOnDay(s session.Session, q query) phrase.Text {
	isListed := func(v plan.Service) bool { return m.scope.has(s, booking.Booking{Service: v.ID}) }
	switch services := s.MatchingServices(q.words); {
	case q.day.Before(s.Today().AddDays(1 - keptDays)):
		return phrase.T("appointments.none_kept")
	case !q.hasWords():
		return phrase.T("agenda.none")
	case slices.ContainsFunc(services, isListed):
		return phrase.T("agenda.none_that_day")
	case len(services) > 0:
		return phrase.T("agenda.not_listed_here")
	case hasNames(s):
		return phrase.T("diary.type_surname")
	}
	return phrase.T("agenda.no_names")
}
