package audittrail

import (
	"cmp"
	"slices"
	"strings"

	"okienko/office/history"
	"okienko/office/queue"
)

// Filter holds the criteria by which a manager searches the audit trail; see [Search]. An entry
// must meet all the criteria that are set, so the zero Filter matches every entry.
type Filter struct {
	// Person and Name identify one person, and an entry may match either. Both are needed because
	// a ticket's history records a clerk by name, and the other entries by ID.
	Person string `json:"person,omitempty"` // a plan.PersonID
	Name   string `json:"name,omitempty"`

	Machine string       `json:"machine,omitempty"` // a machine's ID
	Desk    string       `json:"desk,omitempty"`    // a plan.DeskID
	Ticket  string       `json:"ticket,omitempty"`  // a ticket's number, such as "A012"
	Kind    Kind         `json:"kind,omitempty"`    // the entry's category
	What    string       `json:"what,omitempty"`    // the Kind() of a command or event
	From    queue.Moment `json:"from,omitempty"`    // inclusive
	To      queue.Moment `json:"to,omitempty"`      // exclusive

	// NoTickets leaves out the entries about tickets, which would bury the rest.
	NoTickets bool `json:"no_tickets,omitempty" level:"14"`

	// OnlyChanges keeps only the entries for which [IsChange] is true.
	OnlyChanges bool `json:"only_changes,omitempty" level:"15"`
}

// NoTickets is the kind that [Filter.String] prints for a filter with NoTickets set.
const NoTickets = "no_tickets"

// ticketPathPrefix, followed by a ticket's number, is the About field of an entry about a ticket.
const ticketPathPrefix = "ticket/"

// IsOfTicket reports whether an entry is about a ticket.
func IsOfTicket(e queue.Traced) bool { return strings.HasPrefix(e.About, ticketPathPrefix) }

// Cursor marks where the next page of a search's results begins. Pages run from the newest entries
// to the oldest.
type Cursor struct {
	// To is the exclusive upper bound on the times of the remaining entries.
	To queue.Moment `json:"to"`

	// Skip counts the newest entries before To that were already returned. It is needed because a
	// page can end among entries with the same time.
	Skip int `json:"skip,omitempty"`
}

// Query is a request for one page of a search's results.
type Query struct {
	Filter
	Skip int `json:"skip,omitempty"` // as in Cursor; zero for the first page
}

// Older returns the request for the page of f's results that begins at c.
func (f Filter) Older(c Cursor) Query {
	f.To = c.To
	return Query{Filter: f, Skip: c.Skip}
}

// maxFieldLength is the maximum length of a filter field, in bytes.
const maxFieldLength = 100

// tooLong reports whether any text field of f is longer than [maxFieldLength].
func (f Filter) tooLong() bool {
	fields := []string{f.Person, f.Name, f.Machine, f.Desk, f.Ticket, string(f.Kind), f.What}
	return slices.ContainsFunc(fields, func(field string) bool { return len(field) > maxFieldLength })
}

// String lists the criteria that are set, as in "desk=d1 ticket=A012". A search is itself recorded
// in the audit trail, with this text.
func (f Filter) String() string {
	var parts []string
	add := func(name, value string) {
		if value != "" {
			parts = append(parts, name+"="+value)
		}
	}

	add("person", f.Person)
	add("name", f.Name)
	add("machine", f.Machine)
	add("desk", f.Desk)
	add("ticket", f.Ticket)
	add("kind", string(f.Kind))
	if f.OnlyChanges { // this implies NoTickets
		add("kind", OnlyChanges)
	} else if f.NoTickets {
		add("kind", NoTickets)
	}
	add("what", f.What)
	if f.From > 0 {
		add("from", formatMoment(f.From))
	}
	if f.To > 0 {
		add("to", formatMoment(f.To))
	}

	return strings.Join(parts, " ")
}

// NeedsTickets reports whether an entry from the history of a ticket can match f. If not, a search
// needs only the days' own entries.
func (f Filter) NeedsTickets() bool {
	return !f.NoTickets && !f.OnlyChanges && (f.Kind == "" || f.Kind == OfTickets)
}

// TicketMentions returns some texts of which a ticket's history must have one to match f, or nil if
// f asks for no person, desk or machine. See [history.DecodeMentions].
func (f Filter) TicketMentions() []string {
	switch {
	case f.Person+f.Name != "":
		return slices.DeleteFunc([]string{f.Person, f.Name}, func(text string) bool { return text == "" })
	case f.Desk != "":
		return []string{f.Desk}
	case f.Machine != "":
		return []string{f.Machine}
	}
	return nil
}

