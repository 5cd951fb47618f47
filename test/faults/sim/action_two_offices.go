package sim

import (
	"bytes"
	"context"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/office/machines"
)

// The scenarios in this file end with two offices of the same origin on one network. The office
// that is not in use is called the rival.

// backFromRepair restores the office while all its computers are away. The old lone voter runs for a while at the
// repairer's, and is then plugged in again. Both offices must then report that the office runs twice.
func (site *Site) backFromRepair(n night) {
	site.backUp()
	site.restoreDuringRepair(n)
}

// restoreDuringRepair is like [Site.backFromRepair], but makes no fresh backup first.
func (site *Site) restoreDuringRepair(n night) {
	for _, m := range site.machines {
		m.cutPower()
		m.isLost = true
	}
	site.restore()
	for _, m := range n.others {
		site.discard(m)
	}
	old := n.loneVoter
	site.discard(old)
	site.readmitStrays()
	site.mustServe("a restore", 0)
	if site.violation() != nil {
		return
	}

	old.isLost = false
	old.isRival = true
	site.setCutOff(old.host, true)
	old.start()
	site.sleep(3 * time.Minute)
	site.logf("%s is back from the repairer's", old.name)
	site.setCutOff(old.host, false)
	site.sleep(time.Minute)

	// The restored office can notice the rival only if it knows the machine or its address, since
	// this network has no beacons. The reports are expected only if the rival also serves by itself
	// (Current), and has not adopted the incarnation (the new log) of the restored office.
	isKnown := old.registerEntry().ID != "" ||
		slices.ContainsFunc(site.registeredMembers(), func(e machines.Machine) bool { return slices.Contains(e.Addresses, old.address()) })
	if isKnown && old.fetchBeat().Current && old.knownIncarnation().Compare(site.machines[0].knownIncarnation()) != 0 {
		site.mustReportTwoOffices(old, site.machines[0])
		site.totals.Actions[BackFromRepair]++
		site.rescue()
	}
	old.stop()
}

// missedSecrets rescues the office on a computer that was off when the office's secrets, such as
// its certificate authority, were changed. The other computers do not follow that rescue, so two
// offices result, and each must report the other. The scenario ends early, without a violation, if
// the office cannot be brought into that situation.
func (site *Site) missedSecrets() {
	if len(site.managers()) < 2 && len(site.registeredMembers()) < maxMembers {
		site.mustAddMember(site.newComputer(machines.Admin))
	}
	site.sleep(site.votersSettleTime())
	if len(site.currentVoters()) < 3 || len(site.managers()) < 2 {
		return
	}

	// Change the secrets while one manager's computer is off.
	m := site.anyOf(site.managers())
	before := site.currentLedger().register()
	m.stop()
	secretsChanged := func() bool {
		roots := site.currentLedger().register().Authorities
		return !bytes.Equal(roots[len(roots)-1].Certificate, before.Authorities[len(before.Authorities)-1].Certificate)
	}
	if !site.serves(serveTimeout) {
		return
	}
	if err := site.sendAsManager(machines.ChangeSecrets{}); err != nil {
		return
	}
	if !site.waitUntil(settleTimeout, secretsChanged) {
		return
	}
	site.sleep(time.Minute) // the others renew their certificates

	// Rescue the office on that computer while it is cut off. discard takes the machine out of the
	// site's list and marks it as lost. It must run again as the rival, so that mark is cleared.
	site.discard(m)
	site.replaceBackups()
	m.isLost = false
	m.isRival = true
	site.setCutOff(m.host, true)
	m.start()
	defer m.stop()
	site.sleep(5 * time.Second)

	ctx, cancel := context.WithTimeout(context.Background(), rescueTimeout)
	defer cancel()
	identity, _, err := m.loadIdentity()
	if err == nil {
		err = cluster.Rescue(ctx, identity, &before, []cluster.Member{m.self()}, machines.ID(m.id), site.recoveryKey)
	}
	site.logf("a rescue on %s: %s", m.name, outcome(err))
	if err != nil {
		site.failf("the office cannot be rescued on %s: %w", m.name, err)
		return
	}

	site.setCutOff(m.host, false)
	site.mustReportTwoOffices(m, site.managers()[0])
	site.totals.Actions[RescuedWithOldSecrets]++
	m.stop()
	_ = site.revoke(machines.ID(m.id)) // a refusal does no harm
}

// replaceBackups marks all existing backups as outdated, and makes a backup with the new secrets.
// No member would follow an office that was restored from an older backup.
func (site *Site) replaceBackups() {
	site.outdatedBackups, _ = backup.In(site.backupDir()) // none if it cannot be read
	site.waitUntil(time.Minute, func() bool {
		site.backUp()
		all, _ := backup.In(site.backupDir())
		return len(site.usableBackups(all)) > 0
	})
}

// usableBackups leaves out the backups from before the last change of secrets.
func (site *Site) usableBackups(all []backup.File) []backup.File {
	return slices.DeleteFunc(all, func(f backup.File) bool {
		return slices.ContainsFunc(site.outdatedBackups, func(old backup.File) bool { return old.Path == f.Path })
	})
}

// mustReportTwoOffices checks that each of two offices reports the other, and that both name the serving one as the
// office in use.
func (site *Site) mustReportTwoOffices(rival, serving *machine) {
	// In a report, Here is the reporting office and There is the other one. Used marks an office
	// that may have served people of whom the other does not know.
	var rivalReport, servingReport feed.Twice
	site.waitUntil(2*time.Minute, func() bool {
		site.sleep(time.Second)
		rivalReport, servingReport = rival.fetchBeat().Twice, serving.fetchBeat().Twice
		return rivalReport.There.Name != "" && servingReport.There.Name != ""
	})
	nameEachOther := rivalReport.There.Name != "" && servingReport.There.Name != ""
	if !nameEachOther || !rivalReport.There.Used || !servingReport.Here.Used {
		site.failf("the office runs twice: %s, which serves, reports %+v, and %s reports %+v; want each to name the other, and the first as used",
			serving.name, servingReport, rival.name, rivalReport)
	}
}

// fetchBeat returns the status that the member sends to a window on its own computer, or zero if it does not answer.
func (m *machine) fetchBeat() (b cluster.Beat) {
	identity, _, err := m.loadIdentity()
	if err != nil {
		return b
	}
	conn, err := cluster.Dial(context.Background(), identity, m.self())
	if err != nil {
		return b
	}
	defer conn.Close()

	var f cluster.Frame
	err = conn.Send(cluster.Frame{Kind: cluster.FrameFollow})
	for err == nil && f.Kind != cluster.FrameBeat {
		f, err = conn.Receive(true /* expectBeats */)
	}
	b, _ = cluster.ReadBeat(f) // zero after an error
	return b
}

// knownIncarnation returns the newest incarnation of which the computer has heard.
func (c *computer) knownIncarnation() joining.Incarnation {
	in, _ := joining.Known(c.dir()) // the first if it cannot be read
	return in
}
