package audit

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file describes an entry's author, location and subject. text_values.go describes its values.
//
// An entry of the audit trail records one change. Its What is the kind of command, its About is a
// path that names what changed, and its From and To are the old and the new value as text. Paths
// contain IDs, which nameOf(list, id) turns into the name of an item in that list of the plan.

// kindText names a category. What the default one shows depends on whether a desk is chosen.
func (m Model) kindText(k audittrail.Kind) phrase.Text {
	if k == "" && m.desk != "" {
		k = audittrail.NoTickets
	}
	return phrase.T("trace.kind." + cmp.Or(string(k), audittrail.OnlyChanges))
}

// localize translates t into the user's language, for embedding in another text.
func (m Model) localize(t phrase.Text) string { return i18n.Localize(m.lang, t) }

func capitalised(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

// PriorityReason explains why a ticket of a class was called before an earlier ticket. rail is the
// reason that was recorded with the call: see order.Rail.
func PriorityReason(rail, class string) phrase.Text {
	if rail == "score" || rail == "class" || rail == "priority" {
		return phrase.T("rail.by_class." + class)
	}
	return phrase.T("rail.why." + rail)
}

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

// subject is what an entry changed: a thing, and perhaps only one of its fields.
type subject struct{ thing, field string }

func (s subject) String() string {
	if s.field == "" {
		return s.thing
	}
	return s.thing + ", " + s.field
}

// subjectText returns the name of what an entry changed.
func (m Model) subjectText(e queue.Traced) phrase.Text {
	return phrase.Literal(m.subjectOf(e).String())
}

// subjectOf turns an entry's path into readable text. Most paths have the form "kind/ID/field",
// such as "desk/desk-3/break".
func (m Model) subjectOf(e queue.Traced) subject {
	kind, rest, _ := strings.Cut(e.About, "/")
	id, field, _ := strings.Cut(rest, "/")
	localize := func(key string, pairs ...string) string { return m.localize(phrase.T(key, pairs...)) }

	switch {
	case kind == "plan":
		return m.planSubject(rest)
	case isOfCalendar(e):
		return m.calendarSubject(e)
	case isOfSurnames(e):
		return m.surnamesSubject(e)
	case valueNamesComputer(e):
		return subject{localize("trace.about." + kind), e.To}
	case rest == "":
		return subject{thing: localize("trace.about." + kind)}
	}

	switch kind {
	case "person":
		return subject{thing: m.nameOf("people", id)}
	case "desk":
		return subject{m.nameOf("desks", id), m.localize(firstKnown("", "trace.desk."+field))}
	case "service", "hall":
		return subject{thing: m.nameOf(kind+"s", id)}
	case "department": // the path is "department/HELPER/helps/HELPED"
		return subject{m.nameOf("departments", id), localize("trace.helps", "Name", m.nameOf("departments", strings.TrimPrefix(field, "helps/")))}
	case "ticket":
		return subject{thing: localize("trace.about.ticket", "Number", id)}
	case "item", "source", "alert":
		return subject{thing: cmp.Or(titleOf(e), localize("trace.about."+kind))}
	case "machine", "screen":
		return subject{m.machineName(id), m.localize(fieldText(field))}
	case "unit":
		return subject{m.nameOf("units", id), localize("trace.field.on_web")}
	case "invitation": // it is identified by the name that the computer will get
		return subject{thing: rest}
	case "day":
		if id == "hours" {
			return subject{localize("trace.about.day"), cmp.Or(m.nameOf("services", field), localize("trace.field.day_hours"))}
		}
		return subject{thing: localize("trace.about." + id)}
	case "history":
		return subject{thing: m.localTimes(id)}
	case "printer", "speech":
		return subject{thing: cmp.Or(m.kiosks[id], m.kioskName(id))}
	case "secret":
		return subject{thing: localize("trace.secret." + id)}
	case "booking", "contact":
		return subject{thing: localize("trace.about.appointment")}
	case "mail":
		return subject{thing: localize("trace.mail." + id)}
	case "export":
		return subject{thing: m.exportName(id, field)}
	case "trace":
		return subject{thing: localize("trace.about.file")}
	case "office":
		return subject{thing: m.localize(firstKnown(id, "trace.office."+id))}
	}
	return subject{thing: m.localize(firstKnown(e.About, "trace.about."+kind))}
}

// valueNamesComputer reports whether an entry's value is not a new state, but the name of the
// computer that it concerns.
func valueNamesComputer(e queue.Traced) bool {
	return strings.HasPrefix(e.About, "notice_") || strings.HasPrefix(e.About, "web_") || strings.HasPrefix(e.About, "backups_")
}

// titleOf returns the title of a content item, a source or an alert, or "" if there is none. In the
// entry's value, the title follows some generated words.
func titleOf(e queue.Traced) string {
	generated := 2 // such as an item's state and revision
	if strings.HasPrefix(e.About, "source/") {
		generated = 1 // a fingerprint
	}
	if words := strings.SplitN(cmp.Or(e.To, e.From), " ", generated+1); len(words) > generated {
		return words[generated]
	}
	return ""
}

// exportName describes which figures were exported, and for which department.
func (m Model) exportName(what, department string) string {
	name := m.localize(phrase.T("trace.export." + what))
	switch department {
	case "": // old entries have none
		return name
	case string(audittrail.WholeOffice):
		return name + ": " + m.localize(phrase.T("trace.whole_office"))
	}
	return name + ": " + m.nameOf("departments", department)
}

// planSubject formats a path in the plan. The subject's thing is the part of the plan, including
// the item if that part is a list.
func (m Model) planSubject(path string) subject {
	if path == "" {
		return subject{thing: m.localize(phrase.T("trace.about.plan"))}
	}
	words := strings.Split(path, "/")
	if item, isDated := datedItemAt(words); isDated {
		return m.datedSubject(item)
	}

	// After the name of a list comes the ID of an item, and any other word is a field. So "services/passport/minutes"
	// has the service for its thing, and the minutes for its field.
	texts := []string{m.localize(partText(words[0]))}
	thingEnds := 1                // how many of texts name the thing
	list := listOfField[words[0]] // set while the next word is an ID in it
	for i, word := range words[1:] {
		switch {
		case list != "":
			texts = append(texts, m.nameOf(list, word))
			list = ""
			switch kind := itemKinds[words[0]]; {
			case i > 0: // an item of an inner list is part of the field
			case words[0] == "desks", words[0] == "people": // "Desk 3" or a person's name needs no name of the list before it
				texts = texts[1:]
			case kind != "": // one phrase names both the kind and the item
				texts = []string{m.localize(phrase.T("setup.thing."+kind, "Name", texts[1]))}
			default:
				thingEnds = 2 // the list's name and the item's
			}
		case i == 0 && words[0] == "rules":
			texts = append(texts, m.localize(ruleText(word)))
		default:
			texts = append(texts, m.localize(fieldText(word)))
			list = listOfField[word]
		}
	}
	return subject{strings.Join(texts[:thingEnds], ", "), strings.Join(texts[thingEnds:], ", ")}
}
