package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/rejoin"
	"okienko/internal/machine/supervisor"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

// These tests run the system service of an installed computer. An installation stands for the
// computer, account() for one of its users, and orders() for what a window sends to the service.

// installation is a computer with a package. Its own machine file is the service's.
type installation struct {
	*computer
	accounts accounts.Folder
	service  *program
}

// succeed fails the test if any of errs is not nil.
func succeed(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func await(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for until := time.Now().Add(timeout); !ok(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(until) {
			t.Fatalf("waited in vain for %s", what)
		}
	}
}

// install copies the program into a new folder beside an accounts folder, as a package does.
func install(t *testing.T, name string) *installation {
	t.Helper()
	programs := t.TempDir()
	i := &installation{computer: newComputer(t, name), accounts: accounts.Folder(filepath.Join(programs, "accounts"))}
	i.program = filepath.Join(programs, "okienko-member")
	if os.Link(os.Args[0], i.program) != nil {
		text, err := os.ReadFile(os.Args[0])
		syscall.ForkLock.RLock() // a child that inherits the open file would make it busy
		err = errors.Join(err, os.WriteFile(i.program, text, 0o700))
		syscall.ForkLock.RUnlock()
		succeed(t, err)
	}
	succeed(t, os.Mkdir(string(i.accounts), 0o755))
	i.env = []string{"OKIENKO_HOME=" + i.dir}
	return i
}

// boot starts the service, and waits until it takes orders.
func (i *installation) boot() *installation {
	i.t.Helper()
	i.service = i.launch("service", "-home", i.dir, "-answers", filepath.Join(i.dir, "answers.yaml"))
	await(i.t, "the service of "+i.name, func() bool { return i.accounts.Await(i.t.Context()) == nil })
	return i
}

func (i *installation) shutDown() {
	_ = i.service.Process.Signal(syscall.SIGTERM)
	<-i.service.ended
}

// orders gives an order as a window does, and returns the output.
func (i *installation) orders(o accounts.Order, files accounts.Files) (said string, err error) {
	err = i.accounts.Send(i.t.Context(), o, files, func(line string) { said += line + "\n" })
	return said, err
}

// founds makes an office of the example, and returns its recovery key.
func (i *installation) founds() string {
	i.t.Helper()
	first, err := i.orders(accounts.Order{Action: accounts.Found, Name: i.name, Office: "Urząd"}, accounts.Files{accounts.OfficeFile: officeWithPeople(i.t, i.t.TempDir())})
	said, resumeErr := i.orders(accounts.Order{Action: accounts.Resume}, nil)
	_, key, _ := strings.Cut(said, "Key: ")
	if _, err := i.orders(accounts.Order{Action: accounts.Finish, Key: first}, nil); err == nil {
		i.t.Error("the office is finished with a recovery key that was replaced")
	}
	_, finishErr := i.orders(accounts.Order{Action: accounts.Finish, Key: key}, nil)
	succeed(i.t, err, resumeErr, finishErr)
	return strings.TrimSpace(key)
}

// officeWithPeople writes an office file into dir. With people, the office has a secret for their PINs.
func officeWithPeople(t *testing.T, dir string) string {
	t.Helper()
	file := filepath.Join(dir, "office.yaml")
	example, err := os.ReadFile("../../examples/lesznowola/office.yaml")
	succeed(t, err, os.WriteFile(file, append(example, "\npeople:\n  anna: {name: Anna, grants: [{role: manager}]}\n"...), 0o600))
	return file
}

// account returns a user's view of the computer.
func (i *installation) account() *computer {
	i.t.Helper()
	home := i.t.TempDir()
	c := &computer{t: i.t, name: "a user of " + i.name, dir: filepath.Join(home, "okienko"), program: i.program, env: []string{"XDG_CONFIG_HOME=" + home}}
	c.file = machinefile.PathIn(c.dir)
	succeed(i.t, machinefile.Write(c.file, "listen: "+loopback.Address()+"\n"))
	return c
}

// opens does what a window does at its start, and returns its machine.
func (i *installation) opens(account *computer) settings {
	i.t.Helper()
	succeed(i.t, i.accounts.SyncAccount(account.machine()))
	s, err := readSettings(account.file)
	succeed(i.t, err)
	return s
}

func (c *computer) machine() config.Machine {
	c.t.Helper()
	m, err := config.ReadMachine(c.file)
	succeed(c.t, err)
	return m
}

// invitation returns one for a desk, as an answer file does.
func (c *computer) invitation(flags ...string) accounts.Order {
	c.t.Helper()
	file := filepath.Join(c.t.TempDir(), "answers.yaml")
	succeed(c.t, os.WriteFile(file, []byte(c.must("invite", append([]string{"-name", "desk", "-role", "desk", "-places", "2"}, flags...)...)), 0o600))
	a, err := config.ReadAnswerFile(file)
	succeed(c.t, err)
	return accounts.Order{Action: accounts.Join, Code: a.Invitation, At: a.At}
}

// sees waits until the office, as a window of s follows it, satisfies ok.
func sees(t *testing.T, s settings, what string, ok func(officeSnapshot) bool) officeSnapshot {
	t.Helper()
	v := openClient(s)
	defer v.Close()
	defer func() {
		if f := v.latest(); t.Failed() {
			t.Logf("the window sees incarnation %d, the PINs' secret for %v, and %+v", f.register.Incarnation, f.people.Pepper.To, f.register.Machines)
		}
	}()
	await(t, what, func() bool { return v.latest().register.Office != "" && ok(v.latest()) })
	return v.latest()
}

func opensWith(box []byte, key string) bool {
	_, err := joining.Open(box, key)
	return err == nil
}

func opensOfficeKey(f officeSnapshot, key string) bool {
	roots, _ := joining.Certificates([][]byte{f.register.Authorities[len(f.register.Authorities)-1].Certificate})
	_, err := joining.OpenAuthority(f.register.SealedKey(), key, roots)
	return err == nil
}

// speaksRaft reports whether a member keeps a Raft connection of this identity open.
func speaksRaft(t *testing.T, id *cluster.Identity, to cluster.Member) bool {
	conn, err := id.DialTLS(t.Context(), to.Address, to.ID, cluster.ProtocolRaft)
	if err != nil {
		return false
	}
	defer conn.Close()
	_ = conn.SetReadDeadline(time.Now().Add(3 * time.Second))
	_, err = io.Copy(io.Discard, conn)
	return errors.Is(err, os.ErrDeadlineExceeded)
}

func isRefused(err error) bool {
	refused, ok := errors.AsType[*cluster.RefusedError](err)
	return ok && refused.Code == string(office.NotAllowed)
}

func TestAWindowOfAMemberIsOnlyAWindow(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, desk := install(t, "back office").boot(), install(t, "desk").boot()
	back.founds()
	manager := back.account()
	boss := back.opens(manager)
	_, err := desk.orders(manager.invitation(), nil)
	succeed(t, err)

	window := desk.opens(desk.account())
	own, err := readSettings(desk.file)
	succeed(t, err)
	f := sees(t, window, "the window to open the PINs' secret", func(f officeSnapshot) bool {
		return opensWith(f.people.Pepper.Box, window.identity.SealingKey()) && opensOfficeKey(f, own.identity.SealingKey())
	})
	if all := f.register.Present(); len(all) != 2 || !all[1].Keeps || all[1].Keys.Open || f.register.Exposure.Count > 0 {
		t.Errorf("the office has %+v, after %d changes of secrets", all, f.register.Exposure.Count)
	}
	if opensOfficeKey(f, window.identity.SealingKey()) || opensOfficeKey(f, boss.identity.SealingKey()) {
		t.Error("a window opens the office's key")
	}

	first := identity.Members(boss.machine)[0]
	if !speaksRaft(t, own.identity, first) || speaksRaft(t, window.identity, first) {
		t.Error("Raft is refused to the member, or allowed to its window")
	}
	if err := cluster.AskMember(t.Context(), own.identity, first, "keys", nil, nil); isRefused(err) {
		t.Errorf("the member is refused the vault: %v", err)
	}
	if err := cluster.AskMember(t.Context(), window.identity, first, "keys", nil, nil); !isRefused(err) {
		t.Errorf("a window asks for the vault: %v", err)
	}
	v := openClient(window)
	defer v.Close()
	entry, mine := f.register.Present()[1], joining.RecipientOf(window.identity.SealingKey())
	for _, c := range []office.Command{
		machines.ReportMachine{Machine: entry.ID, Recipient: mine, Level: office.Level},
		machines.ReportKeys{Machine: entry.ID, Key: strings.Repeat("a", 64), Recipient: mine},
	} {
		if answer, err := v.Do(t.Context(), c); err != nil || answer.Refusal == nil || answer.Refusal.Code != office.NotAllowed {
			t.Errorf("a window's %s: %+v, %v", c.Kind(), answer, err)
		}
	}
	manager.refuses("service runs this machine's member", "run")

	for _, do := range []string{accounts.Join, accounts.Found, accounts.Restore, accounts.Admit, accounts.Rejoin, accounts.Move} {
		if _, err := desk.orders(accounts.Order{Action: do, Quarantine: true, Force: true}, nil); err == nil || !strings.Contains(err.Error(), "belongs to an office") {
			t.Errorf("%s at a member that works: %v", do, err)
		}
	}

	// It is removed while its member cannot start. It joins again, and every account follows.
	account := desk.account()
	desk.opens(account)
	desk.shutDown()
	manager.must("revoke", "-machine", string(entry.ID))
	succeed(t, os.WriteFile(filepath.Join(own.machine.Data, joining.LabelFile), []byte("{"), 0o600))
	desk.boot()
	again := manager.invitation("-keeps-log=false")
	again.Quarantine = true
	_, err = desk.orders(again, nil)
	succeed(t, err)
	if now := desk.opens(account); now.machine.ID == window.machine.ID || now.machine.Member {
		t.Errorf("after joining again the account is %s, a member: %t", now.machine.ID, now.machine.Member)
	}
	account.must("machines")

	// After the first PIN, only the service's own key replaces the recovery key without a PIN.
	back.setsFirstPIN("anna", back.window())
	manager.refuses("with the system service's machine file", "recovery-key", "-replace")
	back.must("recovery-key", "-replace")
}

func TestTheServiceRestoresAndIsAdmittedByTheRecoveryKey(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	old := install(t, "old").boot()
	key := old.founds()
	manager := old.account()
	sees(t, old.opens(manager), "the office's secrets", func(f officeSnapshot) bool { return len(f.people.Pepper.To) == 3 })
	manager.must("backup")
	backups, err := filepath.Glob(filepath.Join(old.dir, "data", "backups", "*.backup"))
	succeed(t, err)
	old.shutDown()

	next := install(t, "next").boot()
	_, err = next.orders(accounts.Order{Action: accounts.Restore, Key: key, Name: "next"}, accounts.Files{accounts.BackupFile: slices.Max(backups)})
	succeed(t, err)
	restored := next.opens(next.account())
	sees(t, restored, "the window to open the PINs' secret", func(f officeSnapshot) bool {
		return f.register.Incarnation > 0 && opensWith(f.people.Pepper.Box, restored.identity.SealingKey())
	})

	third := install(t, "third").boot()
	_, err = third.orders(accounts.Order{Action: accounts.Admit, Key: key, Name: "third", At: []string{restored.machine.LocalAddress()}}, nil)
	succeed(t, err)
	admitted := third.opens(third.account())
	sees(t, admitted, "the window to open the PINs' secret", func(f officeSnapshot) bool { return opensWith(f.people.Pepper.Box, admitted.identity.SealingKey()) })
}

// The only voter is in a user's home. The other member is off, and later knows only its old key.
func TestAMemberMovesToTheServiceAndChangesItsKeys(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	i := install(t, "back office")
	anna := i.account()
	officeWithPeople(t, anna.dir)
	anna.must("new", "-anyway")
	i.boot()
	users := anna.launch("service", "-answers", filepath.Join(anna.dir, "none"))
	before, err := readSettings(anna.file)
	succeed(t, err)
	was := sees(t, before, "the member to say that its keys are open", func(f officeSnapshot) bool {
		_, marked := joining.Folder(before.machine.Identity).OpenKeys()
		return marked && f.register.Machines[0].OpenToAccounts() && f.people.Pepper.Shared()
	})
	cellar, invitation := newComputer(t, "cellar"), anna.invitation()
	cellar.must("join", "-invitation", invitation.Code)
	follows := func() bool { said, _ := cellar.does("status"); return strings.Contains(said, "current: true") }
	running := cellar.start("run")
	await(t, "the other member", follows)
	_ = running.Process.Signal(syscall.SIGTERM)
	<-running.ended

	succeed(t, supervisor.Stop(t.Context(), before.machine.Data)) // as the manager's order to restart does
	await(t, "a pass for the windows", func() bool { o, _ := i.accounts.ReadMachine(); return o.Keys != nil && len(o.Keys.Pass) > 0 })
	window := i.opens(anna)
	sees(t, window, "the new key to be registered", func(f officeSnapshot) bool { return f.register.Machines[0].Key != was.register.Machines[0].Key })
	cellar.start("run")
	await(t, "the other member to come back", follows)
	// A real window keeps taking over the service's certificate. This one reads it only when it is opened.
	await(t, "the service to offer the new root alone", func() bool {
		o, _ := i.accounts.ReadMachine()
		return len(o.Credentials.Authorities) == 1 && !slices.Equal(o.Credentials.Authorities[0], was.register.Authorities[0].Certificate)
	})
	window = i.opens(anna)
	f := sees(t, window, "new secrets", func(f officeSnapshot) bool {
		return f.register.Exposure.Count == 1 && f.people.Pepper.Exposure == 1 && len(f.register.Authorities) == 1 && !f.register.IsExposed(f.register.Authorities[0])
	})
	if m := f.register.Machines; len(m) != 2 || m[0].ID != was.register.Machines[0].ID || m[0].Keys.Open {
		t.Errorf("the office has %+v", m)
	}
	if former := f.people.Pepper.Former; len(former) != 1 || former[0].ID != was.people.Pepper.ID {
		t.Errorf("the PINs of before would not work: %+v", former)
	}
	old := before.identity.SealingKey()
	if opensOfficeKey(f, old) || opensWith(f.people.Pepper.Box, old) || !opensWith(f.people.Pepper.Box, window.identity.SealingKey()) {
		t.Error("the secrets are not for the new keys alone")
	}
	if _, err := cluster.Ask(t.Context(), before.identity, identity.Members(window.machine)[0]); err == nil {
		t.Error("the old key is still served")
	}
	entries, _ := os.ReadDir(before.machine.Data)
	for _, e := range entries {
		if name := e.Name(); !slices.Contains([]string{"identity", "logs", "folder.lock", "worked.json"}, name) && !strings.HasPrefix(name, "supervisor.") {
			t.Errorf("%s has stayed with the account", name)
		}
	}
	if strings.Contains(users.text(), "WARN") {
		t.Errorf("the user's service said:\n%s", users.text())
	}
	i.shutDown()
	i.boot()
	anna.must("open-day")
}

// olderOffice uses nothing of a recent feature level, as the example does.
const olderOffice = `revision: 1
name: Urząd
hours: {mon: 08:00-16:00}
departments: {front: {name: Kancelaria}}
services: {letter: {department: front, name: Pismo, series: A, minutes: 5}}
series: {A: 1-99}
menu: [letter]
halls: {main: {name: Poczekalnia}}
desks: {1: {department: front}}
people: {anna: {name: Anna, grants: [{role: manager}]}}
`

// Older members know no pass, so the windows get the member's own keys until the last of them is gone.
func TestKeysThatWereLentInAnOlderOfficeAreReplaced(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	i := install(t, "back office")
	succeed(t, os.WriteFile(filepath.Join(i.dir, "office.yaml"), []byte(olderOffice), 0o600))
	i.must("new", "-anyway")
	founding, err := cluster.FoundingIn(joining.Folder(i.machine().Identity))
	succeed(t, err)
	founding.Level = feature.SeparateMemberKeys - 1
	founding.Machines = append(founding.Machines, machines.Machine{ID: "older", Role: machines.Kiosk, Keeps: true, Key: strings.Repeat("a", 64), Level: founding.Level})
	text, err := json.Marshal(founding)
	succeed(t, err, os.WriteFile(filepath.Join(i.machine().Identity, "founding.json"), text, 0o600))
	i.boot()
	offers := func(pass bool) func() bool {
		return func() bool { o, _ := i.accounts.ReadMachine(); return o.Keys != nil && len(o.Keys.Pass) > 0 == pass }
	}
	await(t, "the member's own keys", offers(false))
	account := i.account()
	lent := i.opens(account)
	sees(t, lent, "the window to open the PINs' secret", func(f officeSnapshot) bool { return opensWith(f.people.Pepper.Box, lent.identity.SealingKey()) })

	account.must("revoke", "-machine", "older")
	await(t, "a pass", offers(true))
	window := i.opens(account)
	sees(t, window, "new secrets for the window's new key", func(f officeSnapshot) bool {
		return f.people.Pepper.Exposure == 1 && opensWith(f.people.Pepper.Box, window.identity.SealingKey()) && !opensWith(f.people.Pepper.Box, lent.identity.SealingKey())
	})
}

func TestADeskMovesAtOnceAndJoinsAgainWhenItsOfficeIsGone(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, other, i := newComputer(t, "back office"), newComputer(t, "other office"), install(t, "desk").boot()
	back.must("new", "-anyway", "-empty")
	other.must("new", "-anyway", "-empty")
	running := back.start("run")
	other.start("run")
	anna, jan := i.account(), i.account()
	anna.must("join", "-invitation", back.invitation("-keeps-log=false").Code)
	anna.launch("service", "-answers", filepath.Join(anna.dir, "none"))
	await(t, "an offer", func() bool { o, _ := i.accounts.ReadMachine(); return o.Keys != nil })
	first := i.opens(jan)
	before, _ := i.accounts.ReadMachine()
	_, err := i.orders(accounts.Order{Action: accounts.Renew, At: []string{back.machine().Listen}}, nil)
	if after, _ := i.accounts.ReadMachine(); err != nil || slices.Equal(after.Credentials.Certificate, before.Credentials.Certificate) {
		t.Errorf("the offer is not renewed: %v", err)
	}

	again := other.invitation("-keeps-log=false")
	again.Action = accounts.Rejoin
	_ = running.Process.Signal(syscall.SIGTERM)
	<-running.ended
	if _, err := i.orders(again, nil); err == nil || !strings.Contains(err.Error(), rejoin.ErrOtherOffice.Error()) {
		t.Errorf("it may change its office unasked: %v", err)
	}
	again.Force = true
	_, err = i.orders(again, nil)
	succeed(t, err)
	if id := i.opens(jan).machine.ID; id == first.machine.ID || id != i.opens(anna).machine.ID {
		t.Error("the accounts keep the old machine ID or differ, want one new ID")
	}
	anna.must("machines")
}

// The offer decides which of two copies is the machine, whenever the power fails.
func TestAMoveThatWasCutOff(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	for _, offered := range []bool{false, true} {
		i := install(t, "back office")
		anna := i.account()
		anna.must("new", "-anyway", "-empty")
		m, arrival := anna.machine(), filepath.Join(i.dir, arrivalFolder)
		succeed(t, os.CopyFS(arrival, os.DirFS(anna.dir)), joining.FolderIn(filepath.Join(arrival, "data")).Distrust())
		if offered {
			o, err := accounts.SharedMachineOf((&installedComputer{home: i.dir}).arrivedMachine())
			succeed(t, err, i.accounts.Publish(o))
			anna.refuses("service runs this machine's member", "run")
		}
		i.boot()
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		if i.accounts.HasTakenOver(ctx, m) != offered || identity.BelongsToOffice(i.machine()) != offered {
			t.Fatalf("offered %t: the service decided the opposite", offered)
		}
		if offered {
			i.says(i.service, "msg=running")
		} else {
			anna.says(anna.start("run"), "msg=running")
		}
	}
}

func TestTheAnswerFileReachesEveryAccount(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, desk := newComputer(t, "back office"), install(t, "desk")
	back.must("new", "-anyway", "-empty")
	back.says(back.start("run"), "running")
	answers := back.must("invite", "-name", "any", "-role", "desk", "-keeps-log=false", "-places", "2") + "listen: " + loopback.Address() + "\ndesk: {number: 3}\n"
	succeed(t, os.WriteFile(filepath.Join(desk.dir, "answers.yaml"), []byte(answers), 0o600))
	desk.boot()
	await(t, "an offer", func() bool { o, _ := desk.accounts.ReadMachine(); return o.Keys != nil })
	for range 2 {
		account := desk.account()
		if s := desk.opens(account); s.machine.Desk == nil || s.machine.Member {
			t.Errorf("an account is %+v", s.machine)
		}
		if list := account.must("machines"); strings.Count(list, "m-") != 2 {
			t.Errorf("the office has\n%s", list)
		}
	}
}
