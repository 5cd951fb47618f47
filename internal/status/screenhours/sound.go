package screenhours

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ShouldSound reports whether people rely on hearing a display's calls: it is lit, and its hall is open and not in its
// quiet hours.
func (h Hours) ShouldSound(id machines.ID, now queue.Moment) bool {
	hall, known := h.hall(id)
	if !known || !h.isDayOpen || !h.ShouldBeOn(id, now) {
		return false
	}
	at := calendar.TimeOf(now.Time().In(h.zone))
	return !hall.Quiet(at) && h.isHallOpen(hall.ID, h.dayOf(now), at)
}

// hall returns the hall of a display. One that has not said which can only be in the office's single hall.
func (h Hours) hall(id machines.ID) (plan.Hall, bool) {
	setup, _ := (&machines.State{Setups: h.setups}).Setup(id)
	if halls := h.plan().Halls; setup.Hall == "" && len(halls) == 1 {
		return halls[0], true
	}
	return h.plan().Hall(plan.HallID(setup.Hall))
}

// isHallOpen goes by the services that are called in a hall, since one hall may close long before its building.
func (h Hours) isHallOpen(id plan.HallID, day plan.Day, at calendar.TimeOfDay) bool {
	callsHere := func(d plan.Desk) bool { return d.CallsInto(id) }
	return slices.ContainsFunc(h.plan().Services, func(s plan.Service) bool {
		return day.Service(s.ID).Hours.Holds(at, at+1) && slices.ContainsFunc(day.Desks(s.ID), callsHere)
	})
}
