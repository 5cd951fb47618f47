package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/rejoin"
	"okienko/internal/machine/supervisor"
	"okienko/internal/sys/durable"
)

// A machine is a computer's identity and data in the office. A machine that is stored in a user
// account's folder can move to the computer's system service unchanged, with its name and its vote.
// The account sends its files (handOver), and the service receives them (takeOver) and puts them in
// place (finishMove). The service publishes its machine in a file that all accounts can read.
//
// A single write commits the move: the service publishes the received machine. Before that write
// the old folder counts, and after it the new one, so a power cut leaves exactly one member.

// handOver sends an account's machine to the computer's service, and reports whether it has moved.
// It does nothing if that service has a machine already, or if the machine file sets the identity
// by hand (m.Joins is false).
//
// A member, which stores the office's log, moves only after it has marked its keys as open, meaning
// that ordinary accounts have had them. It does so once the office can no longer go back to an
// older release.
func handOver(ctx context.Context, to accounts.Folder, m config.Machine) (moved bool, err error) {
	published, found := to.ReadMachine()
	_, marked := joining.Folder(m.Identity).OpenKeys()
	serviceIsFree := found && published.Keys == nil
	canMove := m.Joins && (!m.Member || marked)
	if !serviceIsFree || !canMove {
		return false, nil
	}
	if err := to.Await(ctx); err != nil {
		return false, err
	}

	// Keep any member from running while its files are sent.
	held, err := supervisor.Suspend(ctx, m.Data)
	if err != nil {
		return false, err
	}
	defer held.Close()
	folder, err := member.HoldFolder(m.Data) // excludes a member that was started by hand
	if err != nil {
		return false, err
	}
	defer folder.Close()

	files, err := accounts.MemberFiles(m)
	if err != nil {
		return false, err
	}
	err = to.Send(ctx, accounts.Order{Action: accounts.Move, Settings: accounts.SettingsOf(m)}, files, nil)

	// The published machine decides, not err: the connection may have broken after the move was
	// committed.
	if !to.HasTakenOver(context.WithoutCancel(ctx), m) {
		return false, err
	}
	return true, to.SyncAccount(m)
}

// arrivalDir returns the folder for a machine that is being handed over. It is separate from the
// files of other orders, which are not checked.
func (c *installedComputer) arrivalDir() string { return filepath.Join(c.home, arrivalFolder) }

// arrivedMachine returns the paths of the machine in arrivalDir.
func (c *installedComputer) arrivedMachine() config.Machine {
	data := filepath.Join(c.arrivalDir(), accounts.DataFolder)
	return config.Machine{Data: data, Identity: string(joining.FolderIn(data))}
}

// takeOver receives an account's machine, checks it, and makes it the service's machine in place of
// own.
func (c *installedComputer) takeOver(ctx context.Context, own config.Machine, call *accounts.Call) error {
	ctx, err := call.Receive(ctx, c.arrivalDir())
	if err != nil {
		return err
	}
	m := c.arrivedMachine()
	settings := call.Order.Settings
	credentials, err := joining.Folder(m.Identity).Credentials()
	if err != nil {
		return err
	}

	// Refuse the machine that the service has published already. No move would be pending for it,
	// so its files would never be put in place.
	if before, _ := c.accounts.ReadMachine(); before.Credentials.Machine == credentials.Machine {
		return errors.Join(alreadyJoinedFault(own), os.RemoveAll(c.arrivalDir()))
	}

	// The account could have planted further keys among the files. Distrust deletes them.
	if err := joining.Folder(m.Identity).Distrust(); err != nil {
		return err
	}

	// Only a machine that keeps the log makes backups, so only it needs the backup folder.
	if err := checkBackupFolder(cmp.Or(settings.Backup, member.ChosenBackupFolder(m.Data)), credentials.Machine); err != nil && credentials.Keeps {
		return err
	}

	file := machinefile.PathIn(c.arrivalDir())
	if err := machinefile.Write(file, settingsText(settings)); err != nil {
		return err
	}
	m, err = config.ReadMachine(file)
	if err != nil {
		return err
	}

	// Publishing the machine commits the move.
	c.publishMu.Lock()
	defer c.publishMu.Unlock()

	// Give up if the sender has disconnected, because it may run its member again. The settings of
	// an earlier answer file are cleared, since they do not belong to this machine.
	if err := cmp.Or(ctx.Err(), c.saveSettings("")); err != nil {
		return err
	}
	if err := c.publish(m); err != nil {
		return err
	}
	c.log.Info("the service takes over the machine that an account has held", "machine", credentials.Machine)
	return c.finishMove()
}

