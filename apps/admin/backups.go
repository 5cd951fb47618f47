//go:build cgo

package main

import (
	"context"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/backups"
	"okienko/cluster"
	"okienko/internal/sys/disk"
	"okienko/office/machines"
)

// performBackups performs an intent of the section Backups, and reports whether i is one.
func (m *manager) performBackups(ctx context.Context, i flow.Intent) bool {
	switch i := i.(type) {
	case backups.List:
		go m.listBackups(ctx, i)
	case backups.Make:
		go m.backUp(ctx, i)
	case backups.Try:
		go m.tryBackup(ctx, i)
	case backups.FindFolder:
		go func() { m.loop.Send(backups.FolderFound{Folder: disk.Elsewhere()}) }()
	default:
		return false
	}
	return true
}

// backupStatus returns what the members' health says of their backups.
func backupStatus(h cluster.Health) backups.Status {
	s := backups.Status{}
	for _, machine := range h.Machines {
		s[machine.Machine] = backups.MemberStatus{
			Reachable:  machine.Reachable,
			Folder:     machine.BackupDir,
			IsLocal:    machine.BackupLocal,
			Newest:     machine.BackupAt,
			LastFailed: machine.BackupFails != "",
			NoSpace:    machine.BackupFails == cluster.BackupNoSpace,
		}
	}
	return s
}

// askBackupMaker sends a query to the member on one computer, and fills in answer. If that fails or
// takes longer than limit, it returns the catalogue key that the section Backups shows.
func (m *manager) askBackupMaker(ctx context.Context, limit time.Duration, id machines.ID, about string, question, answer any) (why string) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return backups.ReasonKey(m.askAt(ctx, id, about, question, answer))
}

func (m *manager) listBackups(ctx context.Context, i backups.List) {
	var list cluster.BackupList
	why := m.askBackupMaker(ctx, queryTimeout, i.Machine, cluster.AboutBackupList, nil, &list)
	answer := backups.Listed{List: i, IsFolderFixed: list.Fixed, Reason: why}
	for _, f := range list.Files {
		answer.Files = append(answer.Files, backups.File(f))
	}
	m.loop.Send(answer)
}

// backUp has a member make a backup now.
func (m *manager) backUp(ctx context.Context, i backups.Make) {
	about := cluster.AboutBackupNow
	if i.ChangesFolder { // this backup and all later ones go to i.Folder
		about = cluster.AboutBackupFolder
	}
	var made cluster.BackupMade
	why := m.askBackupMaker(ctx, backupTimeout, i.Machine, about, i.Folder, &made)
	m.loop.Send(backups.Made{Make: i, WasConnected: made.Current, IsOffDisk: made.Away, Reason: why, Problem: made.Problem})
}

// tryBackup has a member try one of its backups, and sends the flow what it contains.
func (m *manager) tryBackup(ctx context.Context, i backups.Try) {
	var found cluster.BackupTrial
	why := m.askBackupMaker(ctx, backupTimeout, i.Machine, cluster.AboutBackupTrial, i.File.Name, &found)
	m.loop.Send(backups.Tried{Try: i, Contents: backups.Contents(found), Reason: why})
}
