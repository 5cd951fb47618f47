package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/office/calendar"
)

// holidayConcerns tells that the list of public holidays runs out.
func (m Model) holidayConcerns() []section.Concern {
	why := setup.HolidayWarning(&m.office.plan, calendar.DateOf(m.now.Time(), m.cfg.Zone))
	if why.Empty() || !m.hasState {
		return nil
	}
	return []section.Concern{section.NewConcern("holidays", section.Risk, why, section.Link("setup.row.holidays", section.Hours, setup.HolidaysItem))}
}
