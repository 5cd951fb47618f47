package main

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/rejoin"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/test/kit/suite"
)

// beat returns what the computer's member tells a window, or nothing.
func (i *installation) beat(window settings) cluster.Beat {
	b, _ := cluster.Ask(i.t.Context(), window.identity, cluster.Member{ID: window.machine.ID, Address: window.machine.LocalAddress()})
	return b
}

// restores restores a backup as a window does.
func (i *installation) restores(path, key string) {
	i.t.Helper()
	files := accounts.Files{accounts.BackupFile: path}
	maps.Copy(files, backup.MediaFor(path, key))
	_, err := i.orders(accounts.Order{Action: accounts.Restore, Key: key, Name: i.name}, files)
	succeed(i.t, err)
}

func TestTheServiceRestoresPictures(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	old, i := unpack(t, "testdata/0.3.882.zip"), install(t, "fresh").boot()
	key, err := readRecoveryKey(filepath.Join(old.dir, "recovery.txt"))
	succeed(t, err)
	i.restores(filepath.Join(old.dir, samples[0].backup), key)
	if found, _ := filepath.Glob(filepath.Join(i.machine().Data, "files", "*.blob")); len(found) != 1 {
		t.Errorf("the restored office has the pictures %v, want 1 of them", found)
	}
}

// A window changes the secrets and chooses a folder. The backup there is restored, and turns out to be a copy.
func TestACopyIsStoppedAndJoinsTheWorkingOffice(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	live, copied, stick := install(t, "live").boot(), install(t, "copy").boot(), t.TempDir()
	key, manager := live.founds(), live.account()
	window := live.opens(manager)
	sees(t, window, "the office's secrets", func(f officeSnapshot) bool { return len(f.people.Pepper.To) == 3 })
	v := openClient(window)
	answer, err := v.Do(t.Context(), machines.ChangeSecrets{})
	v.Close()
	if err != nil || answer.Refusal != nil {
		t.Fatal(answer, err)
	}
	sees(t, window, "new secrets", func(f officeSnapshot) bool {
		return len(f.register.Authorities) == 1 && !f.register.IsExposed(f.register.Authorities[0]) &&
			f.people.Pepper.Exposure == 1 && opensWith(f.people.Pepper.Box, window.identity.SealingKey())
	})
	var made cluster.BackupMade
	await(t, "a backup in the chosen folder", func() bool {
		window = live.opens(manager) // the certificate is being renewed
		return cluster.AskMember(t.Context(), window.identity, identity.Members(window.machine)[0], cluster.AboutBackupFolder, stick, &made) == nil
	})
	if _, err := live.orders(accounts.Order{Action: accounts.StopCopy}, nil); err == nil {
		t.Error("an account stops the office")
	}
	live.shutDown()

	copied.restores(made.Path, key)
	own, err := readSettings(copied.file)
	succeed(t, err)
	own.identity.RememberIn(own.machine.Data)
	succeed(t, own.identity.KeepApart(), supervisor.Stop(t.Context(), own.machine.Data))
	account := copied.account()
	window = copied.opens(account)
	apart := func() bool { b := copied.beat(window); return b.Current && b.Trouble == feed.Apart }
	await(t, "the copy to stand apart", apart)
	_, err = copied.orders(accounts.Order{Action: accounts.StopCopy}, nil)
	if err != nil || copied.beat(window).Member != "" || !copyIsStopped(copied.machine()) {
		t.Fatalf("the copy runs on, or would after a restart: %v", err)
	}
	_, err = copied.orders(accounts.Order{Action: accounts.Start}, nil)
	succeed(t, err)
	await(t, "the copy to run again", apart)

	live.boot()
	again := manager.invitation("-keeps-log=false")
	again.Action = accounts.Rejoin
	_, err = copied.orders(again, nil)
	succeed(t, err)
	sees(t, copied.opens(account), "the working office", func(f officeSnapshot) bool { return f.register.Incarnation == 0 })
}

