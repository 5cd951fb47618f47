package flow

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/attention"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The status line is at the top of every page, even at a locked window. It shows the calls for help
// and the alerts, or else the most pressing warning, and opens the list of all warnings. This file
// first decides what the line is about, and then fills it in.

const attentionKey = "Ctrl+I"

// statusKind says what the status line is about.
type statusKind int

const (
	statusBlank     statusKind = iota // it has nothing to say, and cannot say that all is well
	statusEmergency                   // a call for help or an alert
	statusListOpen                    // the list of warnings is open, so the line does not repeat it
	statusWarning
	statusAllWell
)

// statusKind returns the most pressing thing that the status line can say.
func (m Model) statusKind(hasEmergency, hasWarning bool) statusKind {
	// "All is well" needs a user who would see every warning. A new office's risks are hidden.
	seesAllWarnings := !m.isSignedOut() && m.runsOffice() && !m.showsFirstSetup()

	switch {
	case hasEmergency:
		return statusEmergency
	case m.showsWarningList():
		return statusListOpen
	case hasWarning:
		return statusWarning
	case seesAllWarnings && m.hasState() && m.computers.KnowsHealth():
		return statusAllWell
	}
	return statusBlank
}

func (m Model) offersWarningList() bool {
	return m.offers(section.Attention) && !m.screens.ShowsEmergencyPages()
}

func (m Model) showsWarningList() bool { return m.tab == section.Attention && m.offersWarningList() }

// status returns the status line. Risks that the office has accepted are not counted.
func (m Model) status(warnings []section.Warning) *page.Status {
	warnings = slices.DeleteFunc(slices.Clone(warnings), func(w section.Warning) bool { return w.IsAccepted })
	isForScreens := !m.isSignedOut() && !m.runsOffice()
	s := &page.Status{Count: len(warnings), IsTransient: isForScreens || m.showsFirstSetup()}

	calls, answer := m.helpTexts()
	emergencies := append(calls, m.screens.AlertTexts(m.env())...)
	kind := m.statusKind(len(emergencies) > 0, len(warnings) > 0)
	switch kind {
	case statusBlank:
		return s
	case statusEmergency:
		s.IsEmergency = true
		s.Severity = page.Alarm
		s.Text = m.emergencyText(emergencies)
		s.Action = answer
		if answer.ID == "" && m.offersEndOfAlert() {
			s.Action = frameButton(endAlertID, "alert.do_end", "", "")
		}
	case statusListOpen: // no text
	case statusWarning:
		headline := attention.Headline(warnings)
		s.Severity = headline.Severity.Weight()
		s.Text = headline.Text
	case statusAllWell:
		s.Text = phrase.T("attention.nothing")
	}

	if m.offersWarningList() {
		s.Open = page.Button(string(section.Attention), warningListLabel(kind, len(warnings)), "")
		s.Open.Value = attentionKey
		s.Open.On = m.showsWarningList()
	}
	return s
}

// emergencyText joins the calls and alerts. During an outage they may be out of date, so the text
// then names the outage too.
func (m Model) emergencyText(texts []phrase.Text) phrase.Text {
	for _, outage := range m.computers.OutageWarning(m.env()) {
		texts = append(texts, outage.Text)
	}
	return phrase.Literal(i18n.LocalizeAll(m.prefs.Lang, texts))
}

// warningListLabel returns the label of the button that opens the list of count warnings.
func warningListLabel(kind statusKind, count int) phrase.Text {
	switch {
	case kind == statusEmergency:
		return phrase.T("attention.do_show_others", "Number", strconv.Itoa(count))
	case count > 1:
		return phrase.T("attention.do_show_all", "Number", strconv.Itoa(count))
	}
	return phrase.T("attention.do_show")
}
