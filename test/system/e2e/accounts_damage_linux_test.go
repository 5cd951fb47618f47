package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/text/contact"
	"okienko/office/booking"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// The only computer with the office's data is an installed Management, whose backups lie in the service's closed folder.
// It keeps the residents' contacts.
func TestALoneManagementIsRestoredFromItsOwnBackup(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	o.lab.SpeedUpVoterChanges()
	o.clock.setTo(time.Now()) // a restore goes by the system's clock
	manager := o.installs("Sekretariat", "admin")
	home := manager.homeOf(serviceUser)
	does := func(args ...string) {
		must(t, lab.UntilSlowly(manager.ctx, args[0], func() bool {
			p, err := manager.as(serviceUser, nil, append(append([]string{manager.member()}, args...), "machine.yaml")...)
			return err == nil && p.ExitCode() == 0
		}))
	}

	witness := func() *clustertest.Window {
		identity, creds, err := cluster.LoadJoined(joining.FolderIn(filepath.Join(home, "data")))
		must(t, err)
		identity.Network = o.all[manager.name]
		return clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(creds)})
	}

	var appointment booking.ID
	o.step("begin an office", func() {
		must(t, exec.Command("install", "-m", "644", officeFile(t), filepath.Join(home, "office.yaml")).Run())
		must(t, os.WriteFile(filepath.Join(home, "machine.yaml"), []byte("data: data\n"), 0o644))
		does("new", "-anyway", "-name", "Archiwum", "-recovery-file", "paper")
		manager.startsService()
		w := witness()
		appointment = booksAt(t, w, "residence", booking.Contact{Phone: callersPhone, Name: callersSurname}).Booking
		w.Close()
		does("backup")
		must(t, o.all[manager.name].TurnOff(manager.ctx))
		journals, _ := filepath.Glob(filepath.Join(home, "data", "journal-*")) // they would mend the log
		for _, file := range append(journals, filepath.Join(home, "data", "log.db")) {
			must(t, os.WriteFile(file, []byte(strings.Repeat("damaged", 10000)), 0o600))
		}
	})
	o.step("restore it", func() {
		manager.startsService()
		manager.start()
		manager.sees(label.Start(6, "admin.damaged_alone"))
		manager.sees(label.Start(4, "welcome.code_lead"), "ctrl+g")
		manager.points(label.End(4, "welcome.way_restore"))
		manager.sees(time.Now().Format("2006"))
		manager.presses("Return") // takes the newest
		manager.typesKey(filepath.Join(home, "paper"))
		manager.sees(label.Of("restore.question"))
		manager.points(label.Of("welcome.do_restore"))
		manager.putsOffFirstPIN()
		manager.sees("Archiwum", "F6")
		must(t, lab.UntilSlowly(manager.ctx, "the office to work", func() bool { return strings.Contains(manager.lists(manager.ctx, "status"), "current: true") }))
	})
	o.step("read the telephone number", func() {
		contacts, err := witness().OpenContacts(manager.ctx, []booking.ID{appointment})
		want, _ := contact.ParsePhone(callersPhone)
		if got := contacts[appointment]; err != nil || got.Phone != want || got.Name != callersSurname {
			t.Errorf("got the contact %+v and %v, want %s with %s", got, err, callersSurname, want)
		}
	})
	if kept, _ := filepath.Glob(filepath.Join(home, "data-aside-*", "backups", "*.backup")); len(kept) == 0 {
		t.Error("the old backups are gone")
	}
}
