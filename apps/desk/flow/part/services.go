package part

import (
	"okienko/internal/text/phrase"
	"okienko/internal/text/search"
	"okienko/internal/ui/diary/finder"
	"okienko/office/plan"
)

// MatchingServices returns the services that match the typed text, in the order of the search.
func (w Env) MatchingServices() []plan.Service {
	return finder.MatchingServices(w.Office, w.Desk().Department, w.Lang, w.Dialog.Text)
}

// OtherDepartment returns the name of a service's department, or an empty text if that is the
// desk's own department.
func (w Env) OtherDepartment(s plan.Service) phrase.Text {
	if s.Department == w.Desk().Department {
		return phrase.Text{}
	}
	return phrase.Literal(w.DepartmentName(s.ID))
}

// Matching returns the rows that match the typed text. See [search.Matching].
func (w Env) Matching[Row any](typed string, rows []Row, describe func(Row) (plan.ServiceID, string)) []Row {
	return search.Matching(&w.Office.Plan, typed, rows, describe)
}
