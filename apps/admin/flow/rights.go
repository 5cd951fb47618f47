package flow

import (
	"slices"

	"okienko/office"
	"okienko/office/plan"
)

// hasScreens reports whether all of the office's programs know information screens.
func (m Model) hasScreens() bool { return m.office.level >= office.SignageLevel }

// mayAny reports whether the person at the window has one of these rights anywhere.
func (m Model) mayAny(rights ...plan.Right) bool {
	return !m.auth.NeedsPIN() || m.auth.MayAny(rights...)
}

// editsContent reports whether the person at the window writes or approves for the screens.
func (m Model) editsContent() bool {
	return m.cfg.OnlyEdits || m.hasScreens() && m.mayAny(plan.WriteContent, plan.PublishContent)
}

// managesScreens reports whether the person at the window has a use for the tab about screens.
func (m Model) managesScreens() bool {
	return m.hasScreens() && m.mayAny(plan.EditDisplays, plan.RaiseAlerts, plan.PublishContent)
}

// hasOnly reports whether the person who has signed in has no rights but some of these.
func (m Model) hasOnly(rights ...plan.Right) bool {
	return m.auth.NeedsPIN() && !slices.ContainsFunc(m.auth.Rights(), func(r plan.Right) bool { return !slices.Contains(rights, r) })
}

// runsOffice is false for somebody who is here only for what the screens show, such as the head of a
// culture centre. She is spared the tabs and alarms of the queues.
func (m Model) runsOffice() bool {
	if m.cfg.OnlyEdits {
		return false
	}
	worksWithScreens := m.editsContent() || m.managesScreens()
	isOnlyForScreens := worksWithScreens && m.hasOnly(plan.WriteContent, plan.PublishContent, plan.RaiseAlerts)
	return !isOnlyForScreens
}
