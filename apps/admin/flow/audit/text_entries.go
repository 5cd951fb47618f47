package audit

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/queue"
)

// This file names what an entry has changed, its subject. text_values.go describes its values.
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

// planSubject formats a path in the plan. Its first word is a part of the plan. If that part is a list, the
// second word is the ID of an item, which is the subject's thing. So "services/passport/minutes" has the
// service for its thing, and the minutes for its field.
func (m Model) planSubject(path string) subject {
	if path == "" {
		return subject{thing: m.localize(phrase.T("trace.about.plan"))}
	}
	words := strings.Split(path, "/")
	if item, isDated := datedItemAt(words); isDated {
		return m.datedSubject(item)
	}

	part, rest := words[0], words[1:]
	thing := m.localize(partText(part))
	var fields []string
	if len(rest) > 0 && listOfField[part] != "" {
		thing = m.itemName(part, rest[0])
		rest = rest[1:]
	} else if len(rest) > 0 && part == "rules" {
		fields = []string{m.localize(ruleText(rest[0]))}
		rest = rest[1:]
	}
	return subject{thing, strings.Join(append(fields, m.pathNames(rest)...), ", ")}
}

// itemName names an item of one of the plan's lists, together with its kind.
func (m Model) itemName(part, id string) string {
	name := m.nameOf(listOfField[part], id)
	if part == "desks" || part == "people" { // "Desk 3" or a person's name says what it is
		return name
	}
	if kind := itemKinds[part]; kind != "" {
		return m.localize(phrase.T("setup.thing."+kind, "Name", name))
	}
	return m.localize(partText(part)) + ", " + name
}

// pathNames names the words of a path within an item. Each is a field, or else the ID that follows the
// name of an inner list.
func (m Model) pathNames(words []string) (names []string) {
	list := "" // set while the next word is an ID in it
	for _, word := range words {
		if list != "" {
			names = append(names, m.nameOf(list, word))
			list = ""
		} else {
			names = append(names, m.localize(fieldText(word)))
			list = listOfField[word]
		}
	}
	return names
}
