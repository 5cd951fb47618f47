package office

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

var entryRights = []plan.Right{plan.EditHours, plan.StopIssuing, plan.PublishContent, plan.Serve}

// rightsToChangeEntry returns the rights for SaveEntry and RemoveEntry. EditHours is enough for any entry.
//
// Without it, a person needs a right for each subject of the entry, as it was and as it will be. For example, the head
// of the registry may close the registry for a day. She may not name a stand-in from another department, or give the
// registry a duty while its building is closed.
func rightsToChangeEntry(check permissionCheck, c Command) []requiredRight {
	if desk, isOwn := check.blockedDesk(c); isOwn {
		return check.sittingAt(desk, plan.Serve)
	}
	p := &check.Queue.Plan
	forAnyEntry := []requiredRight{{right: plan.EditHours}}
	mayChangeSome := p.May(check.by, plan.StopIssuing, "") || p.MayInUnit(check.by, plan.PublishContent, plan.AnyUnit)
	// Who has EditHours passes with it. Who has none of the narrower rights either is refused for lack of it.
	if !mayChangeSome || check.hasRight(check.by, forAnyEntry[0]) {
		return forAnyEntry
	}
	var needs []requiredRight
	for _, e := range touchedEntries(p, c) {
		needs = slices.Concat(needs, check.forSubjects(e.Who), check.forSubjects(e.Except))
	}
	save, isSave := c.(queue.SaveEntry)
	if !isSave {
		return needs
	}
	// A stand-in is lent by the head of its own department, as with OpenOverflow. Ending the loan needs no consent.
	if stored, _ := p.Entry(save.Entry.ID); !onlyLosesDays(stored, p.Tidied(save.Entry)) {
		needs = append(needs, check.forSubjects(plan.Subjects{Desks: save.Entry.StandIns})...)
		// An absence's sentence is said of its desks' services, which may be another department's.
		if e := save.Entry; e.What == plan.Away && e.Sentence != (plan.Names{}) {
			needs = append(needs, check.forSubjects(plan.Subjects{Services: p.ServicesOf(e)})...)
		}
	}
	// Cancelling a duty needs the right for its subjects. A whole building's duty yields to the closure of a part anyway.
	for _, id := range save.Entry.Cancels {
		duty, _ := p.Entry(id)
		parts := plan.Subjects{Units: duty.Who.Units, Departments: duty.Who.Departments, Services: duty.Who.Services}
		needs = append(needs, check.forSubjects(parts)...)
	}
	if opensBuilding(p, p.Tidied(save.Entry), check.Queue.EarliestToday(check.at)) {
		return forAnyEntry
	}
	return needs
}

// onlyLosesDays reports whether an entry says what a stored one does, on no other days.
func onlyLosesDays(stored, e plan.CalendarEntry) bool {
	for _, days := range e.When.Days {
		if !slices.ContainsFunc(stored.When.Days, func(r calendar.Range) bool { return r.Includes(days) }) {
			return false
		}
	}
	// To compare all else, give this copy of e the stored days.
	if e.When.HasEnd() { // only an entry without an end has these two fields, so losing them is no change
		e.When.FurtherNotice, e.WithdrawUntil = stored.When.FurtherNotice, stored.WithdrawUntil
	}
	e.When.Days = stored.When.Days
	return queue.SameEntry(stored, e)
}

// touchedEntries returns the entries of a command, as they are and as they would be. One that does not exist is zero.
func touchedEntries(p *plan.Plan, c Command) []plan.CalendarEntry {
	stored := func(id plan.EntryID) plan.CalendarEntry {
		e, _ := p.Entry(id)
		return e
	}
	if save, is := c.(queue.SaveEntry); is {
		return []plan.CalendarEntry{stored(save.Entry.ID), stored(save.Replaces), save.Entry}
	}
	return []plan.CalendarEntry{stored(c.(queue.RemoveEntry).Entry)}
}

