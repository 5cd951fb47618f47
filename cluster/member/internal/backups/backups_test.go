package backups

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/internal/blob"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/queue"
	"okienko/office/wire"
)

var manager = service.Asker{Machine: "boss", Role: machines.Admin}

// fake is a fake member, "boss", of an office that has a recovery key.
type fake struct {
	*servicetest.Host
	*Manager
	full atomic.Bool // the disk
	log  bytes.Buffer
}

// prepare returns a fake member whose service is not running yet.
func prepare(t *testing.T) *fake {
	t.Helper()
	s := officetest.NewScript()
	_, scripted := s.Run("people work here")
	_, recovery, keyed := joining.NewSealingKey()
	days, opened := blob.Open(t.TempDir(), nil)
	if err := errors.Join(scripted, keyed, opened); err != nil {
		t.Fatal(err)
	}

	s.State.Machines.Recovery = recovery
	s.State.Machines.Authorities[0].Sealed = fmt.Appendf(nil, `{"to":[%q]}`, recovery)

	m := &fake{Host: servicetest.NewOffice(s.State).Member("boss")}
	m.Manager = New(m.Host, Config{
		Dir: t.TempDir(), Interval: time.Minute, Days: days, Log: slog.New(slog.NewTextHandler(&m.log, nil)),
		FreeSpace: func(string) (uint64, error) {
			if m.full.Load() {
				return 0, nil
			}
			return 1 << 40, nil
		},
		Key: func() string { return "" },
		State: func() (index, term uint64, state []byte, err error) {
			var b bytes.Buffer
			m.Read(func(s *office.State) { err = wire.WriteState(&b, s) })
			return 7, 1, b.Bytes(), err
		},
	})
	return m
}

func (m *fake) health() (h cluster.MachineHealth) {
	m.Report(&h)
	return h
}

// pass advances the virtual time, and waits until all goroutines are idle.
func pass(d time.Duration) {
	synctest.Sleep(d)
}

func TestAMemberThatIsNotCurrentMakesNoScheduledBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		m.CutOff.Store(true)
		m.Run(t, m.Service())
		pass(48 * time.Hour)
		if m.health().BackupAt != 0 {
			t.Fatal("it backs up a state that may be old")
		}
		m.CutOff.Store(false)
		pass(12 * time.Hour)
		if m.health().BackupAt == 0 {
			t.Errorf("there is no backup: %s", &m.log)
		}
	})
}

func TestARequestedBackupOfAnOldStateDoesNotPassForNew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		last := queue.At(m.Now())
		m.CutOff.Store(true)
		m.Run(t, m.Service())
		pass(48 * time.Hour)
		var made cluster.BackupMade
		if err := m.Answer(t.Context(), manager, cluster.AboutBackup, nil, &made); err != nil || made.Current || made.Made != last {
			t.Errorf("the state is of %v, and the answer is %+v, %v", last, made, err)
		}
	})
}

func TestAFailedBackupIsReportedOnceAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		m.full.Store(true)
		m.Run(t, m.Service())
		pass(retryDelay - time.Minute)
		if n := strings.Count(m.log.String(), "level=ERROR"); n != 1 || m.health().BackupFails != cluster.BackupNoSpace {
			t.Fatalf("the alarm is %q, and the log says: %s", m.health().BackupFails, &m.log)
		}
		m.full.Store(false)
		pass(2 * time.Minute)
		if m.health().BackupFails != "" || m.health().BackupAt == 0 {
			t.Errorf("it is not tried again: %s", &m.log)
		}
	})
}