func TestAMachineOfTheSameNameTakesNothingOver(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	for _, removed := range []bool{false, true} {
		i := install(t, "back office").boot()
		anna, jan := i.account(), i.account()
		anna.must("new", "-anyway", "-empty")
		jan.must("new", "-anyway", "-empty")
		m, folder := anna.machine(), joining.Folder(jan.machine().Identity)
		hers, err := joining.Folder(m.Identity).Credentials()
		his, hisErr := folder.Credentials()
		his.Machine = hers.Machine
		succeed(t, err, hisErr, folder.Keep(his))
		if removed {
			succeed(t, folder.SaveRemoval(joining.ReasonRemoved))
		}
		log := filepath.Join(m.Data, "log.db")
		files, err := accounts.MemberFiles(jan.machine())
		succeed(t, err, os.WriteFile(log, nil, 0o600))
		_, err = i.orders(accounts.Order{Action: accounts.Move, Settings: accounts.SettingsOf(jan.machine())}, files)
		succeed(t, err, i.accounts.SyncAccount(m))
		if _, erased := os.Stat(log); erased != nil || !identity.BelongsToOffice(m) || i.accounts.HasTakenOver(t.Context(), m) {
			t.Errorf("removed %t: the account has lost its member: %v", removed, erased)
		}
	}
}

func TestAComputerWithDamagedKeysJoinsAgain(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, i := newComputer(t, "back office"), install(t, "desk").boot()
	back.must("new", "-anyway", "-empty")
	back.start("run")
	invitation := back.invitation("-keeps-log=false")
	_, err := i.orders(accounts.Order{Action: accounts.Join, Code: "none", Settings: accounts.Settings{LocalSources: true}}, nil)
	if err == nil || i.machine().LocalSources {
		t.Errorf("the settings of an order that failed have stayed: %v", err)
	}
	_, err = i.orders(invitation, nil)
	succeed(t, err)
	account := i.account()
	first := i.opens(account)
	i.shutDown()
	succeed(t, os.WriteFile(filepath.Join(i.machine().Identity, "machine.key"), []byte("damaged"), 0o600), os.Remove(filepath.Join(i.machine().Identity, "sealing.key")))
	i.boot()
	invitation.Quarantine = true
	_, err = i.orders(invitation, nil)
	succeed(t, err)
	if i.opens(account).machine.ID == first.machine.ID {
		t.Error("the account keeps the old machine ID, want the new one")
	}
}

func TestAMachineStaysWhoseOfficeIsBackBeforeAnotherAdmitsIt(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, other, i := newComputer(t, "back office"), newComputer(t, "other office"), install(t, "desk").boot()
	back.must("new", "-anyway", "-empty")
	other.must("new", "-anyway", "-empty")
	running := back.start("run")
	other.start("run")
	_, err := i.orders(back.invitation("-keeps-log=false"), nil)
	succeed(t, err)
	again, slow := other.invitation("-keeps-log=false"), filepath.Join(t.TempDir(), "slow")
	again.Action, again.Force = accounts.Rejoin, true
	_ = running.Process.Signal(syscall.SIGTERM)
	<-running.ended

	succeed(t, syscall.Mkfifo(slow, 0o600)) // holds the order up
	refused := make(chan error, 1)
	go func() { refused <- i.accounts.Send(context.Background(), again, accounts.Files{"slow": slow}, nil) }()
	await(t, "the order to be under way", func() bool { _, err := os.Stat(filepath.Join(i.dir, receivedFolder)); return err == nil })
	back.start("run")
	await(t, "the office", func() bool { said, _ := back.does("status"); return strings.Contains(said, "current: true") })
	succeed(t, os.WriteFile(slow, nil, 0o600))
	var failure *accounts.Failure
	if err := <-refused; !errors.As(err, &failure) || !strings.Contains(failure.Message, "belongs to an office") || rejoin.StagedFolder(i.machine()).Joined() {
		t.Errorf("it leaves an office that works: %v", err)
	}
}

