package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

// twoPeople is the part of an office file that lists a manager and a clerk.
const twoPeople = `people:
  zofia: {name: Zofia Maj, grants: [{role: manager}]}
  anna: {name: Anna Lis, grants: [{role: clerk}]}
`

// everybodysPIN is the PIN that pinFor sets.
const everybodysPIN = "735281"

// fromFiles sets up an office with "okienko-member keys": a member, and a manager's computer that
// is not one.
func fromFiles(t *testing.T) (member, manager *computer, keys string) {
	t.Helper()
	member, manager, keys = newComputer(t, "back"), newComputer(t, "manager"), t.TempDir()
	shared := fmt.Sprintf("keys: %s\nmembers:\n  back: %s\n", keys, loopback.Address())
	for file, text := range map[string]string{
		member.file:  "id: back\n" + shared,
		manager.file: "id: manager\nmember: false\n" + shared,

		filepath.Join(member.dir, "office.yaml"): string(quiet(t)) + twoPeople,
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
	fmt.Fprintln(p.in, everybodysPIN)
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

	w.Must(back.pinFor("zofia", w))
	paper := filepath.Join(safe, "recovery.txt")
	making := manager.asZofia("recovery-key", "-recovery-file", paper)
	manager.says(making, "The recovery key is in")
	<-making.ended
	manager.says(manager.asZofia("recovery-key"), "pass -replace")
	if replaced := w.State().Machines.KeyReplacement; replaced.At != 0 {
		t.Errorf("got the record %+v, want none of a key that a manager has made", replaced)
	}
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

// TestTheFirstPINCountsInTheTerminal follows an office whose manager has set the first PIN, and has
// not required PINs for the queue.
func TestTheFirstPINCountsInTheTerminal(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, laptop, _ := fromFiles(t)
	running := back.start("run")
	back.says(running, "running")
	w := back.window()
	w.Until("the office's key and the secret for PINs", func(s *office.State) bool {
		return s.People.Pepper.Shared() && len(s.Machines.SealedKey()) > 0
	})

	// Before the first PIN, a script is asked for none.
	safe := t.TempDir()
	back.must("recovery-key", "-as", "Zofia Maj", "-recovery-file", filepath.Join(safe, "lost.txt"))
	back.setsFirstPIN("zofia", w)
	w.Must(back.pinFor("anna", w))

	for _, args := range [][]string{{"invite", "-name", "laptop"}, {"revoke", "-machine", "back"}, {"change-authority"}} {
		back.refuses("pass your name with -as", args[0], args[1:]...)
		asClerk := back.start(args[0], append(args[1:], "-as", "Anna Lis")...)
		fmt.Fprintln(asClerk.in, everybodysPIN)
		back.says(asClerk, "needs the right edit_machines")
	}

	// A script pipes the PIN, and redirects the answer file.
	script := exec.Command(os.Args[0], "invite", "-name", "desks", "-places", "2", "-as", "Zofia Maj", back.file)
	script.Env = append(os.Environ(), asProgram+"=1")
	script.Stdin = strings.NewReader(everybodysPIN + "\n")
	answers, err := script.Output()
	if err != nil {
		t.Fatal(err)
	}
	desk := newComputer(t, "desk")
	desk.must("join", "-answers", desk.writes("answers.yaml", string(answers)))
	deskRunning := desk.start("run")
	desk.works()

	// If PIN and key are both lost, a trusted member replaces the key. A computer without data cannot.
	paper := filepath.Join(safe, "recovery.txt")
	laptop.refuses("on a staff computer that stores the office's data", "recovery-key", "-replace", "-recovery-file", paper)
	desk.says(desk.start("recovery-key", "-replace", "-recovery-file", paper), "Every manager will be warned")
	w.Until("the office's key is sealed to the desk's new recovery key", func(s *office.State) bool {
		return s.Machines.KeyReplacement.At > 0 && slices.Contains(joining.SealedTo(s.Machines.SealedKey()), s.Machines.Recovery)
	})

	deskID := w.State().Machines.KeyReplacement.Machine
	back.says(back.asZofia("revoke", "-machine", string(deskID)), "was removed")
	desk.end(deskRunning)
	back.says(back.asZofia("change-authority"), "The office has a new key")

	// An office file changes the rest of the plan, but makes no manager.
	back.end(running)
	file := regexp.MustCompile(`revision: \d+`).ReplaceAllString(string(quiet(t)), "revision: 99")
	back.writes("office.yaml", file+strings.ReplaceAll(twoPeople, "clerk", "manager"))
	running = back.start("run")
	back.says(running, "sign in to Management and load it there")
	w.Until("the file is adopted", func(s *office.State) bool { return s.Queue.Plan.Revision == 99 })
	if s := w.State(); s.Queue.Plan.IsPermanentManager("anna") || !s.People.ProtectedButForQueue(&s.Queue.Plan) {
		t.Errorf("the file has changed the people to %+v", s.Queue.Plan.People)
	}

	// After a fire, nothing needs a PIN.
	back.must("open-day")
	copied := back.says(back.start("backup", "-to", safe), "verified too:\n(.+)\n")
	w.Close()
	back.end(running)
	back.must("recover", "-key", paper, "-yes", "-anyway")

	fresh := newComputer(t, "fresh")
	fresh.must("restore", "-from", copied, "-key", paper)
	fresh.says(fresh.start("run"), "running")
	fresh.works()
	m, err := config.ReadMachine(fresh.file)
	if err != nil {
		t.Fatal(err)
	}
	newComputer(t, "spare").must("admit", "-key", paper, "-name", "spare", "-at", m.Listen)
}

// writes writes a file into the computer's folder, and returns its path.
func (c *computer) writes(name, text string) string {
	c.t.Helper()
	file := filepath.Join(c.dir, name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		c.t.Fatal(err)
	}
	return file
}

// pinFor returns the command that gives a person everybodysPIN. w is a window on this computer.
func (c *computer) pinFor(person plan.PersonID, w *clustertest.Window) people.SetPIN {
	c.t.Helper()
	s, err := readSettings(c.file)
	if err != nil {
		c.t.Fatal(err)
	}
	set, err := secrets.New(s.identity.SealingKey()).SetPIN(person, w.State().People.Pepper, everybodysPIN)
	if err != nil {
		c.t.Fatal(err)
	}
	return set
}

// setsFirstPIN protects the office, and signs the person in at w.
func (c *computer) setsFirstPIN(person plan.PersonID, w *clustertest.Window) {
	c.t.Helper()
	pin := c.pinFor(person, w)
	w.Must(people.SetFirstPIN{Person: pin.Person, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier})
}