// Search returns the entries of the given days that match f, newest first. It searches both the
// days' audit entries and the histories of their tickets; see [OfTicket]. Among entries with the
// same time, the one stored last comes first.
func Search(f Filter, days ...history.Day) []queue.Traced {
	var found []queue.Traced
	addMatches := func(entries []queue.Traced) {
		for _, e := range entries {
			if f.matches(e) {
				found = append(found, e)
			}
		}
	}

	for _, day := range days {
		addMatches(day.Traced)
		if !f.NeedsTickets() {
			continue
		}
		for _, ticket := range day.Tickets {
			addMatches(OfTicket(ticket))
		}
	}

	// The sort is stable, so reversing first puts entries with the same time in reverse order too.
	slices.Reverse(found)
	slices.SortStableFunc(found, Newer)
	return found
}

// Newer is a comparison function that sorts entries by time, newest first.
func Newer(a, b queue.Traced) int { return cmp.Compare(b.At, a.At) }

// silentStartKinds maps the Reason of a silent call (see [IsSilentCall]) to the What of the single
// audit entry that stands for both that call and the start of the visit.
var silentStartKinds = map[string]string{
	queue.CameToDesk:        "served_at_desk",
	queue.CameWithoutTicket: "served_without_ticket",
}

// IsSilentCall reports whether a move, a step in a ticket's history, is a call that no display
// announced. [queue.ServeNow] records such a call, directly followed by the start of the visit,
// when a clerk serves somebody who is already at the desk.
func IsSilentCall(m queue.Move) bool {
	return m.What == queue.TicketCalled{}.Kind() && silentStartKinds[m.Reason] != ""
}

// OfTicket returns a ticket's history as audit entries, oldest first. The From and To of each entry
// are the ticket's phases before and after the move. A silent call gets no entry of its own.
func OfTicket(t history.Ticket) []queue.Traced {
	path := ticketPathPrefix + t.Number()

	var entries []queue.Traced
	var previousPhase queue.Phase
	for i, move := range t.Moves {
		// Skip the moves by which the ticket only passes through being called: a silent call, and
		// the undoing of the start that followed one. Undoes counts from 1, so Undoes-2 is the
		// index of the move before the undone one.
		undoesSilentStart := move.Undoes > 1 && move.Undoes <= i && IsSilentCall(t.Moves[move.Undoes-2])
		if IsSilentCall(move) || undoesSilentStart {
			continue
		}

		what := move.What
		if i > 0 && IsSilentCall(t.Moves[i-1]) {
			what = silentStartKinds[t.Moves[i-1].Reason]
		}

		entries = append(entries, queue.Traced{
			At:      move.When(),
			Machine: move.Machine,
			Person:  move.Clerk,
			Desk:    string(move.Desk),
			What:    what,
			About:   path,
			From:    string(previousPhase),
			To:      string(move.Phase),
		})
		previousPhase = move.Phase
	}
	return entries
}

// matchesPerson reports whether an entry was made by the filter's person, or is about that person.
func (f Filter) matchesPerson(e queue.Traced) bool {
	isByPerson := e.Person != "" && (e.Person == f.Person || e.Person == f.Name)
	isAboutPerson := f.Person != "" && isAbout(e, "person/"+f.Person)
	return isByPerson || isAboutPerson
}

// isAbout reports whether an entry's About is path or lies below it. For example, "desk/d1" covers
// "desk/d1/break" but not "desk/d10".
func isAbout(e queue.Traced, path string) bool { return strings.HasPrefix(e.About+"/", path+"/") }

// matches reports whether an entry meets all the criteria of f. A person, machine or desk matches
// both the entries that came from it and the entries that are about it.
func (f Filter) matches(e queue.Traced) bool {
	hasPerson := f.Person+f.Name != "" // by ID, by name or by both
	switch {
	case hasPerson && !f.matchesPerson(e):
		return false
	case f.Machine != "" && e.Machine != f.Machine && !isAbout(e, "machine/"+f.Machine):
		return false
	case f.Desk != "" && e.Desk != f.Desk && !isAbout(e, "desk/"+f.Desk):
		return false
	case f.Kind != "" && KindOf(e) != f.Kind:
		return false
	case f.NoTickets && IsOfTicket(e):
		return false
	case f.OnlyChanges && !IsChange(e):
		return false
	case f.Ticket != "" && e.About != ticketPathPrefix+f.Ticket:
		return false
	case f.What != "" && e.What != f.What:
		return false
	case f.From > 0 && e.At < f.From:
		return false
	case f.To > 0 && e.At >= f.To:
		return false
	}
	return true
}
