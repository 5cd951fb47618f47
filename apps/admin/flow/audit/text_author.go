package audit

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An entry of the audit trail records one change. This file says who made it, and where. An entry's Person,
// Desk and Machine are IDs, each of which may be empty, and its What is the kind of command.

// authorText returns the author of an entry. Without a person, the trail does not tell whether a computer acted by
// itself or somebody used it without signing in, so the computer is named.
func (m Model) authorText(e queue.Traced) phrase.Text {
	_, isListed := m.plan.Person(plan.PersonID(e.Person))
	switch {
	case e.Person != "" && audittrail.IsOfTicket(e) && !isListed: // a ticket's entries hold the clerk's name, and not an ID
		return phrase.Literal(e.Person)
	case e.Person != "":
		return m.personText(plan.PersonID(e.Person))
	case isByKey(e):
		return phrase.T("trace.by_key")
	case m.isByResident(e):
		return phrase.T("trace.by_resident")
	case isByComputer(e):
		return phrase.T("trace.by_computer", "Name", m.machineName(e.Machine))
	case isGuess(e), audittrail.IsOfTicket(e): // erasing the clerks' names from old tickets erases the computers too
		return phrase.T("trace.unknown")
	}
	return phrase.T("trace.by_program")
}

// isByKey reports whether the recovery key authorised an entry's command.
func isByKey(e queue.Traced) bool { return strings.HasSuffix(e.What, "_with_key") }

// isGuess reports whether an entry is an attempt at a PIN or a code, which anybody could have
// typed.
func isGuess(e queue.Traced) bool {
	return e.What == "sign_in" || e.What == (machines.CountTry{}).Kind()
}

func isByComputer(e queue.Traced) bool {
	isByHuman := e.Person != "" || isGuess(e) || isByKey(e)
	return e.Machine != "" && !isByHuman
}

// locationText returns the desk and machine of an entry.
func (m Model) locationText(e queue.Traced) phrase.Text {
	computer := m.machineName(e.Machine)
	switch {
	case e.Desk != "" && computer != "":
		return phrase.Literal(m.nameOf("desks", e.Desk) + ", " + computer)
	case e.Desk != "":
		return phrase.Literal(m.nameOf("desks", e.Desk))
	}
	return phrase.Literal(computer)
}
