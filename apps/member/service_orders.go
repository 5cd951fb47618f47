package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/rejoin"
	"okienko/internal/status/feed"
	"okienko/internal/sys/durable"
	"okienko/internal/sys/subprocess"
	"okienko/office"
)

// The computer's system service stores the machine, which is the computer's identity and data in
// the office, in a folder that windows (programs such as the desk) cannot write. To found, join,
// leave or restore an office, a window sends the service an order (see [accounts.Order]). Any
// account of the computer can send one, so no order may take away a machine that works.
//
// Two kinds of order need explaining. With Move, an account hands its own machine over to the
// service; the move is pending from its commit until the files are in place. StopCopy and Start
// concern an isolated copy, which is a restored backup that runs apart from the working office.

// onOrder carries out a window's order, and publishes the machine afterwards. It returns nil on
// success.
func (c *installedComputer) onOrder(ctx context.Context, call *accounts.Call) *accounts.Failure {
	// Settle changes nothing. A move is committed under publishMu, so taking that lock makes the
	// reply wait until the outcome of such a move is known.
	if call.Order.Action == accounts.Settle {
		c.publishMu.Lock()
		defer c.publishMu.Unlock()
		return nil
	}

	c.changeMu.Lock()
	defer c.changeMu.Unlock()
	err := c.changeMachine(ctx, call)
	_ = os.RemoveAll(c.receivedDir()) // or else by the next order
	if !c.isMovePending() {
		_ = os.RemoveAll(c.arrivalDir())
	}

	publishErr := c.publishCurrent()
	if call.Order.Action != accounts.Start { // Start changes nothing that is published, and an error would make the window repeat it
		err = errors.Join(err, publishErr)
	}
	if err == nil {
		return nil
	}

	if call.Order.Action != accounts.Move { // the sender logs a failed move, and retries it often
		c.log.Warn("a window's order has failed", "order", call.Order.Action, "code", exitCode(err))
	}
	if failure, ok := errors.AsType[*accounts.Failure](err); ok {
		return failure
	}
	return &accounts.Failure{Message: err.Error(), Code: exitCode(err)}
}

func (c *installedComputer) receivedDir() string { return filepath.Join(c.home, receivedFolder) }

// changeMachine dispatches an order. The order of the cases matters: those below mayReplaceMachine
// are allowed only if the present machine may be given up.
func (c *installedComputer) changeMachine(ctx context.Context, call *accounts.Call) error {
	m, err := config.ReadMachine(c.file())
	if err != nil {
		return err
	}

	order := call.Order
	folder := joining.Folder(m.Identity)
	switch {
	case c.isMovePending():
		return alreadyJoinedFault(m)
	case order.Action == accounts.StopCopy:
		return stopCopy(ctx, m)
	case order.Action == accounts.Start:
		return startCopy(m)
	case order.Action == accounts.Renew:
		return renewAt(ctx, folder, order.At)
	case order.Action == accounts.Finish:
		return finishFounding(folder, order.Key)
	case order.Action == accounts.Resume:
		return resumeFounding(folder, call)
	case order.Action == accounts.Erase:
		return c.eraseMachine(ctx, m, order)
	case !mayReplaceMachine(ctx, m, order):
		return alreadyJoinedFault(m)
	case order.Action == accounts.Move:
		return c.takeOver(ctx, m, call)
	case order.Backup != "" && !slices.Contains(ownBackups(m), order.Backup):
		return fmt.Errorf("%s is not one of this computer's backups; choose one from the list", order.Backup)
	case order.Action == accounts.ListBackups:
		for _, path := range ownBackups(m) {
			call.SendLine(path)
		}
		return nil
	case order.Action == accounts.ReadBackup:
		return sendBackup(call)
	}

	// The remaining orders replace the machine, and may come with files.
	ctx, err = call.Receive(ctx, c.receivedDir())
	if err != nil {
		return err
	}
	if order.Action == accounts.Rejoin {
		return c.rejoin(ctx, m, call)
	}

	// With Quarantine, the present data is to be set aside, but only after the restore has
	// succeeded.
	if order.Action == accounts.Restore && order.Quarantine {
		return c.restoreInPlace(ctx, m, call)
	}
	return c.newMachine(ctx, m, call)
}

