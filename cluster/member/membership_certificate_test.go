package member_test

import (
	"bytes"
	"context"
	"log/slog"
	"sync"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// Another member may re-encrypt the old key just before a change, and its command arrive after it.
func TestALateResealDoesNotLoseTheNewAuthority(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		w.Until("the office has begun", hasBegun)
		old := w.State().Machines.Authorities[0]
		if err := first.Member.ChangeAuthority(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.Must(machines.SealAuthority{Sealed: old.Sealed})
		w.Until("the old authority is dropped", func(s *office.State) bool {
			return !bytes.Equal(s.Machines.Authorities[0].Certificate, old.Certificate)
		})
	})
}

// After a change of authority, a machine without a member is renewed by its window.
func TestAWindowRenewsWhereThereIsNoMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		desk := clustertest.Machine(t)
		before := desk.Join(w.Invite("desk", machines.Desk, false).Text)
		identity, creds := desk.Joined()
		r := &cluster.Renewal{Folder: desk.Folder, Identity: identity, Log: slog.New(slog.DiscardHandler)}
		client := cluster.Open(cluster.ClientConfig{
			Identity: identity, Members: cluster.MembersOf(creds),
			News: r.News, Contact: func(c feed.Contact) { r.Contact(c) },
		})
		ctx, cancel := context.WithCancel(t.Context())
		var done sync.WaitGroup
		done.Go(func() { r.Run(ctx) })
		t.Cleanup(func() { cancel(); done.Wait(); client.Close() })
		if err := first.Member.ChangeAuthority(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.Until("the clerk's machine has a new certificate", func(s *office.State) bool {
			m, _ := s.Machines.Machine(machines.ID(creds.Machine))
			return m.Serial != leaf(t, before).SerialNumber.Text(16)
		})
		until(t, "the window shows it", func() bool {
			c, err := desk.Folder.Credentials()
			return err == nil && identity.Self().Serial == leaf(t, c).SerialNumber.Text(16) && identity.Self().Serial != leaf(t, before).SerialNumber.Text(16)
		})
	})
}
