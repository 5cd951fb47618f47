package edit

import (
	"slices"

	"okienko/office/plan"
)

// A service's series is the letter before its ticket numbers, as in "A012". This file chooses the
// series of new and moved services, so that each letter belongs to one department where possible.

// letterAfterMove returns the series of a service that is about to join another department, so that a hall shows no
// letter in two rows. Tickets that are already issued keep their numbers.
func letterAfterMove(p *plan.Plan, moved plan.Service, to plan.DepartmentID) string {
	// Count, by letter, the other services of the department that the service leaves, and the
	// services of the department that it joins.
	left, joined := make(map[string]int), make(map[string]int)
	var commonest string // the most used letter in the new department
	for _, s := range p.Services {
		switch {
		case s.ID == moved.ID: // the moved service itself is not counted
		case s.Department == moved.Department:
			left[s.Series]++
		case s.Department == to:
			joined[s.Series]++
			if joined[s.Series] > joined[commonest] {
				commonest = s.Series
			}
		}
	}

	// The service keeps its letter if the new department uses it too, or if no service that stays
	// behind does. But the last service of a department gives its letter up if all of the new
	// department's services share one. In the other cases it takes that department's commonest letter.
	hasOwnLetter := left[moved.Series] == 0
	mergesIntoOneLetter := len(left) == 0 && len(joined) == 1
	switch {
	case joined[moved.Series] > 0, hasOwnLetter && !mergesIntoOneLetter:
		return moved.Series
	case commonest == "": // the new department has no services yet
		return SeriesFor(p, to)
	}
	return commonest
}

// seriesFor returns the series of the first other service in the service's department. If there is
// none, the service keeps its series, unless another department uses that and the plan has an
// unused one. Unlike [SeriesFor], it never adds a series to the plan.
func seriesFor(p *plan.Plan, service plan.Service) string {
	for i := range p.Services {
		if s := &p.Services[i]; s.Department == service.Department && s.ID != service.ID {
			return s.Series
		}
	}

	taken := make(map[string]bool)
	for _, s := range p.Services {
		if s.ID != service.ID {
			taken[s.Series] = true
		}
	}
	for _, s := range p.Series {
		if taken[service.Series] && !taken[s.Letters] {
			return s.Letters
		}
	}
	return service.Series
}

// SeriesFor returns the series for a new service of a department. For the department's first
// service it returns an unused series, creating one if necessary.
func SeriesFor(p *plan.Plan, department plan.DepartmentID) string {
	letters := ""
	if len(p.Series) > 0 {
		letters = seriesFor(p, plan.Service{Department: department, Series: p.Series[0].Letters})
	}

	hasLetters := func(s plan.Service) bool { return s.Series == letters }
	needsNewLetter := letters == "" || (len(ServicesOf(p, department)) == 0 && slices.ContainsFunc(p.Services, hasLetters))
	if next := NextLetter(p); next != "" && needsNewLetter {
		letters = next
		p.Series = append(p.Series, plan.Series{Letters: next, First: 1, Last: 999})
	}
	return letters
}

// NextLetter returns the first unused series letter, or "". It avoids letters such as I and O,
// which look like digits.
func NextLetter(p *plan.Plan) string {
	for _, l := range "ABCDEFGHJKLMNPRSTUWXYZ" {
		if _, taken := p.SeriesOf(string(l)); !taken {
			return string(l)
		}
	}
	return ""
}
