package flow

import (
	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/office/calendar"
)

// holidayWarnings returns the warnings about days off on which the office may be open by mistake.
func (m Model) holidayWarnings() (all []section.Warning) {
	if !m.hasState() {
		return nil
	}

	today := calendar.DateOf(m.now.Time(), m.cfg.Zone)
	if why := inconsistency.HolidayWarning(&m.office.plan, today); !why.Empty() && m.editsHours() {
		link := section.Link("setup.part.holidays", section.Hours, setup.HolidaysItem)
		all = append(all, section.NewWarning("holidays", section.Risk, why, link))
	}
	if why := m.dates.UnexpectedOpeningWarning(m.env()); !why.Empty() {
		link := section.Link("setup.part.calendar", section.Hours, calendareditor.Item)
		all = append(all, section.NewWarning("open_days", section.Risk, why, link))
	}
	return all
}
