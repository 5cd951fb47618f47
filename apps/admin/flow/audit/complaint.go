package audit

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// A resident says "I was skipped", and the manager looks the ticket up by its day and number. A member (one
// of the office's always-on computers) answers with the ticket's account: what happened to it. This file
// asks that question, and records the viewing in the audit trail. complaint_page.go draws the answer.

// Explain asks a member for the account of a ticket: what happened to it, and which tickets were
// called before it.
type Explain struct {
	Tag   string
	Query account.Query
}

// Explained holds the answer to Explain, or the reason why there is none.
type Explained struct {
	Tag    string
	Answer account.Answer
	Reason phrase.Text
}

// complaint is the state of the tab that answers "I was skipped". It shows a ticket's account,
// which can be printed for the resident. Its field for the day is also the first day of the other
// tab's search.
//
// explain sets awaitedTag, and onExplained clears it and records the viewing in the trail. Only
// once the office has accepted that record does show set answer.
type complaint struct {
	isShown    bool
	ticket     string // as typed
	query      account.Query
	awaitedTag string       // the tag of the question, until it is answered
	issuedBy   queue.Moment // if set, the wanted ticket is the last with its number that was issued by then

	answer *account.Answer   // set only once viewing it is recorded
	filter audittrail.Filter // as it was recorded
	lang   string            // of the printed account
}

// complaintPhase says what the tab has to show.
type complaintPhase int

const (
	nothingAsked    complaintPhase = iota
	answerAwaited                  // a member has been asked
	dayUnreadable                  // the member could not read that day's records
	dayListed                      // no number was typed, so the answer lists the day's tickets
	ticketUnknown                  // the day has no such ticket
	ticketMayBeLost                // likewise, but some of the day's records were lost
	ticketFound
)

func (c *complaint) phase() complaintPhase {
	if c.awaitedTag != "" {
		return answerAwaited
	}
	if c.answer == nil {
		return nothingAsked
	}
	if c.answer.Missing {
		return dayUnreadable
	}
	if c.answer.List != nil {
		return dayListed
	}
	if c.answer.Account != nil {
		return ticketFound
	}
	if len(c.answer.Gaps) > 0 {
		return ticketMayBeLost
	}
	return ticketUnknown
}

// forget drops the question and its answer, but keeps the tab and the typed number.
func (c *complaint) forget() { *c = complaint{isShown: c.isShown, ticket: c.ticket} }

func (c *complaint) show(a access) {
	c.answer = &a.explained.Answer
	c.filter = a.filter
	if c.answer.Account != nil {
		c.lang = c.answer.Account.Lang
	}
}

// Hits returns what the window's search finds here.
func Hits(lang string) []section.Hit {
	return []section.Hit{{Open: section.OpenComplaint(""), Name: phrase.T("skipped.tab"), Keywords: i18n.Localize(lang, phrase.T("skipped.also"))}}
}

// TicketHit returns the search hit for a typed ticket number, and whether the number belongs to one
// of the office's series.
func (m Model) TicketHit(typed string) (section.Hit, bool) {
	number := ticketNumber(typed)
	return section.Hit{Open: section.OpenComplaint(number), Name: phrase.T("skipped.title", "Number", number)}, m.isOfASeries(number)
}

// IsTicketHit reports whether an item comes from a TicketHit.
func IsTicketHit(item string) bool {
	return strings.HasPrefix(item, section.ComplaintItem) && item != section.ComplaintItem
}

// explainHolder opens the tab for the ticket that had a number at a moment. A short series repeats
// its numbers, and onExplained picks the right ticket once it knows them all.
func (m *Model) explainHolder(number string, at queue.Moment, w section.Env) {
	m.complaint.isShown = true
	m.complaint.ticket = number
	m.explain(0, w)
	m.complaint.issuedBy = at
}

// typedQuery returns the query that the form describes. Without a ticket number, it asks for
// the day's list. nth chooses among the day's tickets with that number, from 0.
func (m Model) typedQuery(nth int) (_ account.Query, hasValidDate bool) {
	date, hasValidDate := calendartext.ParsePastDate(m.typedDays()[0], m.today())
	if !strings.ContainsAny(m.complaint.ticket, "0123456789") {
		return account.Query{Date: date.String()}, hasValidDate
	}
	return account.Query{Date: date.String(), Number: ticketNumber(m.complaint.ticket), Nth: nth}, hasValidDate
}

func (m *Model) explainIfChanged(w section.Env) {
	if q, _ := m.typedQuery(m.complaint.query.Nth); q != m.complaint.query {
		m.explain(0, w)
	}
}

// explain asks a member about the typed ticket. nth chooses among the day's tickets with that number, from 0.
func (m *Model) explain(nth int, w section.Env) {
	if m.isExporting() {
		m.nav.Warn(phrase.T("sending.busy"))
		return
	}
	m.cancelSearch()

	state := &m.complaint
	state.forget()

	query, hasValidDate := m.typedQuery(nth)
	m.invalidField = ""
	if !hasValidDate {
		m.invalidField = fromID
	} else if w.Forbids(audittrail.RecordAuditView{}) == nil {
		m.searchCount++
		state.query = query
		state.awaitedTag = strconv.Itoa(m.searchCount)
		m.intents = append(m.intents, Explain{Tag: state.awaitedTag, Query: query})
	}
}

// onExplained records that a ticket is viewed. Its account is shown only after that.
func (m *Model) onExplained(e Explained, w section.Env) {
	state := &m.complaint
	if state.awaitedTag == "" || e.Tag != state.awaitedTag {
		return
	}

	state.awaitedTag = ""
	if !e.Reason.Empty() {
		m.nav.Warn(e.Reason)
		return
	}

	for nth, issued := range slices.Backward(e.Answer.Issued) {
		if nth > 0 && issued <= state.issuedBy {
			m.explain(nth, w) // this clears issuedBy
			return
		}
	}

	date, _ := calendar.ParseDate(state.query.Date)
	filter := audittrail.Filter{
		Ticket: state.query.Number,
		From:   queue.At(startOf(date, m.zone)),
		To:     queue.At(startOf(date.AddDays(1), m.zone)),
	}
	count := len(e.Answer.Issued)
	if list := e.Answer.List; list != nil {
		filter.Kind = audittrail.OfTickets
		count = len(list.Tickets)
	}
	viewed := results{filter: filter, found: SearchResult{Total: count}}
	m.record(access{results: viewed, explained: &e})
}
