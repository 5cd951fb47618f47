package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
)

// A restore rebuilds the office from a backup on an empty computer. It begins a new incarnation,
// that is, a new continuous log. It first looks for machines of the old office, and fails with a
// [cluster.RemainsError] if any answers, unless the user insists.

// restoreOn restores the newest backup on an empty computer, or now and then an older one. Unless anyway is set, it
// fails if machines of the old office still answer.
func (site *Site) restoreOn(c *computer, anyway bool) (header backup.Header, state *office.State, err error) {
	backups, err := backup.In(site.backupDir())
	backups = site.usableBackups(backups)
	if err != nil || len(backups) == 0 {
		return header, nil, errors.Join(errors.New("there is no backup"), err)
	}

	newest := backups[0]
	chosen := site.anyOf([]backup.File{newest, newest, site.anyOf(backups)})
	file, err := os.Open(chosen.Path)
	if err != nil {
		return header, nil, err
	}
	defer file.Close()

	header, state, err = member.Restore(file, member.Restoring{
		Dir:       c.dir(),
		Key:       site.recoveryKey,
		Machine:   c.name,
		Addresses: []string{c.address()},
		Version:   site.version(),
		Now:       time.Now(),
		Beside:    site.backupDir(),
		Network:   c.network(),
		Anyway:    anyway,
	})
	site.logf("restore on %s from %s, anyway %v: %s", c.name, filepath.Base(file.Name()), anyway, outcome(err))
	if err == nil {
		err = c.readID()
	}
	return header, state, err
}

// restore restores the office on a new computer, and insists if old machines answer.
func (site *Site) restore() {
	c := site.newComputer(machines.Admin)
	header, _, err := site.restoreOn(c, false)
	if _, ok := errors.AsType[*cluster.RemainsError](err); ok {
		header, _, err = site.restoreOn(c, true)
	}
	if err != nil {
		site.failf("the office cannot be restored: %w", err)
		return
	}

	// After a clock fault, the backup may have been dated by a wrong clock.
	isDateReliable := site.totals.Faults[WrongTime]+site.totals.Faults[ClockDrifts] == 0
	if isDateReliable { // a member sets nothing aside if the backup seems newer than its data
		site.noteHolders()
	}

	// The restored state must have every entry up to the backup's index. If the backup's date is
	// reliable, it must also have everything from before that date, less the maxStaleness by which
	// the member that made the backup may have lagged.
	site.expectIncarnation(promise{
		description: fmt.Sprintf("the restore says that it keeps everything until %v (entry %d)", header.Made.Time().UTC(), header.Index),
		from:        site.sourceOf(header),
		keeps: func(p logPosition) bool {
			return p.index <= header.Index || isDateReliable && p.at < header.Made.Add(-maxStaleness)
		},
	})

	m := site.install(c)
	works := site.waitUntil(serveTimeout, func() bool {
		return m.memberView().incarnation.machine == m.id && m.memberView().isCurrent(site.currentLedger())
	})
	if !works {
		site.failf("the restored office does not work: %s", m.status())
		return
	}
	site.totals.Actions[Restored]++
}

// sourceOf returns the ledger of the incarnation in which a backup was made. Several incarnations
// can have the same number, for example if one backup is restored twice. sourceOf then takes the
// last one that was first seen before the backup was made, or else the first.
func (site *Site) sourceOf(header backup.Header) (from *ledger) {
	for _, l := range site.allLedgers() {
		if l.incarnation.number == header.Incarnation && (from == nil || l.firstSeen <= header.Made) {
			from = l
		}
	}
	return from
}

// readmitStrays waits for the old computers to follow a restored office. The members that the
// backup lists must do so by themselves. The other computers may need beacons to find the office,
// and the simulated network has none, so they are made to join again.
func (site *Site) readmitStrays() {
	site.waitUntil(time.Minute, func() bool { return site.describeLaggard() == "" })

	// A stray is a machine that has not caught up, and that the restored office does not list.
	listed := site.registeredMembers()
	strays := slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool {
		return m.memberView().isCurrent(site.currentLedger()) || slices.ContainsFunc(listed, func(e machines.Machine) bool { return string(e.ID) == m.id })
	})

	for _, m := range strays { // all go first, or one of them might be asked for another's invitation
		site.discard(m)
	}
	for _, m := range strays {
		site.mustAddMember(m.computer)
	}

	for _, w := range site.standaloneWindows() {
		if !w.isCurrent() {
			site.rejoin(w)
		}
	}
}

// restoreBeside restores a backup while the office serves. On the office's network, the restore
// must be refused. On another network it succeeds, and the copy is then plugged in by mistake. No
// machine or window may follow that copy.
func (site *Site) restoreBeside(onOtherNetwork bool) {
	if site.isDisturbed || !site.serves(5*time.Second) {
		return
	}
	site.sleep(3 * time.Second) // the members that serve have noted that their office works

	c := site.newComputer(machines.Admin)
	site.setCutOff(c.host, onOtherNetwork)
	_, s, err := site.restoreOn(c, false)
	if _, ok := errors.AsType[*cluster.RemainsError](err); ok {
		site.totals.Actions[RestoreRefused]++
		return
	}

	// On the office's own network, the restore may succeed only if the backup lists none of the
	// members that are up to date, since it then knows nobody to ask.
	switch {
	case err != nil:
		site.failf("a backup cannot be restored: %w", err)
		return
	case !onOtherNetwork && slices.ContainsFunc(site.machines, func(m *machine) bool {
		return m.memberView().isCurrent(site.currentLedger()) && slices.Contains(cluster.MembersIn(&s.Machines), m.self())
	}):
		site.failf("a restore has not noticed the running office")
		return
	}

	// The copy runs as a rival: a second office, whose log no watcher reads.
	rival := &machine{computer: c, isRival: true}
	rival.start()
	site.sleep(site.upTo(time.Minute))
	site.logf("%s is plugged in", c.name)
	site.setCutOff(c.host, false)
	site.sleep(10*time.Second + site.upTo(time.Minute))
	rival.stop()
	site.totals.Actions[CopyRunBeside]++
}