func TestAnInstalledManagementIsReplaced(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	old, next := install(t, "old"), install(t, "next")
	for _, i := range []*installation{old, next} {
		i.env = append(i.env, settleVariable+"=1s")
		i.boot()
	}
	old.founds()
	account := old.account()
	window := old.opens(account)
	was := sees(t, window, "the office's secrets", func(f officeSnapshot) bool { return len(f.people.Pepper.To) == 3 })
	var invited cluster.Invited
	wanted := cluster.Wanted{Replaces: machines.ID(window.machine.ID)}
	succeed(t, cluster.AskMember(t.Context(), window.identity, identity.Members(window.machine)[0], cluster.AboutInvitation, wanted, &invited))
	_, err := next.orders(accounts.Order{Action: accounts.Join, Code: invited.Text}, nil)
	succeed(t, err)

	successor := next.opens(next.account())
	sees(t, successor, "the old computer to go", func(f officeSnapshot) bool {
		return len(f.register.Present()) == 1 && f.people.Pepper.ID == was.people.Pepper.ID && opensWith(f.people.Pepper.Box, successor.identity.SealingKey())
	})
	await(t, "its account to learn that", func() bool {
		return old.accounts.SyncAccount(account.machine()) == nil && !identity.BelongsToOffice(account.machine())
	})
}

func TestADamagedMachineIsRestoredFromItsOwnBackup(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	i := install(t, "alone").boot()
	key, account := i.founds(), i.account()
	first := i.opens(account)
	await(t, "a backup", func() bool { _, ok := i.does("backup"); return ok })
	restore := accounts.Order{Action: accounts.Restore, Key: key, Name: "again", Quarantine: true, Force: true, Backup: ownBackups(i.machine())[0]}
	if _, err := i.orders(restore, nil); err == nil {
		t.Fatal("an account replaces a working office")
	}
	if paths, err := i.accounts.Backups(t.Context()); err == nil {
		t.Errorf("a working office shows %v", paths)
	}
	i.shutDown()
	journals, _ := filepath.Glob(filepath.Join(i.machine().Data, "journal-*")) // they would mend the log
	for _, file := range append(journals, filepath.Join(i.machine().Data, "log.db")) {
		succeed(t, os.WriteFile(file, []byte(strings.Repeat("damaged", 10000)), 0o600))
	}
	i.boot()
	await(t, "the damage to show", func() bool { return i.beat(first).Trouble == feed.BeingRepaired })

	paths, err := i.accounts.Backups(t.Context())
	if err != nil || len(paths) == 0 {
		t.Fatal(paths, err)
	}
	var sent strings.Builder
	stored, err := os.ReadFile(paths[0])
	succeed(t, err, i.accounts.CopyBackup(t.Context(), paths[0], &sent))
	if sent.String() != string(stored) {
		t.Error("the window gets another file")
	}
	if i.accounts.CopyBackup(t.Context(), i.file, &sent) == nil {
		t.Error("the service sends what is no backup")
	}
	restore.Backup, restore.Force, restore.Key = paths[0], false, "mistyped"
	if _, err := i.orders(restore, nil); err == nil || len(joining.WithAsides(i.machine().Data)) != 1 {
		t.Fatalf("a restore that fails has set the data aside: %v", err)
	}
	restore.Key = key
	_, err = i.orders(restore, nil)
	succeed(t, err)
	window := i.opens(account)
	sees(t, window, "the restored office", func(f officeSnapshot) bool {
		return f.register.Incarnation > 0 && window.machine.ID != first.machine.ID
	})
	if !slices.ContainsFunc(ownBackups(i.machine()), func(path string) bool { return strings.Contains(path, "-aside-") }) {
		t.Error("the backups that were set aside are not listed")
	}
}
