package member_test

import (
	"path/filepath"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/vault"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

func TestStartingOverErasesContactsAndKeepsTheLastBackup(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan(withOffer))
		w := f.Window()
		w.Until("appointments can be booked", func(s *office.State) bool { return takesBookings(s) && s.Machines.Level == office.Level })
		if _, err := w.SealContact(t.Context(), booking.Contact{Mail: residentMail, Token: newToken()}); err != nil {
			t.Fatal(err)
		}

		keys := func() []string {
			found, _ := filepath.Glob(filepath.Join(f.Dir, vault.Folder, "*"))
			return found
		}
		var made cluster.BackupMade
		if err := w.Ask(t.Context(), cluster.AboutBackupNow, nil, &made); err != nil || made.Problem != "" || len(keys()) == 0 {
			t.Fatalf("got %+v, %v and the keys %v, want a backup and a contact's key", made, err, keys())
		}

		go w.Do(t.Context(), machines.StartOver{Machine: machines.ID(f.Credentials().Machine)}) // the member may stop before it answers
		<-f.Member.Failed()
		f.Stop()
		if len(keys()) > 0 || !exists(made.Path) {
			t.Errorf("the keys %v are left, want none; the backup is there: %t", keys(), exists(made.Path))
		}
	})
}