// forSubjects returns the right for each subject. An unknown one requires nothing, since the rules refuse it.
func (check permissionCheck) forSubjects(s plan.Subjects) (needs []requiredRight) {
	if s.Office || len(s.Sites) > 0 {
		return []requiredRight{{right: plan.EditHours}}
	}
	for _, id := range s.Units {
		if check.Queue.Plan.HasUnit(id) {
			needs = append(needs, requiredRight{right: plan.PublishContent, unit: &id})
		}
	}
	for _, id := range s.Departments {
		if _, known := check.Queue.Plan.Department(id); known {
			needs = append(needs, requiredRight{right: plan.StopIssuing, department: id})
		}
	}
	for _, id := range s.Services {
		needs = append(needs, check.inService(id, plan.StopIssuing)...)
	}
	for _, id := range s.Desks {
		needs = append(needs, check.inDepartmentOf(id, plan.StopIssuing)...)
	}
	return needs
}

// opensBuilding reports whether an entry for departments or services adds hours in which their building is closed.
func opensBuilding(p *plan.Plan, e plan.CalendarEntry, today calendar.Date) bool {
	givesHours := e.HasHours() || e.What == plan.OnDuty
	isForParts := !namesBuilding(e) && len(e.Who.Departments)+len(e.Who.Services) > 0
	if !givesHours || !isForParts {
		return false
	}
	if len(p.CheckEntry(e)) > 0 { // the rules will refuse it, and say why
		return false
	}
	// A head could hide a Saturday's duty under a closure of her department, and remove that afterwards. So the entry
	// is also tried with only the entries of the office and its buildings.
	if mayPassBuilding(&e) {
		bare := *p
		bare.Calendar = slices.DeleteFunc(slices.Clone(p.Calendar), func(o plan.CalendarEntry) bool { return !namesBuilding(o) })
		bare.Services = slices.Clone(p.Services)
		for i := range bare.Services {
			bare.Services[i].Exceptions = nil
		}
		if addsClosedHours(&bare, e, today) {
			return true
		}
	}
	return addsClosedHours(p, e, today)
}

func namesBuilding(e plan.CalendarEntry) bool { return e.Who.Office || len(e.Who.Sites) > 0 }

// mayPassBuilding reports whether an entry is of a kind that can keep a service open in a closed building.
func mayPassBuilding(e *plan.CalendarEntry) bool {
	exceptsPartOfBuilding := !e.Except.IsZero() && namesBuilding(*e)
	return e.What == plan.OnDuty || e.Beyond || exceptsPartOfBuilding
}

// Windows ask on every keystroke, so only the first year of each range is compared. An entry with more days than
// maxComparedDays counts as opening the building.
const (
	maxDaysOfRange  = 366
	maxComparedDays = 3 * maxDaysOfRange
)

// addsClosedHours reports whether an entry gives a service hours outside its building's that it does not have yet.
func addsClosedHours(p *plan.Plan, e plan.CalendarEntry, today calendar.Date) bool {
	next := p.WithEntry(e)
	services := p.ServicesOf(plan.CalendarEntry{Who: e.Who})
	compared := 0
	for i := range e.When.Days {
		part := e.When
		part.Days = part.Days[i : i+1]
		for date := range part.Dates(today, maxDaysOfRange) {
			day := next.On(date)
			// adds reports whether a service gets hours that lie outside both its building's and its own earlier ones.
			adds := func(id plan.ServiceID) bool {
				s := day.Service(id)
				if !s.IsOnDuty() {
					return false
				}
				before := p.On(date).Service(id).Planned
				return s.Planned.Outside(s.Building).Outside(before).Valid()
			}
			compared++
			if compared > maxComparedDays {
				return true
			}
			if slices.ContainsFunc(day.Entries(), mayPassBuilding) && slices.ContainsFunc(services, adds) {
				return true
			}
		}
	}
	return false
}

// editorForUnits lets an editor's computer save an entry for units. ForbidsEditor checks the one that it replaces.
func editorForUnits(_ machines.ID, role machines.Role, c Command) bool {
	save, ok := c.(queue.SaveEntry)
	return ok && role == machines.Editor && !namesMoreThanUnits(save.Entry)
}

func namesMoreThanUnits(e plan.CalendarEntry) bool {
	e.Who.Units, e.Except.Units = nil, nil
	return !e.Who.IsZero() || !e.Except.IsZero()
}
