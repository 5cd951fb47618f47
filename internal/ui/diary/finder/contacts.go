package finder

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ContactSearch is a search for a surname, a mail address or a telephone number. A member must
// decrypt the contacts for it, and the office's history records what it finds. So only the clerk's
// choice of a row starts it, and never her typing.
//
// The zero value has not been started. Start makes it await an answer, and OnAnswer ends it with
// results or a failure. The host resets it to zero whenever the text changes.
type ContactSearch struct {
	progress Progress
	found    []booking.ID
	names    map[booking.ID]string
	failure  phrase.Text // why the search has failed, if it has
}

// Progress is a comparable summary of a ContactSearch, for use in the key of a cache.
type Progress struct {
	tag       string // identifies the request to the member
	isAwaited bool
}

// Progress returns how far the search has come.
func (c ContactSearch) Progress() Progress { return c.progress }

// IsStarted reports whether the clerk has asked for the search.
func (c ContactSearch) IsStarted() bool { return c.progress.tag != "" }

// AwaitedTag returns the tag of the answer that OnAnswer awaits, or "".
func (c ContactSearch) AwaitedTag() string {
	if !c.progress.isAwaited {
		return ""
	}
	return c.progress.tag
}

// Failure returns why the search has failed, or an empty text. It may be too long for a row.
func (c ContactSearch) Failure() phrase.Text { return c.failure }

// Surname returns the surname of a found appointment, or "".
func (c ContactSearch) Surname(id booking.ID) string { return c.names[id] }

// Start asks a member to search. tag must not have been used before. Start does nothing unless
// [Find] offers the search.
func (c *ContactSearch) Start(s session.Session, q Query, tag string) []session.Intent {
	if c.rowLabel(s, q).Empty() {
		return nil
	}

	*c = ContactSearch{progress: Progress{tag: tag}}
	switch r := s.Forbids(audittrail.RecordContactView{}); {
	case r != nil:
		c.failure = refusal.Text(r)
	case s.MustSignInFor(booking.Booking{}): // a view of no booking in particular is never forbidden
		c.failure = refusal.Text(&queue.Refusal{Code: office.NotSignedIn})
	case !s.IsConnected:
		c.failure = phrase.T("diary.not_searched")
	default:
		c.progress.isAwaited = true
		return []session.Intent{session.Find{Tag: tag, Text: q.contact(s)}}
	}
	return nil
}

// OnAnswer stores the member's answer.
func (c *ContactSearch) OnAnswer(s session.Session, a session.Answer) {
	c.progress.isAwaited = false
	c.found = a.Found
	c.names = a.Names
	c.failure = s.SwitchOnAdviceOr(a.OfflineKeyHolders, a.Failure)
}

// rowLabel returns the label of the row that starts the search, or an empty text if there is no
// such row. The row reappears if the search has failed.
func (c ContactSearch) rowLabel(s session.Session, q Query) phrase.Text {
	isRunningOrDone := c.IsStarted() && c.failure.Empty()
	text := q.contact(s)
	switch {
	case isRunningOrDone || text == "":
		return phrase.Text{}
	case q.Phone != "":
		return phrase.T("finder.search_phones", "Name", text)
	case q.Mail != "":
		return phrase.T("finder.search_mail", "Name", text)
	}
	return phrase.T("finder.search_surnames", "Name", text)
}

// whyEmpty returns the note to show if the search lists nobody.
func (c ContactSearch) whyEmpty(s session.Session, q Query) phrase.Text {
	switch {
	case !c.IsStarted(), !c.failure.Empty(): // the row that starts the search is shown instead
		return phrase.Text{}
	case c.progress.isAwaited:
		return phrase.T("diary.searching")
	}

	searched, isEverywhere := searchedDepartments(s)
	front, hasFront := s.Office.Plan.FrontDepartment()
	switch {
	case !isEverywhere && hasFront && !s.Office.Plan.MayBook(s.Viewer.Person, front.ID) && frontOfficeFindsAll(&s.Office.Plan):
		return phrase.T("finder.none_found_ask", "Departments", strings.Join(searched, ", "), "Front", front.Brief().In(s.Lang))
	case !isEverywhere:
		return phrase.T("finder.none_found_in", "Departments", strings.Join(searched, ", "))
	case q.Phone != "":
		return phrase.T("agenda.no_such_phone")
	}
	return phrase.T("diary.none_found")
}

// frontOfficeFindsAll reports whether some clerk of the front office can find every appointment.
func frontOfficeFindsAll(p *plan.Plan) bool {
	return slices.ContainsFunc(p.People, func(person plan.Person) bool {
		isClosedToHer := func(d plan.Department) bool { return !p.MayBook(person.ID, d.ID) }
		return slices.ContainsFunc(person.Grants, p.IsAtFrontOffice) && !slices.ContainsFunc(p.Departments, isClosedToHer)
	})
}

// SearchedOnly returns a sentence that names the departments whose contacts are searched for the
// viewer. It is empty if those are all the departments.
func SearchedOnly(s session.Session) phrase.Text {
	searched, isEverywhere := searchedDepartments(s)
	if isEverywhere {
		return phrase.Text{}
	}
	return phrase.T("finder.searched_only", "Departments", strings.Join(searched, ", "))
}

// searchedDepartments returns the names of the departments whose contacts a member searches for the
// viewer, and whether those are all the departments.
func searchedDepartments(s session.Session) (names []string, isEverywhere bool) {
	if s.Viewer.NoPINs {
		return nil, true
	}

	p := &s.Office.Plan
	isEverywhere = true
	for _, d := range p.Departments {
		if p.MayBook(s.Viewer.Person, d.ID) {
			names = append(names, d.Brief().In(s.Lang))
		} else {
			isEverywhere = false
		}
	}
	return names, isEverywhere
}
