package backups

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/signage"
)

// backedUp returns a member that another manager's computer has asked for a backup, and that backup.
func backedUp(t *testing.T) (*fake, cluster.BackupFile) {
	t.Helper()
	m := prepare(t)
	m.Read(func(s *office.State) {
		s.Signage.Items = []signage.Item{{ID: "notice", Version: signage.Version{Phase: signage.Draft, Draft: &signage.Edition{}}}}
	})
	secret, _, keyed := joining.NewSealingKey()
	m.cfg.Key = func() string { return secret }
	m.Run(t, service.Service{Questions: m.Service().Questions})
	var list cluster.BackupList
	other := service.Asker{Machine: "other", Role: machines.Admin}
	err := errors.Join(keyed, m.Answer(t.Context(), other, cluster.AboutBackupNow, nil, nil), m.Answer(t.Context(), other, cluster.AboutBackupList, nil, &list))
	if err != nil || len(list.Files) != 1 || list.Files[0].Size == 0 {
		t.Fatalf("the list is %+v, %v", list, err)
	}
	return m, list.Files[0]
}

func (m *fake) refuses(t *testing.T, from service.Asker, about, name, code string) {
	t.Helper()
	var refused *cluster.RefusedError
	if err := m.Answer(t.Context(), from, about, name, nil); !errors.As(err, &refused) || refused.Code != code {
		t.Errorf("%s of %q: %v, want %s", about, name, err, code)
	}
}

func TestATrialTellsOfTheBackupAndLeavesTheOfficeAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, file := backedUp(t)
		var services int
		m.Read(func(s *office.State) {
			services, s.Queue.Plan.Services, s.Machines.Recovery = len(s.Queue.Plan.Services), nil, "newer"
		})
		var found cluster.BackupTrial
		if err := m.Answer(t.Context(), manager, cluster.AboutBackupTrial, file.Name, &found); err != nil || found.Services != services || !found.OldKey {
			t.Errorf("it holds %+v, %v; want Services %v and OldKey true", found, err, services)
		}
		m.Read(func(s *office.State) { services = len(s.Queue.Plan.Services) })
		if files, _ := filepath.Glob(filepath.Join(m.cfg.Dir, "*", "*")); services != 0 || len(m.Sent()) > 0 || len(files) != 1 {
			t.Errorf("it has left %d services, the commands %v and the files %v", services, m.Sent(), files)
		}
	})
}

func TestATrialCountsTheContentOfTheBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, file := backedUp(t)
		m.Read(func(s *office.State) { s.Signage.Items = nil })
		var found cluster.BackupTrial
		if err := m.Answer(t.Context(), manager, cluster.AboutBackupTrial, file.Name, &found); err != nil || found.Items != 1 {
			t.Errorf("it holds %+v, %v; want one item", found, err)
		}
	})
}

func TestATrialSaysWhyItFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, file := backedUp(t)
		path := filepath.Join(m.currentFolder().Dir, file.Name)
		m.refuses(t, manager, cluster.AboutBackupTrial, path, cluster.BackupUnreadable) // only a listed name counts
		if err := os.Truncate(path, file.Size-1); err != nil {
			t.Fatal(err)
		}
		m.refuses(t, manager, cluster.AboutBackupTrial, file.Name, cluster.BackupDamaged)
		m.cfg.Key = func() string { return "" }
		m.refuses(t, manager, cluster.AboutBackupTrial, file.Name, cluster.BackupLocked)
	})
}

func TestBackupsAreOnlyForAManager(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, file := backedUp(t)
		m.Read(func(s *office.State) { s.People.PINs = []people.PIN{{Person: "zofia"}} })
		for _, about := range []string{cluster.AboutBackupList, cluster.AboutBackupNow, cluster.AboutBackupTrial} {
			m.refuses(t, manager, about, file.Name, string(office.NotSignedIn))
			m.refuses(t, service.Asker{Machine: "desk", Role: machines.Desk}, about, file.Name, string(office.NotAllowed))
		}
	})
}
