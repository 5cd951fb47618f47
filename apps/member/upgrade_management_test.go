package main

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/section"
	"okienko/cluster/clustertest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/virtual"
)

// management is the manager's window at a computer whose member runs.
type management struct {
	t      *testing.T
	office *clustertest.Window
	model  flow.Model
}

// tell passes messages to the window, and sends its commands to the office.
func (m *management) tell(msgs ...flow.Msg) {
	m.t.Helper()
	for _, msg := range msgs {
		var intents []flow.Intent
		m.model, intents = flow.Update(m.model, msg)
		for _, intent := range intents {
			if send, isCommand := intent.(feed.Send); isCommand {
				m.tell(feed.Answered{Tag: send.Tag, Answer: office.Answer{Events: m.office.Must(send.Command)}})
			}
		}
	}
}

func (m *management) refresh() {
	s := m.office.State()
	m.tell(feed.Contact{Current: true}, feed.Update{State: s, Now: s.Queue.Now})
}

// opens presses a line of the sidebar, and reports whether its page is shown.
func (m *management) opens(entry section.NavItem) bool {
	m.tell(page.Pressed{ID: string(entry)})
	for _, line := range m.model.Page().Frame.NavItems {
		if line.On {
			return line.ID == string(entry)
		}
	}
	return false
}

// A restored office stays at its backup's feature level, because the backup lists computers that
// have never run today's program.
func TestManagementWorksOnceTheLostComputersOfABackupAreRemoved(t *testing.T) {
	eachSample(t, finishUpgrade)

	t.Run("format1", func(t *testing.T) {
		virtual.Test(t, func(t *testing.T) {
			old := format1(t)
			key, err := readRecoveryKey(filepath.Join(old.dir, "recovery.txt"))
			old.noError(err)
			_, state, err := readBackup(filepath.Join(old.dir, "office.backup"), key)
			old.noError(err)
			finishUpgrade(t, sample{backup: "office.backup", soonAfter: state.Queue.Now.Time().Add(5 * time.Minute)}, old)
		})
	})
}

func finishUpgrade(t *testing.T, s sample, old *computer) {
	fresh := newComputer(t, "fresh")
	fresh.restoreAt(s.soonAfter, filepath.Join(old.dir, s.backup), filepath.Join(old.dir, "recovery.txt"))
	w := fresh.goesOnAt(s.soonAfter)

	var self machines.ID
	var lost []machines.Machine
	for _, computer := range w.State().Machines.Machines {
		if computer.Name == fresh.name {
			self = computer.ID
		} else if computer.RunsProgram() {
			lost = append(lost, computer)
		}
	}

	m := &management{t: t, office: w, model: flow.New(flow.Config{Languages: []string{"en"}, Self: self})}
	m.refresh()
	if m.opens(section.Services) || !m.opens(section.Backups) || !m.opens(section.Computers) {
		t.Fatalf("got the sidebar %+v, want only Computers and Backups", m.model.Page().Frame.NavItems)
	}

	for _, computer := range lost {
		note, _ := m.model.Page().Block("old_office")
		if advice := i18n.Localize("en", note.Hint); !strings.Contains(advice, computer.Title()) {
			t.Errorf("got the advice %q, want it to name %s", advice, computer.Title())
		}
		m.tell(
			page.Picked{ID: "machines", Row: string(computer.ID)},
			page.Pressed{ID: "remove"},
			page.Typed{ID: "name", Text: computer.Title()},
			page.Pressed{ID: "next"},
		)
	}

	w.Until("the level has risen without a trial", func(s *office.State) bool { return s.Machines.Level == office.Level })
	m.refresh()
	for _, entry := range []section.NavItem{section.Now, section.Appointments, section.Content, section.Services, section.Hours, section.People} {
		if !m.opens(entry) {
			t.Errorf("%s does not open after the upgrade", entry)
		}
	}
}
