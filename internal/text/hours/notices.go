package hours

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

const (
	noticeDays   = 7
	maxRangeDays = 366
)

// Kind says what a notice is about. Of those for the coming days, the earlier kinds come first.
type Kind int

// The kinds of notice.
const (
	OfBuilding Kind = iota // a day off, or other hours
	OfService              // on these dates only
	OfHoliday              // everybody knows of it already
	OfWeekday              // a service keeps other hours than its building, as on each such weekday
)

// Notice is one thing in which some days differ from the office's usual day.
type Notice struct {
	Kind        Kind
	First, Last calendar.Date
	Today       bool          // First is today
	Hours       calendar.Span // zero if it is closed
	Place       plan.Place    // if it is Moved, the notice is about that and not about Hours

	Services []plan.ServiceID // none for the building
	Subjects []plan.Names     // their names, or their department's if they are all of several
}

// Audience is those for whom notices are meant.
type Audience struct {
	Days        plan.Days
	Site        plan.SiteID
	Departments []plan.DepartmentID // if nil, those of the building
}

// Opening returns the building's day.
func (a Audience) Opening(date calendar.Date) plan.Opening {
	if a.Departments == nil {
		return a.Days.On(date).Site(a.Site)
	}
	return a.Days.On(date).PartOf(a.Site, a.has)
}

func (a Audience) has(id plan.DepartmentID) bool {
	d, _ := a.Days.Plan.Department(id)
	return a.Departments == nil && d.Site == a.Site || slices.Contains(a.Departments, id)
}

// Notices returns what differs in the rest of today and in the coming week, today first. What differs every week
// comes last, and only until the next working day. now is in the office's zone.
func (a Audience) Notices(now time.Time) (all []Notice) {
	if a.Days.Plan == nil {
		return nil
	}
	today := calendar.DateOf(now, now.Location())
	rest, workingDays := calendar.Span{From: calendar.TimeOfDay(now.Hour()*60 + now.Minute()), To: wholeDay.To}, 0
	for n := range noticeDays + 1 {
		date := today.AddDays(n)
		for _, notice := range a.differences(date, rest) {
			if notice.Kind == OfWeekday && workingDays > 0 || slices.ContainsFunc(all, notice.isPartOf) {
				continue
			}
			notice.Today = n == 0
			all = append(all, a.withRun(notice))
		}
		if rest = wholeDay; n > 0 && a.Opening(date).Open {
			workingDays++
		}
	}
	slices.SortStableFunc(all, func(x, y Notice) int { return cmp.Compare(x.rank(), y.rank()) })
	return a.joined(all)
}

// On returns what differs on one date, for a list of days.
func (a Audience) On(date calendar.Date) []Notice {
	if a.Days.Plan == nil {
		return nil
	}
	return a.joined(a.differences(date, wholeDay))
}

var wholeDay = calendar.Span{To: 24 * 60}

func (n Notice) rank() Kind {
	if n.Today && n.Kind != OfWeekday {
		return n.Kind - OfWeekday
	}
	return n.Kind
}

// isPartOf reports whether the notice of one day is within an earlier notice's run.
func (n Notice) isPartOf(run Notice) bool {
	return !run.Last.Before(n.First) && slices.Equal(n.Services, run.Services) && n.Hours == run.Hours && n.Place == run.Place
}

// differences returns a notice for the building, and for each service, that differs within some hours of a date.
func (a Audience) differences(date calendar.Date, within calendar.Span) (all []Notice) {
	day, building := a.Days.On(date), a.Opening(date)
	if building.Hours.Within(within) != building.Usual.Within(within) {
		all = append(all, Notice{Kind: kindOf(building), First: date, Last: date, Hours: building.Hours})
	}
	open := building.Hours.Within(within)
	for _, s := range a.Days.Plan.Services {
		if !open.Valid() || !a.has(s.Department) {
			continue
		}
		own := day.Service(s.ID)
		n := Notice{Kind: OfService, First: date, Last: date, Services: []plan.ServiceID{s.ID}}
		left := own.Hours.Within(open)
		if place := day.Place(s.ID); left.Valid() && place.Moved && (place.Room != "" || place.Site != a.Site) {
			moved := n
			moved.Place = place
			all = append(all, moved)
		}
		if !own.IsOffered() || left == open {
			continue
		}
		if n.Hours = own.Hours; building.Usual.Valid() && own.Usual != building.Usual && left == own.Usual.Within(open) {
			n.Kind = OfWeekday
		}
		all = append(all, n)
	}
	return all
}

func kindOf(building plan.Opening) Kind {
	if building.Why == calendar.ByHoliday && !building.ByHand {
		return OfHoliday
	}
	return OfBuilding
}

// withRun extends a notice over the working days that follow it and are like it. An extra day stands alone.
func (a Audience) withRun(n Notice) Notice {
	if first := a.Opening(n.First); n.Kind == OfWeekday || !first.Usual.Valid() || first.Open && first.Holiday != "" {
		return n
	}
	for i := 1; i < maxRangeDays; i++ {
		date := n.First.AddDays(i)
		isLike, isFree := a.compare(n, date)
		if !isLike && !isFree {
			break
		}
		if isLike {
			n.Last = date
		}
		if isLike && n.Kind == OfHoliday {
			n.Kind = kindOf(a.Opening(date))
		}
	}
	return n
}

// compare reports whether a date is as a notice says, or else one on which nobody would have come.
func (a Audience) compare(n Notice, date calendar.Date) (isLike, isFree bool) {
	if len(n.Services) == 0 {
		o := a.Opening(date)
		return o.Hours == n.Hours && o.Usual.Valid() && o.Why != calendar.ByWeek, !o.Open && (!o.Usual.Valid() || o.Holiday != "")
	}
	day := a.Days.On(date)
	own := day.Service(n.Services[0])
	switch {
	case !own.Building.Valid(), !own.Hours.Valid() && !own.Usual.Valid() && !n.Hours.Valid(): // hours must hold on each working day
		return false, true
	case n.Place.Moved:
		return day.Place(n.Services[0]) == n.Place, false
	}
	return own.Hours == n.Hours && (own.Hours != own.Usual || own.Building != a.Opening(date).Usual), false
}

// joined makes one notice of those that say the same of several services, and names their subjects.
func (a Audience) joined(each []Notice) (all []Notice) {
	for _, n := range each {
		i := slices.IndexFunc(all, func(o Notice) bool {
			return o.Kind == n.Kind && o.First == n.First && o.Last == n.Last && o.Hours == n.Hours && o.Place == n.Place
		})
		if i < 0 {
			all = append(all, n)
		} else {
			all[i].Services = slices.Concat(all[i].Services, n.Services)
		}
	}
	for i, n := range all {
		all[i].Subjects = Subjects(a.Days, n.First, n.Services)
	}
	return all
}

// Subjects names some services. A department stands for all that it offers on a date, if those are several.
func Subjects(days plan.Days, date calendar.Date, services []plan.ServiceID) (all []plan.Names) {
	for _, d := range days.Plan.Departments {
		var names []plan.Names
		isWhole := true
		for _, s := range days.Plan.Services {
			switch {
			case s.Department != d.ID:
			case slices.Contains(services, s.ID):
				names = append(names, s.Name)
			case isWhole:
				isWhole = !days.On(date).Service(s.ID).IsOffered()
			}
		}
		if isWhole && len(names) > 1 {
			names = []plan.Names{d.Brief()}
		}
		all = append(all, names...)
	}
	return all
}
