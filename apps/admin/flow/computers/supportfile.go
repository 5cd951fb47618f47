package computers

import (
	"fmt"
	"slices"
	"strings"

	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// SaveSupportFile asks for a file for support, with the logs of the given programs' machines. The result
// is FileSaved.
type SaveSupportFile struct {
	Logs   []Order
	Checks string // of every computer, in English and without names
}

// FileSaved reports where a file was saved, or why it was not.
type FileSaved struct {
	Path       string
	ForSupport bool
	Failure
}

// supportRequest returns the request for a support file, with an order for the logs of each program
// that the user may read.
func (f fleet) supportRequest() (s SaveSupportFile) {
	s.Checks = f.checksForSupport()
	// Reading other computers' logs takes the same right as renaming them.
	if f.env.Forbids(machines.RenameMachine{}) != nil {
		return s // only this computer's logs
	}

	for _, machine := range f.list {
		ask := func(p remote.Status) {
			s.Logs = append(s.Logs, Order{remote.Order{Machine: machine.ID, Program: p.Program, Action: remote.Logs}, p.Member})
		}
		if p, runs := f.programs.mainReport(machine); runs && machine.ID != f.env.Self && p.Program != remote.Service {
			ask(p)
		}
		if p, runs := f.programs.report(machine.ID, remote.Service); runs { // its folder may be another than the window's
			ask(p)
		}
	}
	return s
}

// checksForSupport returns every computer's check as English text. It identifies the computers by
// their IDs, since they are often named after people.
func (f fleet) checksForSupport() string {
	f.env.Lang = "en" // f is a copy
	f.list = slices.Clone(f.list)
	for i, machine := range f.list {
		f.list[i].Name = string(machine.ID)
	}

	var text strings.Builder
	for _, machine := range f.list {
		fmt.Fprintf(&text, "%s (%s)\n", machine.ID, machine.Role)
		for _, l := range f.check(machine) {
			fmt.Fprintf(&text, "  %-9s %-9s %s\n", l.topic, l.verdict, i18n.Localize(f.env.Lang, l.text))
		}
	}
	return text.String()
}

func (m *Model) onFileSaved(f FileSaved) {
	if at := m.nav.Current(); at == rollingOut || at == inviting { // these pages save an invitation as a file
		m.invite.isRequested = false
	}

	if f.Reason != "" {
		m.warnOfFailure(f.Failure)
		return
	}
	if f.ForSupport {
		m.nav.Inform(phrase.T("admin.line_support_saved", "Path", f.Path))
		return
	}

	m.onAnswerFileSaved(f.Path)
}
