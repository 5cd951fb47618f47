package displaced

import (
	"slices"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// DayAfterCommand predicts today's hours once command, such as saving a calendar entry, has made p
// the plan. It repeats on a copy what the office would do: the rules apply the command, and the
// leader (the computer that writes the log) then adjusts the day to the new plan. The result has no
// tickets and no staff.
func (c Calendar) DayAfterCommand(command office.Command, p *plan.Plan, now queue.Moment, zone *time.Location) *queue.State {
	q := &queue.State{Now: now, Plan: c.queue.Plan, Day: c.queue.Day, Stops: slices.Clone(c.queue.Stops), Level: c.queue.Level}
	q.Day.Hours = slices.Clone(q.Day.Hours)

	// A day that was closed or given its hours by hand does not follow the plan. Saving or removing
	// a calendar entry may still amend such a day directly, so those two commands are applied to
	// the copy.
	followsPlan := q.Day.Open && q.Day.ByPlan
	if !followsPlan && q.Day.Date != "" {
		q.Index()                          // Apply needs the index of the old plan
		switch command := command.(type) { // a refusal can be ignored, since it leaves the day as it was
		case queue.SaveEntry:
			q.Apply(command, now)
		case queue.RemoveEntry:
			q.Apply(command, now)
		}
	}

	q.Plan = *p
	q.Index()
	// FollowCalendar returns the command that the leader would send to bring the day into line with the new plan.
	switch hours := q.FollowCalendar(now, zone).(type) {
	case queue.ChangeHours:
		q.Day = queue.OpenDay(hours).Day()
	case queue.OpenDay:
		q.Day = hours.Day()
	}
	return q
}

// OnDates returns the calendar with only the appointments on some dates. Seating appointments is
// slow, so a preview leaves out the dates that its change cannot affect.
func (c Calendar) OnDates(includes func(calendar.Date) bool) Calendar {
	only := func(all []booking.Booking) (list []booking.Booking) {
		for i := range all {
			if includes(c.bookings.Zone.Date(all[i].At)) {
				list = append(list, all[i])
			}
		}
		return list
	}
	c.bookings.Bookings = only(c.bookings.Bookings)
	c.byPlan = only(c.byPlan)
	return c
}

// Changes compares the present with after, a result of [Calendar.DayAfterCommand]. It returns the
// appointments that lose their time or building, and the withdrawn appointments that become valid
// again. In lost, an appointment that would be called off is marked Withdrawn.
func (c Calendar) Changes(after *queue.State, now queue.Moment) (lost, restored []booking.Booking) {
	stranded := c.Stranded(now)

	// placeless lists the appointments that would have no time afterwards: the new plan has no desk
	// for them, or the day's hours rule them out.
	placeless := c.bookings.Displaced(&after.Plan, now)
	placeless = append(placeless, except(c.bookings.CalledOff(after, now), placeless)...)
	for i := range placeless {
		placeless[i].Withdrawn = true
	}

	toBuilding, _ := c.moves(&after.Plan, now)
	lost = except(slices.Concat(placeless, except(toBuilding, placeless)), stranded)
	slices.SortStableFunc(lost, byTime)

	// An appointment is restored if it is stranded (without a time) now, would have its time again,
	// and had been withdrawn by the office. except overwrites stranded, so this must be its last
	// use.
	placedAgain := except(stranded, placeless)
	restored = slices.DeleteFunc(placedAgain, func(b booking.Booking) bool { return !b.Withdrawn })
	return lost, restored
}
