package audit

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/plan"
	"okienko/office/queue"
)

// filterText describes a recorded search with the labels of the search form. filter is in the text
// format of audittrail.Filter.
func (m Model) filterText(filter string) phrase.Text {
	var texts []string
	for _, part := range splitConditions(filter) {
		name, value, _ := strings.Cut(part, "=")
		label, text := m.conditionText(name, value)
		texts = append(texts, m.localize(label)+": "+text)
	}
	// A person is searched for by ID and by name, which read alike.
	return phrase.Literal(strings.Join(slices.Compact(texts), " · "))
}

// conditions are the keys of the key=value pairs that audittrail.Filter writes.
var conditions = []string{"person", "name", "machine", "desk", "ticket", "kind", "what", "from", "to"}

// splitConditions splits a filter into conditions. A value may contain spaces and equals signs:
// "name=Anna Nowak desk=d3" has two conditions.
func splitConditions(filter string) (list []string) {
	for word := range strings.FieldsSeq(filter) {
		name, _, _ := strings.Cut(word, "=")
		if n := len(list); n > 0 && !slices.Contains(conditions, name) {
			list[n-1] += " " + word
			continue
		}
		list = append(list, word)
	}
	return list
}

// conditionText returns the label and text of one condition.
func (m Model) conditionText(name, value string) (label phrase.Text, text string) {
	switch name {
	case "person":
		return phrase.T("trace.field_person"), m.localize(m.personText(plan.PersonID(value)))
	case "name":
		return phrase.T("trace.field_person"), value
	case "machine":
		return phrase.T("trace.head_where"), m.localize(m.locationText(queue.Traced{Machine: value}))
	case "desk":
		return phrase.T("trace.field_desk"), m.localize(m.deskText(plan.DeskID(value)))
	case "ticket":
		return phrase.T("trace.field_ticket"), value
	case "kind":
		return phrase.T("trace.field_kind"), m.localize(m.kindText(audittrail.Kind(value)))
	case "what":
		return phrase.T("trace.head_what"), m.localize(actionText(queue.Traced{What: value}))
	case "from":
		return phrase.T("trace.field_from"), m.dayOf(value, 0)
	}
	return phrase.T("trace.field_to"), m.dayOf(value, -time.Second) // the end is exclusive
}

// dayOf returns the date of a log timestamp after a shift.
func (m Model) dayOf(value string, shift time.Duration) string {
	t, err := time.Parse(time.RFC3339, value)
	if err != nil {
		return value
	}
	return t.Add(shift).In(m.zone).Format(dateLayout)
}
