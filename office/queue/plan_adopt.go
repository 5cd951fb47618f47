package queue

import (
	"cmp"
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
)

// AdoptPlan replaces the office's plan. The plan's calendar is merged with the office's calendar,
// so that entries made while the plan was being edited survive; see [State.Merged].
type AdoptPlan struct {
	Plan plan.Plan `json:"plan"`

	// OfMember says that the plan comes from a member's office file. If that file no longer has a
	// calendar, the entries that it brought earlier are removed.
	OfMember bool `json:"of_member,omitempty" level:"17"`

	KeepBookings bool `json:"keep_bookings,omitempty" level:"20"` // see SaveEntry
}

// FromFile records which machine's office file replaced the plan, and when.
type FromFile struct {
	Machine string `json:"machine"`
	At      Moment `json:"at"`
}

// PlanAdopted reports that the office has a new plan.
type PlanAdopted struct {
	Revision int `json:"revision"`
}

// Kind names the command in the log.
func (AdoptPlan) Kind() string { return "adopt_plan" }

// Kind names the event in stored answers.
func (PlanAdopted) Kind() string { return "plan_adopted" }

func (c AdoptPlan) apply(s *State, at Moment) ([]Event, *Refusal) {
	if c.Plan.Revision <= s.Plan.Revision {
		return nil, refuse(OldPlan, "revision", decimal(c.Plan.Revision), "current", decimal(s.Plan.Revision))
	}
	if v := c.Plan.CalendarVersion; v < 0 || v > max(maxCalendarVersion, s.Plan.CalendarVersion) {
		return nil, refuse(WrongPlan, "path", "calendar_version", "text", "no office has written this number: leave it out")
	}

	// The merge changes nothing in s. It gives the plan to adopt (result), the next CalendarMemory
	// (memory), and the entries that the plan's author has not seen and whose desks or services the
	// plan removes (orphans).
	merge := s.mergeCalendar(c)
	merge.raiseVersions(c.Plan.CalendarVersion)
	c.Plan = merge.result
	if problems := c.Plan.CheckAt(s.AtLevel); len(problems) > 0 {
		return nil, refuse(WrongPlan, "path", problems[0].Path, "text", problems[0].Text)
	}
	if r := cmp.Or(s.checkPlanInUse(&c.Plan), s.checkOrphans(merge.orphans, at)); r != nil {
		return nil, r
	}
	if c.Plan.CalendarVersion == s.Plan.CalendarVersion {
		// mergeCalendar takes a plan with the previous calendar for an undo, and then puts
		// PreviousFiles back as the record of adopted office files. This plan leaves the calendar
		// unchanged, so an ordinary next plan would look like an undo too. With both records equal,
		// that mistake forgets no file.
		merge.memory.PreviousFiles = merge.memory.Files
	} else if r := s.limitCalendar(&c.Plan, at); r != nil {
		return nil, r
	}

	before := *s
	merge.memory.noteRemoved(s.Plan.Calendar, c.Plan.Calendar)
	s.Previous = undoOf(s.Plan, &c.Plan)
	s.Plan = c.Plan
	s.CalendarMemory = merge.memory

	// Normalize the plan as far as the office's feature level allows.
	if s.AtLevel(feature.OfficeLanguage) {
		s.Plan = c.Plan.Marked() // records the main language of each name
	}
	s.Plan.Rules = s.Plan.Rules.Filled()
	if !s.AtLevel(feature.FrontOffice) {
		s.Plan.FrontOffice = "" // unknown to the first release
		s.Plan.Kiosks = slices.Clone(s.Plan.Kiosks)
		for i := range s.Plan.Kiosks {
			s.Plan.Kiosks[i].AlsoFor = nil // likewise
		}
	}

	s.syncWithPlan(&before.Plan)
	events := []Event{PlanAdopted{c.Plan.Revision}}
	if s.AtLevel(feature.StopsCoverNewServices) {
		events = append(events, s.stopAddedServices(&before, at)...)
	}
	return events, nil
}

// checkPlanInUse refuses a plan that removes a live ticket's service or a staffed desk. It also
// refuses a plan that takes the last desk away from a live ticket's service.
func (s *State) checkPlanInUse(next *plan.Plan) *Refusal {
	isChecked := make(map[plan.ServiceID]bool)
	for _, i := range s.live {
		t := &s.Tickets[i]
		if isChecked[t.Service] {
			continue
		}
		isChecked[t.Service] = true

		_, known := next.Service(t.Service)
		losesLastDesk := known && s.AtLevel(feature.UnservedServices) && !next.Served(t.Service) && s.Plan.Served(t.Service)
		if !known || losesLastDesk {
			return refuse(PlanInUse, "what", string(t.Service), "by", t.Number())
		}
	}

	for _, d := range s.Desks {
		if _, ok := next.Desk(d.ID); !ok && d.Taken() {
			return refuse(PlanInUse, "what", string(d.ID), "by", d.Clerk)
		}
	}
	return nil
}

// checkOrphans refuses a plan that removes all the desks or services of a calendar entry which the
// plan's author has not seen. Entries that have ended are ignored.
func (s *State) checkOrphans(orphans []plan.CalendarEntry, at Moment) *Refusal {
	for _, e := range orphans {
		if !e.When.EndsBefore(s.EarliestToday(at)) {
			return refuse(UnseenEntry, "entry", string(e.ID), "date", e.When.Bounds().From.String())
		}
	}
	return nil
}

// syncWithPlan updates the state after the plan or its calendar has changed. before is the previous
// plan.
func (s *State) syncWithPlan(before *plan.Plan) {
	s.indexes = indexPlan(&s.Plan)
	s.today = s.resolved()
	s.syncDesksWithPlan()
	s.noteAmendment(before)
	s.markNewAbsences(before)
	s.updateArrangement()
}

// syncDesksWithPlan gives State.Desks one element for each desk of the plan, in plan order, and
// preserves the state of existing desks. It then drops whatever refers to things that the plan
// lacks.
func (s *State) syncDesksWithPlan() {
	desks := make([]Desk, 0, len(s.Plan.Desks))
	for _, planned := range s.Plan.Desks {
		desk, ok := s.Desk(planned.ID)
		if !ok {
			desk = Desk{ID: planned.ID}
		}
		desks = append(desks, desk)
	}
	s.Desks = desks

	s.dropStateNotInPlan()
}

// dropUndoOfRemovedServices drops the undo records for services that are no longer in the plan.
func (s *State) dropUndoOfRemovedServices() {
	serviceRemoved := func(last LastMove) bool {
		_, ok := s.Plan.Service(last.Before.Service)
		return !ok
	}

	for i := range s.Desks {
		if d := &s.Desks[i]; d.Last != nil && (serviceRemoved(*d.Last) || slices.ContainsFunc(d.Before, serviceRemoved)) {
			d.Last = nil
			d.Before = nil
		}
	}

	s.dropOwnMoves(func(o OwnMove) bool { return serviceRemoved(o.LastMove) })
}