// settingsText formats settings as the lines of a machine file.
func settingsText(s accounts.Settings) (text string) {
	settings := []struct{ key, value string }{
		{"listen", s.Listen},
		{"backup", s.Backup},
		{"metrics", s.Metrics},
	}
	for _, setting := range settings {
		if setting.value != "" {
			text += setting.key + ": " + strconv.Quote(setting.value) + "\n"
		}
	}
	if s.LocalSources {
		text += "local_sources: true\n"
	}
	return text
}

// checkBackupFolder checks that the service can read the machine's backups in dir, and write new
// ones there. An empty dir means the default folder, which needs no check.
func checkBackupFolder(dir, machine string) error {
	if dir == "" {
		return nil
	}

	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if strings.Contains(e.Name(), machine) {
			f, openErr := os.Open(filepath.Join(dir, e.Name()))
			err = cmp.Or(err, openErr)
			if openErr == nil {
				f.Close()
			}
		}
	}

	if err == nil {
		probe := filepath.Join(dir, ".okienko-try")
		err = cmp.Or(durable.WriteFile(probe, nil, 0o600), os.Remove(probe))
	}

	if err != nil {
		return fmt.Errorf("the service could not keep the backups in %s; give that folder to its account, or choose another: %w", dir, err)
	}
	return nil
}

// isMovePending reports whether the received machine has been published, but is not yet in the
// service's data folder.
func (c *installedComputer) isMovePending() bool {
	arrived, err := joining.Folder(c.arrivedMachine().Identity).Credentials()
	if err != nil {
		return false
	}
	published, _ := c.accounts.ReadMachine()
	own, _ := joining.FolderIn(machinefile.DataBeside(c.file())).Credentials() // it may have none
	return published.Credentials.Machine == arrived.Machine && own.Machine != arrived.Machine
}

// finishMove moves the files of a machine that has been published from arrivalDir into place. It
// does nothing unless a move is pending, and can be repeated after an interruption.
func (c *installedComputer) finishMove() error {
	if !c.isMovePending() {
		return nil
	}

	data := machinefile.DataBeside(c.file())
	if joining.Belongs(data) { // of a machine that was removed
		if _, err := joining.SetAside(data, time.Now()); err != nil {
			return err
		}
	}

	// A file that is missing was either not sent, or moved before an interruption. The data folder
	// goes last, because its credentials are what keeps the move pending.
	var err error
	for _, name := range []string{filepath.Base(c.file()), accounts.OfficeFile} {
		renameErr := durable.Rename(filepath.Join(c.arrivalDir(), name), filepath.Join(c.home, name))
		if !errors.Is(renameErr, fs.ErrNotExist) {
			err = errors.Join(err, renameErr)
		}
	}

	err = errors.Join(err, os.RemoveAll(data)) // it contains only log files by now
	if err == nil {
		err = errors.Join(durable.Rename(c.arrivedMachine().Data, data), durable.SyncFolder(c.home))
	}
	if err != nil {
		return fmt.Errorf("put the machine that has moved into %s: %w", c.home, err)
	}

	rejoin.CarryKeys(config.Machine{Data: data, Identity: string(joining.FolderIn(data))})
	return nil
}

// errMoved means that an account's machine has moved to the computer's service.
var errMoved = errors.New("the computer's service runs this machine's member; start that service instead")

// checkNotMoved returns errMoved if the computer's service runs the machine's member.
func checkNotMoved(ctx context.Context, file string, m config.Machine) error {
	if _, borrowed := identity.Borrowed(m.Data); borrowed || accounts.FolderOf(file).HasTakenOver(ctx, m) {
		return errMoved
	}
	return nil
}
