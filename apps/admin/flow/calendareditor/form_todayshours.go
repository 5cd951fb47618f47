package calendareditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Other pages can open the calendar's form with an entry filled in. The commonest case is the overview's
// button for today's hours, which this file makes quick: type the hours, and press Enter.

// openFor opens the form for an entry at another page's request. If the entry gives today's hours,
// the hours field gets the focus, since nothing else is left to type.
func (m *Model) openFor(o section.OpenCalendarEntry) {
	m.isForTodaysHours = false
	if m.MustWarn(OpeningAnother) {
		*m = m.Warn(OpeningAnother)
		return
	}

	m.loadEntry(o.Entry)
	if o.IsTodaysHours {
		m.isForTodaysHours = true
		m.focusOn(hoursID)
	}
	if !o.RequiredBecause.Empty() {
		m.form.isTouched = true
		m.nav.Warn(o.RequiredBecause)
	}
}

// addEnterKey lets Enter apply today's hours without the review page, since they are often set in a
// hurry. The calendar page already shows their effects.
func (pb *pageBuilder) addEnterKey() {
	isOnlyToday := pb.form.period().Bounds() == calendar.Range{From: pb.today(), To: pb.today()}
	if pb.isForTodaysHours && pb.form.is(plan.OtherHours) && isOnlyToday {
		apply := pb.button("apply_today", "setup.do_apply", pb.applyUnlessHarmful)
		pb.Page.Keys = append(pb.Page.Keys, builder.WithKey(apply, page.ForwardKey))
	}
}

// applyUnlessHarmful applies the form's entry. It stops at the review page if somebody would lose
// an appointment, or if the entry cannot be applied.
func (m *Model) applyUnlessHarmful() {
	m.reviewForm()
	isReviewed := !m.nav.AtHome()
	if isReviewed && len(m.preview.lost) == 0 && m.preview.blocker.Empty() {
		m.apply()
	}
}
