package part

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/internal/text/search"
	"okienko/internal/text/textmatch"
	"okienko/office/plan"
)

// MatchingServices returns the services that match the typed text. Among those that match equally well, this
// department's come first and those not offered at present ("resting") last.
func (w Window) MatchingServices() []plan.Service {
	var near, far, resting []plan.Service
	day := w.Office.Planned()
	for _, s := range w.Office.Plan.Services {
		switch {
		case day.Rests(s.ID):
			resting = append(resting, s)
		case s.Department == w.Desk().Department:
			near = append(near, s)
		default:
			far = append(far, s)
		}
	}
	return Matching(w, w.Question.Text, slices.Concat(near, far, resting), func(s plan.Service) (plan.ServiceID, string) {
		return s.ID, w.ServiceName(s.ID).Words + " " + w.DepartmentName(s.ID)
	})
}

// OtherDepartment names a service's department, unless that is the desk's own.
func (w Window) OtherDepartment(s plan.Service) phrase.Text {
	if s.Department == w.Desk().Department {
		return phrase.Text{}
	}
	return phrase.Words(w.DepartmentName(s.ID))
}

// minKeywordLength is the shortest text that is looked up in keywords. A single letter searches only the labels.
const minKeywordLength = 2

// Matching searches rows that each have a service and a label. Those found by label come before those found by the
// service's keywords, so that a new keyword never changes what habitual keys choose. If neither finds any, the text is
// matched loosely, like a resident's search on the web pages.
func Matching[Row any](w Window, typed string, rows []Row, describe func(Row) (plan.ServiceID, string)) []Row {
	isWord := utf8.RuneCountInString(strings.TrimSpace(typed)) >= minKeywordLength
	var byLabel, byKeyword []Row
	for _, row := range rows {
		id, label := describe(row)
		if textmatch.Begins(label, typed) {
			byLabel = append(byLabel, row)
		} else if s, _ := w.Office.Plan.Service(id); isWord && textmatch.Begins(search.Text(s.Keywords), typed) {
			byKeyword = append(byKeyword, row)
		}
	}
	hasNumber := strings.ContainsFunc(typed, unicode.IsDigit) // of a ticket, a desk or an appointment
	if found := append(byLabel, byKeyword...); len(found) > 0 || !isWord || hasNumber {
		return found
	}
	closest := closestServices(&w.Office.Plan, typed)
	return slices.DeleteFunc(slices.Clone(rows), func(row Row) bool {
		id, _ := describe(row)
		return !slices.Contains(closest, id)
	})
}

// closestServices returns the services that fit the most words, in any language, form or synonym.
func closestServices(p *plan.Plan, typed string) (closest []plan.ServiceID) {
	query := search.Parse(typed)
	top := 1 // the best score so far; starting at 1 leaves out services that fit no word
	for _, s := range p.Services {
		switch score := query.Score(search.Text(s.Name, s.Keywords)); {
		case score > top:
			closest, top = []plan.ServiceID{s.ID}, score
		case score == top:
			closest = append(closest, s.ID)
		}
	}
	return closest
}
