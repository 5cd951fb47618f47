package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// absenceNotes says what the absence of a form closes.
func (pb *pageBuilder) absenceNotes(a plan.Absence) {
	switch {
	case a.To.Before(pb.today()):
		pb.Note(page.Info, phrase.T("setup.absence_over")).ID = closesID
	case !pb.closingNote(&pb.draft, a):
		pb.Note(page.Info, phrase.T("setup.absence_closes_nothing")).ID = closesID
	}
	pb.SmallPrint(phrase.T("setup.absence_hint"))
}

const closesID = "closes"

// closingNote says which services an absence closes and when, and reports whether there are any.
func (pb *pageBuilder) closingNote(p *plan.Plan, a plan.Absence) bool {
	var periods, sentences []string
	names := make(map[string][]string)
	desk, _ := p.Desk(a.Desk)
	department, _ := p.Department(desk.Department)
	for _, service := range p.Services {
		if service.Resting || !desk.Offers(service.ID) && !department.MayHelp(service.Department) {
			continue
		}
		for _, days := range closedPeriods(p, service.ID, a, pb.today()) {
			if names[days] == nil {
				periods = append(periods, days)
			}
			if name := service.Name.In(pb.lang); !slices.Contains(names[days], name) {
				names[days] = append(names[days], name)
			}
		}
	}
	if periods == nil {
		return false
	}
	for _, days := range periods {
		sentences = append(sentences, say(pb.lang, phrase.T("setup.absence_closes", "Days", days, "Services", strings.Join(names[days], "; "))))
	}
	text := phrase.Words(strings.Join(sentences, " "))
	if pb.level < queue.QuietLevel {
		text = phrase.T("setup.absence_needs_upgrade")
	}
	pb.Note(page.Info, text).ID = closesID
	return true
}

// maxClosedDays bounds the search, since an office file can hold an absence of any length.
const maxClosedDays = 3 * 366

// closedPeriods returns the ranges of an absence's days, from today on, on which a service has no other desk.
func closedPeriods(p *plan.Plan, id plan.ServiceID, a plan.Absence, today calendar.Date) (all []string) {
	if a.From.Before(today) {
		a.From = today
	}
	if limit := a.From.AddDays(maxClosedDays); limit.Before(a.To) {
		a.To = limit
	}
	for day := a.From; !a.To.Before(day); day = day.AddDays(1) {
		first := day
		for !a.To.Before(day) && p.On(day).AllAbsent(id) {
			day = day.AddDays(1)
		}
		if day != first {
			all = append(all, dateRange(first, day.AddDays(-1)))
		}
	}
	return all
}
