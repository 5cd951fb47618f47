package online

import (
	"fmt"
	"strconv"

	"okienko/internal/status/remote"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The verdicts of the checklist rest on one shared test, which the window runs in the background.
// This file requests that test whenever its inputs have changed, and keeps the newest result.

// RunChecks asks the web computers how they are set up, requests a page from the address, and looks
// for a free appointment. The result is ChecksDone.
type RunChecks struct {
	Tag       int
	Computers []Computer // those that run
	Address   string     // empty if there is none
	Services  []plan.ServiceID
}

// ChecksDone is the result of RunChecks.
type ChecksDone struct {
	Tag      int
	Reports  map[machines.ID]remote.WebReport
	Silent   map[machines.ID]remote.Problem // why the other computers have given no report
	Probe    *remote.ProbeResult            // nil without an address or a report
	FreeSlot FreeSlot
}

// FreeSlot is a time that a resident could book now. It is zero if there is none.
type FreeSlot struct {
	Service plan.ServiceID
	At      queue.Moment
	Unknown bool // the office has not answered
}

// testState tracks the runs of RunChecks.
type testState struct {
	ChecksDone        // the last result
	lastTag    int    // the tag of the newest test
	basis      string // the inputs of the newest test; a change calls for another test
	isStale    bool   // the newest test has no result yet, so ChecksDone is outdated
}

// retest makes the next test due.
func (m *Model) retest() { m.tests.basis = "" }

// testIfDue tests again whenever something has changed that the result depends on.
func (m *Model) testIfDue() {
	run := RunChecks{Tag: m.tests.lastTag + 1, Address: m.plan.WebAddress()}
	basis := strconv.Itoa(int(m.plan.Revision))
	for _, computer := range m.computers {
		if status, runs := m.status(computer); runs {
			computer.Via = status.Member
			run.Computers = append(run.Computers, computer)
			basis = fmt.Sprint(basis, computer, status.Version, status.PortClosed, status.CertificateEnds.Unix(), status.Ordering)
		}
	}
	if basis == m.tests.basis {
		return
	}

	run.Services = m.bookable()
	m.tests.lastTag = run.Tag
	m.tests.basis = basis
	m.tests.isStale = true
	m.request(run)
}

func (m *Model) onChecksDone(t ChecksDone) {
	if t.Tag == m.tests.lastTag {
		m.tests.ChecksDone = t
		m.tests.isStale = false
	}
}

// verdictWithoutTest returns the verdict to show while there is no current result, or false if
// there is a result.
func (m Model) verdictWithoutTest() (_ verdict, applies bool) {
	if !m.env.IsConnected {
		return waiting.because("online.no_answer"), true
	}
	return underWay.because("online.testing"), m.tests.isStale
}