// newMachine founds, joins or restores an office with the order's settings. If that fails, it puts
// the previous machine file back, so that the settings do not affect the next order.
func (c *installedComputer) newMachine(ctx context.Context, m config.Machine, call *accounts.Call) error {
	before, err := durable.ReadFile(c.file())
	if err == nil {
		err = c.saveSettings("")
	}
	if err == nil && call.Order.Action == accounts.Found {
		err = c.installOfficeFile(m)
	}
	if err != nil {
		return err
	}

	if call.Order.Settings == (accounts.Settings{}) {
		return c.runSubcommand(ctx, call)
	}
	err = c.applySettings(call.Order.Settings)
	if err == nil {
		err = c.runSubcommand(ctx, call)
	}
	if err != nil {
		return errors.Join(err, durable.WriteFile(c.file(), before, 0o600))
	}
	return nil
}

func alreadyJoinedFault(m config.Machine) error {
	return &member.Fault{
		Trouble: feed.WrongOffice, What: m.Data, Err: errors.New("this computer belongs to an office"),
		Remedy: "Remove it there first. Nothing was changed.",
	}
}

// mayReplaceMachine reports whether an order may replace the machine m. It may if m has not joined
// or has been removed. Otherwise a Move never may. The other orders may if m's keys are damaged,
// and Rejoin also if m is an isolated copy. In the remaining cases the office is asked:
//
//   - If m is a member and the order would discard its data at once, the office must confirm that
//     it has removed m. Silence is not enough, since m may have the last copy of the log.
//   - Otherwise it is enough that no member accepts m, which is also so if none answers.
func mayReplaceMachine(ctx context.Context, m config.Machine, order accounts.Order) bool {
	if folder := joining.Folder(m.Identity); !folder.Joined() || folder.RemovalReason() != "" {
		return true
	}

	id, _, err := identity.Load(&m)
	switch {
	case order.Action == accounts.Move:
		return false
	case err != nil: // with damaged keys it can never work again, nor learn of its removal
		return member.NotDamage(m.Data, err) == nil // false if the keys are only inaccessible for now
	case order.Action == accounts.Rejoin && isIsolatedCopy(m):
		return true
	}

	// The incarnation is a number that rises with each rescue or restore. A member with an older
	// one must not learn of this machine's from a mere question, so Spares hides it from every
	// peer.
	if known, err := joining.Known(m.Data); err == nil {
		id.SetIncarnation(known)
	}
	id.Spares = func(cluster.Peer) bool { return true }
	if m.Member && !leavesSilentOffice(order) { // a member that cannot run has not heard of its removal
		return cluster.CheckRemoved(ctx, id, identity.Members(m)) != nil
	}
	return !cluster.Accepted(ctx, id, identity.Members(m))
}

// leavesSilentOffice reports whether an order is allowed on a member whose office does not answer.
// Such an order keeps the old data until the new data is complete, or only reads backups.
func leavesSilentOffice(o accounts.Order) bool {
	switch o.Action {
	case accounts.Restore:
		return o.Quarantine
	case accounts.Rejoin, accounts.ListBackups, accounts.ReadBackup:
		return true
	}
	return false
}

// applySettings replaces the machine file, unless the new one would have a mistake.
func (c *installedComputer) applySettings(s accounts.Settings) error {
	file := machinefile.PathIn(c.receivedDir())
	if err := machinefile.Write(file, settingsText(s)); err != nil {
		return err
	}
	if _, err := config.ReadMachine(file); err != nil {
		return err
	}
	return durable.Rename(file, c.file())
}

