package backups

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/member/internal/service"
	"okienko/internal/status/backupcontent"
	"okienko/office"
	"okienko/office/machines"
)

// This file answers a manager's requests to list, make and test backups.

// forManagers returns a question that only a manager's computer may ask, and only for a person with
// the right to edit computers.
func (m *Manager) forManagers(answer func(context.Context, json.RawMessage) (any, error)) service.Question {
	checked := func(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
		// Nothing is renamed: the command only stands for the right to edit computers.
		if _, err := service.Permit(m.host, from, machines.RenameMachine{}); err != nil {
			return nil, err
		}
		return answer(ctx, args)
	}
	return service.Question{Roles: service.Managers, Answer: checked}
}

func refuse(code string) error { return &cluster.RefusedError{Code: code} }

// answerList answers AboutBackupList with this machine's backups, the newest first.
func (m *Manager) answerList(context.Context, json.RawMessage) (any, error) {
	files, err := m.currentFolder().List()
	if err != nil {
		return nil, refuse(cluster.BackupUnreadable)
	}

	list := cluster.BackupList{Fixed: m.cfg.FixedFolder != ""}
	for _, f := range slices.Backward(files) {
		if info, err := os.Stat(f.Path); err == nil { // otherwise it was pruned just now
			list.Files = append(list.Files, cluster.BackupFile{Name: info.Name(), Made: f.Made, Size: info.Size(), Update: f.Update})
		}
	}
	return list, nil
}

// backUpNow answers AboutBackupNow.
func (m *Manager) backUpNow(ctx context.Context, _ json.RawMessage) (any, error) {
	if errors.Is(m.checkCanBackUp(), backup.ErrNoRecoveryKey) {
		return nil, refuse(cluster.BackupNeedsKey)
	}
	return m.backUpOnRequest(ctx)
}

// answerTrial answers AboutBackupTrial. It reads the named backup as a restore does, but only into
// memory, so nothing in it can reach the log or the stores.
func (m *Manager) answerTrial(_ context.Context, args json.RawMessage) (any, error) {
	var name string
	if json.Unmarshal(args, &name) != nil {
		return nil, service.ErrWrongRequest
	}

	m.makeMu.Lock() // nothing is pruned meanwhile
	defer m.makeMu.Unlock()

	files, _ := m.currentFolder().List() // a folder that cannot be read has none
	at := slices.IndexFunc(files, func(f backup.File) bool { return filepath.Base(f.Path) == name })
	if at < 0 {
		return nil, refuse(cluster.BackupUnreadable)
	}

	found, err := m.trialRestore(files[at].Path)
	switch {
	case err == nil:
		return found, nil
	case errors.Is(err, backup.ErrKey):
		return nil, refuse(cluster.BackupLocked)
	}

	m.cfg.Log.Warn("a trial restore has failed", "file", files[at].Path, "error", err)
	if errors.Is(err, backup.ErrDamaged) {
		return nil, refuse(cluster.BackupDamaged)
	}
	return nil, refuse(cluster.BackupUnreadable)
}

// trialRestore reads the backup at path, including its pictures and films, and counts its content.
func (m *Manager) trialRestore(path string) (found cluster.BackupTrial, err error) {
	key := m.cfg.Key()
	if key == "" {
		return found, backup.ErrKey
	}

	in, err := os.Open(path)
	if err != nil {
		return found, err
	}
	defer in.Close()

	header, state, err := backup.Read(in, key, nil)
	if err != nil {
		return found, err
	}
	missingMedia, err := backup.ReadMedia(filepath.Dir(path), header, key, nil)

	plan := &state.Queue.Plan
	found = cluster.BackupTrial{
		Office:       plan.Name,
		Services:     len(plan.Services),
		People:       len(plan.People),
		Tickets:      len(state.Queue.Tickets),
		Appointments: header.Appointments(state),
		Items:        backupcontent.Items(&state.Signage),
		Days:         len(header.Days),
		DaysLack:     header.Lacks,
		Media:        len(header.Media) - missingMedia,
		MediaLack:    missingMedia,
	}
	m.host.Read(func(live *office.State) { found.OldKey = live.Machines.Recovery != state.Machines.Recovery })
	return found, err
}
