// Package finder is the staff's search for a person. The desk's Search and Serve now pages and the
// diary all use it. They differ only in how they draw the results, and in what Enter does.
//
// [ParseQuery] classifies a typed text, and [Find] returns the tickets, services and appointments
// that match it. Surnames, telephone numbers and mail addresses are encrypted, so Find only offers
// to search them. If the clerk takes the offer, the host starts a [ContactSearch], and passes it to
// Find again. The package does no I/O.
package finder

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Search is what a clerk has asked for so far.
type Search struct {
	Query      Query
	Contacts   ContactSearch
	IsRevealed func(plan.DepartmentID) bool // whether she has chosen to see another department's appointments
}

// Results is what a search has found. It points into the session's state, and is valid only as long
// as that state.
type Results struct {
	Tickets          []Ticket           // the best match first
	Services         []plan.Service     // likewise
	Appointments     []*booking.Booking // the due ones first, and otherwise by time
	OtherDepartments []plan.Department  // have matching appointments, which stay hidden until the clerk chooses the department

	ContactSearchLabel phrase.Text // the label of the row that searches the contacts; empty if there is no such row
	Note               phrase.Text // why nobody is found, if that needs saying
}

// Find returns the results of a search. Without a text, it returns the appointments that are due at
// the viewer's desk.
func Find(s session.Session, search Search) Results {
	q := search.Query
	if !q.HasText() {
		return Results{Appointments: dueHere(s)}
	}

	results := Results{Tickets: Tickets(s, q.Text), ContactSearchLabel: search.Contacts.rowLabel(s, q)}
	if q.Phone == "" && q.Mail == "" {
		results.Services = MatchingServices(s.Office, s.Viewer.Desk.Department, s.Lang, q.Text)
	}
	results.addAppointments(s, search)

	hasFoundTicket := q.IsTicket && len(results.Tickets) > 0
	if len(results.Appointments) == 0 && len(results.OtherDepartments) == 0 && !hasFoundTicket {
		results.Note = whyNobody(s, search)
	}
	return results
}

// whyNobody returns the note for a search without results, which may be empty.
func whyNobody(s session.Session, search Search) phrase.Text {
	switch q := search.Query; {
	case q.IsTicket:
		return phrase.T("finder.no_such_ticket")
	case len(q.Code) >= booking.CodeDigits:
		return phrase.T("agenda.no_such_code")
	case q.Code != "": // only part of a code, which does not find the codes hidden from this clerk
		return phrase.T("agenda.type_whole_code")
	case (q.Phone != "" || q.Mail != "") && s.AwaitsUpgrade():
		return phrase.T("diary.awaits_upgrade")
	case q.Mail != "" && q.contact(s) == "":
		return phrase.T("diary.type_whole_mail")
	}
	return search.Contacts.whyEmpty(s, search.Query)
}

// The IDs of the rows that are neither a ticket, a service nor an appointment.
const (
	ContactsRow      = "finder/contacts"
	NoteRow          = "finder/note"
	departmentPrefix = "finder/department/"
)

// DepartmentRow returns the ID and the texts of the row for a department in
// [Results].OtherDepartments.
func DepartmentRow(d plan.Department, lang string) (id string, name, detail phrase.Text) {
	return departmentPrefix + string(d.ID), phrase.Literal(d.Name.In(lang)), phrase.T("finder.elsewhere")
}

// DepartmentOfRow returns the department of a row made by DepartmentRow, or false for any other
// row.
func DepartmentOfRow(id string) (plan.DepartmentID, bool) {
	department, isDepartment := strings.CutPrefix(id, departmentPrefix)
	return plan.DepartmentID(department), isDepartment
}

// ownDesk answers which services the viewer's desk serves at present.
type ownDesk struct {
	office *queue.State
	desk   plan.Desk // with the services for which it stands in
	now    queue.Moment
	served map[plan.ServiceID]bool // the cache of serves
}

func deskOf(s session.Session) ownDesk {
	desk, _ := s.Office.DeskNow(s.Viewer.Desk.ID)
	return ownDesk{office: s.Office, desk: desk, now: s.Now, served: map[plan.ServiceID]bool{}}
}

// serves reports whether the desk serves a service by the plan, or helps with it.
func (d ownDesk) serves(id plan.ServiceID) bool {
	isServed, isKnown := d.served[id]
	if !isKnown {
		isServed = d.desk.Offers(id) || d.office.CanPickManually(d.desk.ID, id, d.now)
		d.served[id] = isServed
	}
	return isServed
}
