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

// contactSearch is a search for a surname, a mail address or a telephone number. Residents' contacts are encrypted, so a
// member must do it, and the office's history records each one. It therefore starts on Enter, and not with each letter.
type contactSearch struct {
	searchState
	found []booking.ID
	why   phrase.Text // why the search has failed, if it has
}

// searchState is how far a search has come. It is a type of its own so that contentKey can compare it with ==.
type searchState struct {
	serial int    // numbers the search; zero until the clerk starts one for the text that is in the field
	tag    string // identifies the request to the member; empty unless its result is awaited
}

// Text returns what the search field holds.
func (m Model) Text() string { return m.text }

// Search sets the search field. A card without unsaved work closes, so that Enter belongs to the search.
func (m *Model) Search(s session.Session, text string) []Intent {
	m.isShown = true
	m.text = text
	m.selected = ""
	m.ringing = false
	m.search = contactSearch{}
	m.line = page.Line{}
	m.clearSide()
	return m.refresh(s)
}

// hasNames reports whether the office takes surnames with appointments, or still has some from when it did.
func hasNames(s session.Session) bool { return booking.TakesNames(s.Office) || s.Bookings.HoldsNames() }

// contactToFind returns the typed surname, mail address or telephone number, or "" if there is none to search for.
func (m *Model) contactToFind(s session.Session, q query) string {
	isMail := q.mail != ""
	isWords := m.text != "" && !isMail && !hasDigit(m.text)
	isName := isWords && hasNames(s)
	// q.phone is empty unless a telephone number was typed.
	if !isName && !isMail {
		return q.phone
	}
	// An office that has not yet been upgraded to plan.StaffLevel can search only for telephone numbers.
	if s.AtLevel(plan.StaffLevel) && contact.Searchable(m.text) {
		return strings.TrimSpace(m.text)
	}
	return q.phone
}

// searchContacts asks a member to search the contacts, unless there is nothing to find or a search is still running.
func (m *Model) searchContacts(s session.Session) []Intent {
	text := m.contactToFind(s, m.content(s).query)
	if text == "" || m.search.tag != "" {
		return nil
	}
	tag := m.newTag() // also advances m.serial
	m.search = contactSearch{searchState: searchState{serial: m.serial}}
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
	// The result includes the surnames of the found appointments, which saves a second request. take stores only surnames that
	// are marked as asked for, so those of the new list are marked first.
	m.names = boxes{asked: m.content(s).namesToOpen, revision: m.names.revision}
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
		// A clerk who may not see an appointment's code finds it only by typing all of it (see showsCode). Otherwise she could
		// work the code out digit by digit.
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
	case q.code != "": // only part of a code, which does not find the codes hidden from this clerk
		return phrase.T("agenda.type_whole_code")
	case q.mail != "" && !s.AtLevel(plan.StaffLevel):
		return phrase.T("agenda.not_upgraded")
	case m.contactToFind(s, q) == "": // the mail address is unfinished
		return phrase.T("diary.type_whole_mail")
	case m.search.serial == 0: // no search has been started
		return phrase.T("diary.press_enter")
	case m.search.tag != "": // the result is awaited
		return phrase.T("diary.searching")
	case !m.search.why.Empty():
		return m.search.why
	// Without PINs everybody sees all appointments. With them, the text adds that only the clerk's services were searched.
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
	case q.day.Before(s.Today().AddDays(1 - keptDays)): // keptDays ago or earlier, so its appointments may have been erased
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
