package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/people"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

// fromFiles sets up an office with "okienko-member keys": a member, and a manager's computer that
// is not one.
func fromFiles(t *testing.T) (member, manager *computer, keys string) {
	t.Helper()
	member, manager, keys = newComputer(t, "back"), newComputer(t, "manager"), t.TempDir()
	shared := fmt.Sprintf("keys: %s\nmembers:\n  back: %s\n", keys, loopback.Address())
	for file, text := range map[string]string{
		member.file:  "id: back\n" + shared,
		manager.file: "id: manager\nmember: false\n" + shared,

		filepath.Join(member.dir, "office.yaml"): string(quiet(t)) + "people:\n  zofia: {name: Zofia Maj, grants: [{role: manager}]}\n",
	} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	member.must("keys")
	manager.must("keys")
	return member, manager, keys
}

// asZofia runs a subcommand that needs her PIN.
func (c *computer) asZofia(subcommand string, flags ...string) *program {
	p := c.start(subcommand, append(flags, "-as", "Zofia Maj")...)
	fmt.Fprintln(p.in, "735281")
	return p
}

// TestAnOfficeSetUpFromFilesHasEveryFeature starts with office.key in a safe, and ends with the
// office restored on another computer, where the same PIN works.
func TestAnOfficeSetUpFromFilesHasEveryFeature(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, manager, keys := fromFiles(t)
	safe := t.TempDir()
	moveKey := func(from, to string) {
		if err := os.Rename(filepath.Join(from, "office.key"), filepath.Join(to, "office.key")); err != nil {
			t.Fatal(err)
		}
	}
	moveKey(keys, safe)
	running := back.start("run")
	back.says(running, "running")
	w := back.window()
	w.Until("the secret for PINs is shared", func(s *office.State) bool { return s.People.Pepper.Shared() })
	back.refuses("okienko-member recovery-key", "backup")
	back.refuses("put office.key into", "recovery-key")

	back.end(running)
	moveKey(safe, keys)
	running = back.start("run")
	w.Until("the office's key is in the log", func(s *office.State) bool { return len(s.Machines.SealedKey()) > 0 })
	moveKey(keys, safe)
	back.refuses("create a recovery key", "change-authority")
	hall := newComputer(t, "hall")
	joined := back.letIn(hall, "hall")
	openOn(w, time.Now())
	w.Must(ask())
	hall.window().Until("the invited member has the ticket", func(s *office.State) bool { return len(s.Queue.Tickets) == 1 })

	w.Must(zofiasPIN(t, w, keys))
	paper := filepath.Join(safe, "recovery.txt")
	making := manager.asZofia("recovery-key", "-recovery-file", paper)
	manager.says(making, "The recovery key is in")
	<-making.ended
	manager.says(manager.asZofia("recovery-key"), "pass -replace")
	copied := back.says(back.start("backup", "-to", safe), "verified too:\n(.+)\n")
	w.Close()
	hall.end(joined)
	back.end(running)

	fresh := newComputer(t, "fresh")
	fresh.must("restore", "-from", copied, "-key", paper)
	fresh.says(fresh.start("run"), "running")
	fresh.window().Until("the ticket is restored", func(s *office.State) bool { return len(s.Queue.Tickets) == 1 })
	fresh.says(fresh.asZofia("revoke", "-machine", "back"), "back was removed")
}

// TestSubcommandsNeedNoPINWhileTheQueueNeedsNone uses the subcommands that change computers, and an
// office file without people, in an office whose manager has set the first PIN.
func TestSubcommandsNeedNoPINWhileTheQueueNeedsNone(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, _, keys := fromFiles(t)
	running := back.start("run")
	back.says(running, "running")
	w := back.window()
	w.Until("the office's key and the secret for PINs", func(s *office.State) bool {
		return s.People.Pepper.Shared() && len(s.Machines.SealedKey()) > 0
	})
	pin := zofiasPIN(t, w, keys)
	w.Must(people.SetFirstPIN{Person: pin.Person, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier})

	back.must("recovery-key", "-recovery-file", filepath.Join(t.TempDir(), "recovery.txt"))
	hall := newComputer(t, "hall")
	back.letIn(hall, "hall")
	w.Until("the display is registered", func(s *office.State) bool { return len(s.Machines.Machines) == 2 })
	back.must("revoke", "-machine", string(w.State().Machines.Machines[1].ID))
	back.must("change-authority")

	back.end(running)
	withoutPeople := regexp.MustCompile(`revision: \d+`).ReplaceAll(quiet(t), []byte("revision: 99"))
	if err := os.WriteFile(filepath.Join(back.dir, "office.yaml"), withoutPeople, 0o600); err != nil {
		t.Fatal(err)
	}
	back.start("run")
	w.Until("the file is adopted with the manager", func(s *office.State) bool {
		return s.Queue.Plan.Revision == 99 && s.People.ProtectedButForQueue(&s.Queue.Plan)
	})
}

// zofiasPIN returns the command that gives Zofia the PIN which asZofia types.
func zofiasPIN(t *testing.T, w *clustertest.Window, keys string) people.SetPIN {
	t.Helper()
	identity, err := cluster.LoadIdentity(keys, "back")
	if err != nil {
		t.Fatal(err)
	}
	set, err := secrets.New(identity.SealingKey()).SetPIN("zofia", w.State().People.Pepper, "735281")
	if err != nil {
		t.Fatal(err)
	}
	return set
}