func TestTheFolderChangesOnlyWithTheRightAndAfterABackupThere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, share := prepare(t), t.TempDir()
		m.Run(t, m.Service())
		synctest.Wait()
		choose := func(dir string) error { return m.Answer(t.Context(), manager, cluster.AboutBackupFolder, dir, nil) }
		refuses := func(dir, code string) {
			t.Helper()
			var refused *cluster.RefusedError
			if err := choose(dir); !errors.As(err, &refused) || refused.Code != code || ChosenFolder(m.cfg.Dir) != "" || m.health().BackupDir == dir {
				t.Errorf("%v, and not %s; backups go to %s", err, code, m.health().BackupDir)
			}
		}
		m.Read(func(s *office.State) { s.People.PINs = []people.PIN{{Person: "zofia"}} })
		refuses(share, string(office.NotSignedIn))
		m.Read(func(s *office.State) { s.People.PINs = nil })
		refuses(filepath.Join(share, "not mounted"), cluster.BackupFolderMissing)
		m.full.Store(true)
		refuses(share, cluster.BackupFolderClosed)
		m.full.Store(false)
		if err := choose(share); err != nil {
			t.Fatal(err)
		}
		if list, err := (backup.Folder{Dir: share, Machine: "boss"}).List(); len(list) != 1 || New(m.Host, m.cfg).currentFolder().Dir != share {
			t.Errorf("the folder holds %v (%v), or a restart forgets it", list, err)
		}
	})
}

func TestNoBackupBeforeTheOfficeFileIsAdopted(t *testing.T) {
	s := office.New()
	s.Machines.Office = "founded"
	b := &Manager{host: servicetest.NewOffice(s).Member("boss")}
	waits := func() bool { return errors.Is(b.checkCanBackUp(), errNotBegun) }
	if waits() {
		t.Error("an office without a file waits for one")
	}
	b.cfg.OfficeFile = true
	if !waits() {
		t.Error("a backup could lack the plan")
	}
	s.Queue.Plan = officetest.Plan()
	if waits() {
		t.Error("backups wait for a plan that is adopted")
	}
}

// unsetClock is a member that has just started on a computer without a battery.
type unsetClock struct{ service.Host }

func (unsetClock) Now() time.Time { return time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC) }
func (unsetClock) Current() bool  { return false }

func TestAnUnsetClockDoesNotCostTheBackupBeforeAnUpgrade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		for range 12 {
			pass(31 * 24 * time.Hour)
			if _, err := m.backUp(t.Context(), false, 0); err != nil {
				t.Fatal(err)
			}
		}
		m.cfg.Version = "2"
		New(unsetClock{m.Host}, m.cfg).OnVersionChange(t.Context())
		if found, _ := filepath.Glob(filepath.Join(m.cfg.Dir, DefaultFolder, "*-update.backup")); len(found) != 1 {
			t.Errorf("got %v, want one backup from before the upgrade", found)
		}
	})
}

func TestAnUnsetClockDoesNotCostARequestedBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		for range 12 { // enough monthly backups for any older one to be pruned
			pass(31 * 24 * time.Hour)
			if _, err := m.backUp(t.Context(), false, 0); err != nil {
				t.Fatal(err)
			}
		}

		restarted := New(unsetClock{m.Host}, m.cfg)
		answer, err := restarted.backUpOnRequest(t.Context())
		if err != nil {
			t.Fatal(err)
		}

		made := answer.(cluster.BackupMade)
		if _, err := os.Stat(made.Path); err != nil {
			t.Errorf("the answer is %+v, but that backup is missing: %v", made, err)
		}
	})
}

func TestTheAlarmAboutAShareEndsWhenItIsBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := prepare(t)
		m.Run(t, m.Service())
		pass(time.Minute)
		share := m.health().BackupDir
		away := func(period time.Duration) {
			err := errors.Join(os.Rename(share, share+"-away"), os.WriteFile(share, nil, 0o600))
			pass(period)
			if err != nil || m.health().BackupFails == "" {
				t.Fatalf("got no alarm while the share is away (%v)", err)
			}
			if err := errors.Join(os.Remove(share), os.Rename(share+"-away", share)); err != nil {
				t.Fatal(err)
			}
			pass(2 * time.Minute)
		}
		away(time.Minute)
		if m.health().BackupFails != "" {
			t.Error("the alarm stays, although no backup was missed")
		}
		m.full.Store(true)
		away(24 * time.Hour)
		if m.health().BackupFails != cluster.BackupNoSpace {
			t.Errorf("got the alarm %q, want that the missed backup has no space", m.health().BackupFails)
		}
	})
}
