package overview

import (
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The overview's last column says who works in a department, as in
// "2 of 3 · Anna K. (break until 10:15), Jan Nowak, Ewa Lis".

// maxStaffLength is how many characters fit in the overview's column of clerks on the most common
// screen.
const maxStaffLength = 66

// clerk is a person whom the overview names in a department's row.
type clerk struct {
	name, shortName string
	whyNotCalling   phrase.Text // empty if the clerk is working
}

// staffText says how many of a department's desks are open, who is not calling and until when, and who works.
// A long line first shortens the surnames, and then counts the last clerks in place of naming them.
func (m Model) staffText(status departmentStatus) phrase.Text {
	notCalling, calling := m.clerksOf(status.ID)
	clerks := slices.Concat(notCalling, calling)
	count := outOf(status.openDesks, status.desks)
	line := m.joined(count, m.clerkList(clerks, len(clerks), false /* isShort */))

	// The clerks who are not calling are always named, even if the line is then too long.
	fewestNamed := max(1, len(notCalling))
	for named := len(clerks); named >= fewestNamed && utf8.RuneCountInString(line.Literal) > maxStaffLength; named-- {
		line = m.joined(count, m.clerkList(clerks, named, true /* isShort */))
	}
	return line
}

// clerkList names the first named clerks, and counts the rest. isShort abbreviates their surnames.
func (m Model) clerkList(clerks []clerk, named int, isShort bool) phrase.Text {
	var parts []string
	for _, c := range clerks[:named] {
		part := c.name
		if isShort {
			part = c.shortName
		}
		if !c.whyNotCalling.Empty() {
			part += " (" + m.localize(c.whyNotCalling) + ")"
		}
		parts = append(parts, part)
	}

	names := strings.Join(parts, ", ")
	if more := len(clerks) - named; more > 0 {
		return phrase.T("review.more_names", "Names", names, "Number", itoa(more))
	}
	return phrase.Literal(names)
}

// clerksOf returns the clerks who are at a department's desks or are expected back.
func (m Model) clerksOf(id plan.DepartmentID) (notCalling, calling []clerk) {
	for _, config := range m.office.Queue.Plan.Desks {
		if config.Department != id {
			continue
		}

		d, _ := m.office.Queue.Desk(config.ID)
		c := clerk{name: d.Clerk, shortName: withInitial(d.Clerk), whyNotCalling: m.whyNotCalling(d)}
		if !d.Taken() { // a desk forgets the name of a clerk who signs out
			c.name = m.localize(phrase.T("staffnow.desk", "Number", itoa(config.Number)))
			c.shortName = c.name
		}
		switch {
		case !c.whyNotCalling.Empty():
			notCalling = append(notCalling, c)
		case d.Taken():
			calling = append(calling, c)
		}
	}
	return notCalling, calling
}

// whyNotCalling says what keeps a desk's clerk from calling. It is empty if the clerk is working,
// or if nobody is expected at the desk.
func (m Model) whyNotCalling(d queue.Desk) phrase.Text {
	isExpectedBack := !d.Taken() && d.Out.Until > m.now
	isUnreachable := d.Taken() && (d.Silent != 0 || d.Away) // the window does not answer, or nobody reacts there
	switch {
	case isExpectedBack, isUnreachable:
		return m.deskActivity(d)
	case !d.OnBreak():
		return phrase.Text{}
	}

	key := "staffnow.break."
	if d.Break.What == queue.BackOffice {
		key = "staffnow.back_office."
	}
	switch {
	case d.Break.Until == 0:
		return phrase.T(key+"since", "Time", m.clock(d.Break.Since))
	case d.Break.Until <= m.now:
		return phrase.T(key+"overdue", "Time", m.clock(d.Break.Until))
	}
	return phrase.T(key+"until", "Time", m.clock(d.Break.Until))
}

// withInitial shortens "Anna Kowalska" to "Anna K.".
func withInitial(name string) string {
	words := strings.Fields(name)
	if len(words) < 2 {
		return name
	}
	initial, _ := utf8.DecodeRuneInString(words[len(words)-1])
	return words[0] + " " + string(initial) + "."
}
