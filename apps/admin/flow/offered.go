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
	return !m.auth.Guarded() || m.auth.MayAny(rights...)
}

// editsContent reports whether the person at the window writes or approves for the screens.
func (m Model) editsContent() bool {
	return m.hasScreens() && m.mayAny(plan.WriteContent, plan.PublishContent)
}

// runsOffice is false for somebody who is here only for the screens' content, such as the head of a
// culture centre. She is spared the tabs and alarms of the queues.
func (m Model) runsOffice() bool {
	other := func(r plan.Right) bool { return r != plan.WriteContent && r != plan.PublishContent }
	return !m.auth.Guarded() || !m.editsContent() || slices.ContainsFunc(m.auth.Rights(), other)
}
