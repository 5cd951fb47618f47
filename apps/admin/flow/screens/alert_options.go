package screens

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Before an alert is sent, the user chooses its screens, its duration and its sound. This file has that
// page.
//
// An alert's [signage.Audience] selects its screens: all of them (Everywhere), or those of some
// Units, plus single Screens. A unit is an institution with its own screens, such as a library, and
// the unit "" is the office itself. Tags then narrow the selection to the screens with all those tags.
// The alert's Sites name a building of the office, whose desks and kiosks it concerns too.

// alertOptionsPage asks on which screens the alert appears, for how long, and with what sound.
func (pb *pageBuilder) alertOptionsPage() {
	draft := &pb.draft
	whyNot := pb.raiseError()
	chooser := screenform.AudienceChooser{
		Plan:    pb.plan,
		Lang:    pb.env.Lang,
		Screens: pb.state.Screens,
		Reached: pb.state.Reached,
		Describe: func(v signage.Screen) (string, phrase.Text) {
			return pb.screenName(v.ID).Literal, pb.unitName(v.Settings.Unit)
		},
	}

	pb.Page.Focus = nextID
	pb.Page.Bar = phrase.T("alert.not_sent_yet")
	pb.Page.Subtitle = pb.buildingsText(pb.draftAlert())
	pb.Heading(pb.titleOf(pb.draftAlert()))

	// Ticking screens by hand drops the building that was chosen on the page before.
	where := pb.Select("audience", "alert.field_where", chooser.Options(&draft.Audience, func() { draft.Sites = nil }))
	where.MultiSelect = true
	where.Value = pb.audienceText(pb.draftAlert())
	pb.Choice("duration", "alert.field_duration", builder.OneOf(draft.Minutes, builder.Setter(&draft.Minutes), durationName, durations(draft.Level)...))
	pb.Checkbox("sound", "alert.with_sound", draft.Sound, builder.Setter(&draft.Sound))
	pb.Checkbox("drill", "alert.do_drill", draft.Drill, builder.Setter(&draft.Drill))
	if draft.isCustom {
		pb.Checkbox("grave", "alert.do_grave", draft.Level == signage.Red, draft.setGrave)
	}

	pb.Warning(whyNot)
	pb.previewColumn()

	pb.FooterButton(pb.Back(pb.back), page.BackKey)
	pb.FooterButton(pb.Button(string(atAlertTexts), phrase.T("alert.do_words"), func() { pb.emergency.Open(atAlertTexts) }), firstKey)
	pb.PrimaryButton(pb.buttonUnless(whyNot, nextID, "screens.do_next", func() {
		draft.Alert = signage.AlertID(pb.newID()) // kept through retries, so that the alert is raised once
		pb.emergency.Open(atAlertConfirm)
	}), page.ForwardKey)
}

// setGrave makes a custom alert as serious as an evacuation, or an ordinary one again.
func (d *alertDraft) setGrave(isGrave bool) {
	if isGrave {
		d.Level = signage.Red
		d.Minutes = untilEnded
	} else {
		d.Level = signage.Orange
		d.Minutes = 60
	}
}

// durations returns the durations, in minutes, that are offered for an alert of the given level.
func durations(l signage.Level) []int {
	if l == signage.Red {
		return []int{5, 15, 60, untilEnded}
	}
	return []int{5, 15, 60, 4 * 60, restOfDay}
}

func durationName(minutes int) phrase.Text {
	switch {
	case minutes == untilEnded:
		return phrase.T("alert.until_ended")
	case minutes == restOfDay:
		return phrase.T("alert.rest_of_day")
	case minutes%60 == 0:
		return phrase.Plural("common.hours", minutes/60)
	}
	return phrase.Plural("common.minutes", minutes)
}

// audienceText describes the screens that an alert reaches, by their number and their names or
// units.
func (m *Model) audienceText(alert signage.Alert) string {
	a := alert.Audience
	if m.hasNoScreens(alert) {
		return m.localize(phrase.T("noscreens.where"))
	}

	reached := m.state.Reached(a)
	count := m.localize(phrase.Plural("audience.screens", len(reached)))
	if len(reached) == len(m.state.Screens) {
		return m.localize(phrase.T("audience.everywhere")) + " (" + strconv.Itoa(len(reached)) + ")"
	}

	// The screens are named, unless the audience consists of whole units.
	names := builder.Map(reached, func(s signage.Screen) string { return m.display(s.ID).Name })
	if len(a.Screens)+len(a.Tags) == 0 {
		names = builder.Map(a.Units, func(u plan.UnitID) string { return m.unitName(u).Literal })
	}
	return strings.TrimSuffix(count+": "+strings.Join(names, ", "), ": ") // no colon without names
}

// hasNoScreens reports whether an alert reaches no screen and may be raised nevertheless. That is so
// if it is for a whole office or building that has only desks and kiosks, since they get the alert.
// It is false for any other alert that reaches no screen, which is a mistake.
func (m *Model) hasNoScreens(a signage.Alert) bool {
	to := a.Audience
	stopsOfficesCalls := a.StopsCalls() && slices.Contains(to.Units, "") // the unit "" is the office itself
	isForWholePlace := len(a.Sites) > 0 || to.Everywhere || stopsOfficesCalls
	return isForWholePlace && len(to.Tags) == 0 && len(m.state.Reached(to)) == 0
}

// raiseError returns why the draft cannot be raised, or an empty text if it can.
func (m *Model) raiseError() phrase.Text {
	if a := m.draft.Audience; len(m.state.Reached(a)) == 0 && !m.hasNoScreens(m.draftAlert()) {
		return phrase.T("alert.no_screens")
	}
	return m.refusalText(m.raiseCommand())
}
