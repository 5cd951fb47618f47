package setup

import (
	"slices"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// There are two ways to put a plan in force: applying the draft, and undoing, which brings back the
// previous plan. Both end in [Model.save], which sends the command queue.AdoptPlan. The "next plan"
// is the draft or the previous plan, depending on the open page.

// apply sends the draft to the office unless something blocks it. It requires a second press if the
// draft would leave a service that residents cannot get, erase names from the history sooner, or
// open the office on Poland's holidays.
func (m *Model) apply(isSecondPress bool) {
	m.openReview()
	switch why := m.applyBlocker(); {
	case !why.Empty():
		m.nav.Warn(why)
	case !isSecondPress && slices.ContainsFunc(m.newOmissions(), func(l omission) bool { return l.turnsAway }):
		m.askAgain(applyID, phrase.T("setup.line_apply_again"))
	case !isSecondPress && m.erasesMore(&m.draft):
		m.askAgain(applyID, phrase.T("names.apply_again"))
	case !isSecondPress && m.opensPolishHolidays():
		m.askAgain(applyID, phrase.T("review.holidays_again"))
	default:
		m.save()
	}
}

// opensPolishHolidays reports whether the draft's own list of holidays opens an office in Poland on a public one.
func (m *Model) opensPolishHolidays() bool {
	return m.draft.Hours.Holidays.Own && !m.draft.Abroad() && m.reviewDays().OpensHolidays()
}

// applyBlocker returns why a valid draft cannot be applied now, or empty text if it can. The
// reasons are an incomplete privacy notice, an office that never opens, and the removal of
// something in use.
func (m *Model) applyBlocker() phrase.Text {
	switch {
	// StartsUntold means that the draft starts online booking while the privacy notice is
	// incomplete.
	case m.draft.StartsUntold(&m.base):
		return phrase.T("setup.line_untold")
	case isNeverOpen(m.draft):
		return phrase.T("setup.line_never_open")
	}

	for _, c := range Changes(&m.base, &m.draft, m.activity, m.lang) {
		if c.BlocksApply {
			return c.Detail
		}
	}
	return phrase.Text{}
}

// discard drops all changes, on the second press.
func (m *Model) discard(isSecondPress bool) {
	switch {
	case m.nav.Busy(): // the changes have been sent, and may yet be applied
		m.nav.Warn(phrase.T("sending.busy"))
	case !isSecondPress:
		m.askAgain(discardID, phrase.Plural("setup.line_discard_again", m.changeCount()))
	default:
		m.replaceDraft(m.base)
		m.openPage(homePageID)
		m.nav.Inform(phrase.T("setup.line_discarded"))
	}
}

// beginUndo opens the review of the previous plan, if there is one.
func (m *Model) beginUndo() {
	if m.nav.AtHome() && m.previous.Revision > 0 {
		m.openPage(undoPageID)
	}
}

// isUndo reports whether the review of the previous plan is open, or a page above it.
func (m Model) isUndo() bool { return m.nav.Contains(undoPageID) }

// nextPlan returns the plan that the current page would put in force.
func (m Model) nextPlan() plan.Plan {
	if m.isUndo() {
		return m.previous
	}
	return m.draft
}

// planToSend returns nextPlan as it is sent: with its own calendar, which the office will merge with
// the one in force. nextPlan is for showing, and has the result of that merge already.
func (m Model) planToSend() plan.Plan {
	if m.isUndo() {
		return m.plans.Previous
	}
	return m.asWritten(m.draft)
}

// save sends the next plan to the office. If the plan cancels appointments, the first call only
// opens the page that lists them, whose button calls save again. A plan that would lock the user
// out is refused.
func (m *Model) save() {
	switch why := m.lockOutReason(); {
	case !why.Empty():
		m.nav.Warn(why)
	case m.nav.Current() != displacedPageID && len(m.displacedBookings()) > 0:
		m.openPage(displacedPageID)
	case m.isUndo():
		m.adopt(m.planToSend(), page.StatusLine{Text: phrase.T("setup.line_undone")})
	default:
		m.editDraft(m.pruneDays)
		m.editDraft(finalize)
		done := page.StatusLine{Text: phrase.T("setup.line_applied"), Action: page.Button(undoID, phrase.T("setup.do_undo_now"), "")}

		// Revision 0 means that this is the office's first plan, which cannot be undone.
		if m.base.Revision == 0 {
			done = page.StatusLine{Text: m.readyNotice(m.draft)}
		}
		m.adopt(m.planToSend(), done)
	}
}

// finalize assigns IDs to new items and sorts closures, special days and absences.
func finalize(p *plan.Plan) {
	edit.Name(p)
	sortDays(&p.Hours)
	for i := range p.Sites {
		sortDays(&p.Sites[i].Hours)
	}
	for i := range p.Units {
		sortDays(&p.Units[i].Hours)
	}
	slices.SortStableFunc(p.Absences, func(a, b plan.Absence) int { return legacydates.CompareDates(a.From, b.From) })
}

// adoptCommand returns the command that makes p the office's next plan.
func (m Model) adoptCommand(p plan.Plan) queue.AdoptPlan {
	p.Revision = m.base.Revision + 1
	return queue.AdoptPlan{Plan: p}
}

// isNeverOpen reports whether the office has neither weekly hours nor special days.
func isNeverOpen(p plan.Plan) bool {
	return p.Hours.Week == (plan.Plan{}).Hours.Week && len(p.Hours.Special) == 0
}

// adopt sends p as the office's next plan. done is shown on success.
func (m *Model) adopt(p plan.Plan, done page.StatusLine) {
	c := m.adoptCommand(edit.Clone(p))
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
			if m.files.isForCalendar && shown == section.Hours {
				m.request(section.Open{NavItem: section.Hours, Item: calendareditor.AppliedItem})
			}
		}
		m.files.isForCalendar = false
		m.nav.SetNotice(outcome.Job) // the line that adopt was given as done
	case outcome.Refusal != nil && outcome.Refusal.Code == queue.OldPlan: // somebody else's plan was adopted first
		m.nav.Warn(phrase.T("setup.line_old"))
	}
}
