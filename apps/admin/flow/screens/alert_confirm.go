package screens

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// The last page before an emergency alert sums it up and sends it. An alert must neither go out by accident
// nor be lost unnoticed, so this file also watches for the result. m.emergency is the stack of these
// pages, and holds the command that is on its way.

// alertConfirmPage summarizes the alert and sends it. Its button has another position and another
// key than the previous page's, so that neither a double click nor a held Enter raises an alert.
func (pb *pageBuilder) alertConfirmPage() {
	a := pb.draftAlert()
	whyNot := pb.raiseError()
	lead := "alert.sure"
	label := "alert.do_raise"
	if a.Drill {
		lead = "alert.sure_drill"
		label = "alert.do_raise_drill"
	}

	pb.Heading(phrase.T(lead))
	pb.LabelValue("alert.fact_what", pb.titleOf(a))
	pb.LabelValue("alert.field_where", pb.buildingsText(a))
	pb.LabelValue("alert.head_lit", phrase.Literal(pb.audienceText(a)))
	if a.UntilEnded() {
		pb.LabelValue("alert.field_duration", phrase.T("screens.alert_at_most", "Time", pb.momentText(a.Until)))
	} else {
		pb.LabelValue("alert.fact_until", phrase.Literal(pb.momentText(a.Until)))
	}
	pb.LabelValue("alert.fact_sound", soundText(a))

	// Whether desks stop calling tickets matters only if the alert concerns a building with a queue.
	// The site "" stands for any of those. A unit's separate building, such as a school, has none.
	if pb.state.Concerns(a, pb.plan, "") {
		pb.LabelValue("alert.fact_calls", callsText(a))
	}
	pb.Warning(whyNot)

	back := pb.Back(pb.back)
	back.Off = pb.emergency.Busy() // The user must learn whether the alert was raised.
	raise := builder.WithKey(builder.Danger(pb.buttonUnless(whyNot, "raise", label, pb.raise)), secondKey)
	raise.Primary = !raise.Off
	pb.Actions("confirm", raise, back)

	// The result appears beside the button, where the user is looking, and cannot be dismissed.
	if line := pb.emergency.StatusLine(); !line.Text.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "outcome", Severity: line.Severity, Text: line.Text})
	} else {
		pb.SmallPrint(phrase.T("alert.not_sent_yet"))
	}
	pb.previewColumn()
}

func callsText(a signage.Alert) phrase.Text {
	if a.StopsCalls() {
		return phrase.T("alert.calls_stop")
	}
	return phrase.T("alert.calls_go_on")
}

func soundText(a signage.Alert) phrase.Text {
	if a.Sound {
		return phrase.T("alert.with_sound")
	}
	return phrase.T("screens.volume.0")
}

// raise sends the draft, unless the window is offline or is already sending it.
func (m *Model) raise() {
	if !m.env.IsConnected {
		m.emergency.SetNotice(page.StatusLine{Severity: page.Alarm, Text: phrase.T("alert.line_offline")})
	} else if !m.emergency.Busy() { // only this very alert can be on its way
		m.request(m.emergency.Send(job{notice: phrase.T("sending.running")}, m.raiseCommand())...)
	}
}

// checkRaised runs after every message. It leaves the confirmation page once the office has the
// alert, even if the command's result was lost.
//
// If the result is overdue, which the stack of pages shows by a warning while it is still busy,
// checkRaised stops waiting and reports that the alert may be lost. The user can then try again at
// once. The draft keeps its ID, so a second attempt cannot raise the alert twice.
func (m *Model) checkRaised() {
	if !m.isAlerting || m.emergency.Current() != atAlertConfirm {
		return
	}
	if _, raised := m.state.Alert(m.draft.Alert); raised {
		m.showAlertStatus(m.draft.Alert)
	} else if m.emergency.Busy() && m.emergency.StatusLine().Severity == page.Warning {
		m.restartEmergency(atAlertOptions, atAlertConfirm)
		m.emergency.SetNotice(page.StatusLine{Severity: page.Alarm, Text: phrase.T("alert.line_lost")})
	}
}
