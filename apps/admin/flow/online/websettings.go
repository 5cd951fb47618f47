package online

import (
	"cmp"
	"maps"

	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// The settings for HTTPS and the accessibility statement are stored on the web computer, not in the
// office's log. This file sends them there and handles the answer.

// ChangeSettings asks a web computer to apply new settings. The result is SettingsChanged.
type ChangeSettings struct {
	Computer  Computer
	Serving   *remote.ListenSettings // nil leaves it unchanged
	Statement *remote.Statement      // likewise

	Files          []string // of a new certificate, which must be valid for Host
	Password       string
	Host           string
	AllowUntrusted bool // even if it is a remote.UntrustedCertificate

	step  stepID      // the step that sent the change
	saved page.Fields // that step's edits
}

// SettingsChanged is the result of ChangeSettings. If Problem is set, the old settings stay.
type SettingsChanged struct {
	Change  ChangeSettings
	Problem remote.Problem
}

// sendChange sends a change to the chosen computer. ids are the fields whose edits the change
// contains.
func (m *Model) sendChange(c ChangeSettings, ids ...string) {
	if m.savingStep != "" {
		m.nav.Warn(phrase.T("sending.busy"))
		return
	}

	c.Computer = m.chosenComputer()
	c.step = m.current
	c.saved = page.Fields{}
	for _, id := range ids {
		if text, typed := m.typed[id]; typed {
			c.saved[id] = text
		}
	}

	m.savingStep = m.current
	m.failedChange = SettingsChanged{}
	m.nav.ClearNotice()
	m.request(c)
}

func (m *Model) onSettingsChanged(result SettingsChanged) {
	m.savingStep = ""
	m.retest()

	if result.Problem.IsSet() {
		// Only what mayOverrule and shownVerdict need is kept, and not the password.
		change := ChangeSettings{step: result.Change.step, Files: result.Change.Files}
		m.failedChange = SettingsChanged{Change: change, Problem: result.Problem}
		if m.current != result.Change.step {
			m.nav.Warn(failure(result.Problem).text)
		}
		return
	}

	// Until the next test, the form must not fall back to the old values.
	if report, known := m.tests.Reports[result.Change.Computer.ID]; known {
		report.Serving = *cmp.Or(result.Change.Serving, &report.Serving)
		report.Statement = *cmp.Or(result.Change.Statement, &report.Statement)
		report.Chosen = report.Chosen || result.Change.Serving != nil
		m.tests.Reports = maps.Clone(m.tests.Reports)
		m.tests.Reports[result.Change.Computer.ID] = report
	}

	m.onSaved(job{phrase.T("online.saved"), result.Change.saved})
	m.request(feed.Send{Command: result.Change.record()})
}

// record returns the command that notes the change in the history. The web computer stores these
// settings, so no other command mentions them.
func (c ChangeSettings) record() machines.RecordWebChange {
	r := machines.RecordWebChange{Machine: c.Computer.ID, Setting: machines.WebServing}
	switch {
	case c.Statement != nil:
		r.Setting = machines.WebStatement
	case c.Files != nil || c.Serving != nil && c.Serving.Automatic.Name != "":
		r.Setting = machines.WebCertificate
	}
	return r
}
