package setup

import (
	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// There are two ways to put a plan in force: applying the draft, and undoing, which brings back the
// previous plan. Both end in [Model.save], which sends the command queue.AdoptPlan. The "next plan"
// is the draft or the previous plan, depending on the open page.

// apply sends the draft to the office, unless something blocks it or needs a second press.
func (m *Model) apply(isSecondPress bool) {
	m.openReview()
	r := m.review()
	if why := r.Blocker(); !why.Empty() {
		m.nav.Warn(why)
		return
	}
	if question := r.Question(r.Days(m.days)); !question.Empty() && !isSecondPress {
		m.askAgain(applyID, question)
		return
	}
	m.save()
}

// discard drops all changes, on the second press.
func (m *Model) discard(isSecondPress bool) {
	if m.nav.Busy() { // the changes have been sent, and may yet be applied
		m.nav.Warn(phrase.T("sending.busy"))
		return
	}
	if !isSecondPress {
		m.askAgain(discardID, phrase.Plural("setup.line_discard_again", m.draft.ChangeCount()))
		return
	}

	m.replaceDraft(*m.draft.Base())
	m.openPage(homePageID)
	m.nav.Inform(phrase.T("setup.line_discarded"))
}

// askAgain shows a warning and requires a button to be pressed again, with no input in between.
func (m *Model) askAgain(button string, warning phrase.Text) {
	m.nav.Warn(warning)
	m.confirming = button
}

// beginUndo opens the review of the previous plan, if there is one.
func (m *Model) beginUndo() {
	if m.nav.AtHome() && m.draft.CanUndo() {
		m.openPage(undoPageID)
	}
}

// save sends the next plan to the office. If the plan cancels appointments, the first call only opens
// the page that lists them, whose button calls save again. A plan that would lock the user out is refused.
func (m *Model) save() {
	r := m.review()
	if why := r.LockOut(m.store.Owner()); !why.Empty() {
		m.nav.Warn(why)
		return
	}
	if m.nav.Current() != displacedPageID && len(r.Displaced()) > 0 {
		m.openPage(displacedPageID)
		return
	}
	if m.isUndo() {
		m.adopt(m.planToSend(), page.StatusLine{Text: phrase.T("setup.line_undone")})
		return
	}

	m.draft.Finish(m.office.Time(), m.office.History.Latest)
	if !m.draft.HasBase() { // the first plan cannot be undone
		m.adoptFirst(m.planToSend())
		return
	}
	undo := page.Button(undoID, phrase.T("setup.do_undo_now"), "")
	m.adopt(m.planToSend(), page.StatusLine{Text: phrase.T("setup.line_applied"), Action: undo})
}

// saveAnyway saves the next plan from the list of the residents whom it displaces, once the user has
// answered whether to keep the appointments that can be kept.
func (m *Model) saveAnyway(list displaced.List) {
	if why := m.displacedList.MissingAnswer(list.Keepable); !why.Empty() {
		m.nav.Warn(why)
		return
	}
	m.save()
}

// planToSend returns the next plan with its own calendar, which the office will merge with the calendar
// in force.
func (m *Model) planToSend() plan.Plan {
	if m.isUndo() {
		return m.draft.PreviousToSend()
	}
	return m.draft.ToSend()
}

// adopt sends p as the office's next plan. done is shown on success.
func (m *Model) adopt(p plan.Plan, done page.StatusLine) {
	c := draft.AdoptCommand(m.draft.Base(), edit.Clone(p))
	c.KeepBookings = m.nav.Current() == displacedPageID && m.displacedList.Keeps()
	m.request(m.nav.Send(done, c)...)
}

// onOutcome handles the office's response to AdoptPlan, however late it comes. shown is the
// selected item of the sidebar. The new plan itself arrives separately, in a feed.Update.
func (m *Model) onOutcome(outcome nav.Outcome[page.StatusLine], shown section.NavItem) {
	switch {
	case outcome.Done:
		if m.nav.Contains(reviewPageID) || m.nav.Contains(undoPageID) || m.nav.Contains(guidePageID) {
			m.openPage(homePageID)

			// The draft changed days that only the calendar shows, so the user is taken there.
			if m.leadsToCalendar && shown == section.Hours {
				m.request(section.Open{NavItem: section.Hours, Item: calendareditor.AppliedItem})
			}
		}
		m.leadsToCalendar = false
		m.nav.SetNotice(outcome.Job) // the line that adopt was given as done
	case outcome.Refusal != nil && outcome.Refusal.Code == queue.OldPlan: // somebody else's plan was adopted first
		m.nav.Warn(phrase.T("setup.line_old"))
	}
}