// installOfficeFile replaces the machine's office file with the one that was sent. If none was
// sent, it renames an existing office file, so that it is not used.
func (c *installedComputer) installOfficeFile(m config.Machine) error {
	err := durable.Rename(filepath.Join(c.receivedDir(), accounts.OfficeFile), m.Office)
	if errors.Is(err, fs.ErrNotExist) {
		err = os.Rename(m.Office, m.Office+".before")
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// runSubcommand carries out the order by running this program with a subcommand, as a window does
// on a computer without the service. It forwards the output to the window line by line.
func (c *installedComputer) runSubcommand(ctx context.Context, call *accounts.Call) error {
	args := call.Order.Args(cmp.Or(call.Order.Backup, filepath.Join(c.receivedDir(), accounts.BackupFile)))
	if args == nil {
		return fmt.Errorf("the service does not support the request %q; restart the computer after an upgrade", call.Order.Action)
	}

	var stderr bytes.Buffer
	command := subprocess.Command(ctx, c.service.self, append(args, c.file())...)
	command.Stdin = strings.NewReader(call.Order.Key + "\n")
	command.Stderr = &stderr
	out, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		return err
	}

	for lines := bufio.NewScanner(out); lines.Scan(); {
		call.SendLine(lines.Text())
	}
	if command.Wait() != nil {
		return &accounts.Failure{Message: stderr.String(), Code: command.ProcessState.ExitCode()}
	}
	return nil
}

// resumeFounding lets a window continue with a new office whose recovery key was never confirmed.
// It replaces the key, and sends the office's name and the new key. It does nothing if there is no
// such office.
func resumeFounding(folder joining.Folder, call *accounts.Call) error {
	unfinished, ok, err := cluster.UnfinishedIn(folder)
	if !ok || err != nil {
		return err
	}
	key, err := cluster.RenewUnfinished(folder)
	if err == nil {
		call.SendLine("Office: " + unfinished.Office)
		call.SendLine("Key: " + key)
	}
	return err
}

// finishFounding completes a new office. It first checks the recovery key that the user has written
// down, because a window of another account may have replaced it.
func finishFounding(folder joining.Folder, key string) error {
	unfinished, ok, err := cluster.UnfinishedIn(folder)
	if err != nil {
		return err
	}

	_, recipient, _ := joining.ParseRecoveryKey(key) // the key's public half; an invalid key matches nothing
	if ok && recipient != unfinished.Begin.Recovery {
		return errors.New("the new office's recovery key has changed; start the program again to see it")
	}
	return cluster.FinishFounding(folder)
}

// rejoin joins under new keys, and only then gives up the old machine. Unless the order forces it
// or the old identity is unreadable, only the same office is accepted.
func (c *installedComputer) rejoin(ctx context.Context, m config.Machine, call *accounts.Call) error {
	id, _, loadErr := cluster.LoadJoined(joining.Folder(m.Identity))
	accepts := func(creds joining.Credentials) bool {
		return call.Order.Force || loadErr != nil || id.SameOffice(creds)
	}
	showDigits := func(digits string) { call.SendLine("Digits: " + digits) }
	if err := rejoin.Stage(ctx, m, call.Order.Code, call.Order.At, showDigits, accepts); err != nil {
		return err
	}

	// Check again: the sender could have delayed the joining until the old office was back.
	if !mayReplaceMachine(context.WithoutCancel(ctx), m, call.Order) {
		return errors.Join(alreadyJoinedFault(m), os.RemoveAll(string(rejoin.StagedFolder(m))))
	}

	c.publishMu.Lock()
	defer c.publishMu.Unlock()
	return rejoin.FinishStaged(m)
}

// renewAt fetches new credentials from the members at the given addresses. It does nothing on a
// machine that keeps the log, whose member renews them itself.
func renewAt(ctx context.Context, folder joining.Folder, at []string) error {
	creds, err := folder.Credentials()
	if err != nil || creds.Keeps {
		return err
	}
	keys, err := folder.Keys()
	if err != nil {
		return err
	}

	next, err := joining.Newcomer{Key: keys.Machine, Level: office.Level}.Renew(ctx, creds.Authorities, at...)
	if err != nil {
		return err
	}
	next.Via = creds.Via
	return folder.Keep(next)
}
