package member_test

import (
	"slices"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// TestTheTraceIsSearchedOverSealedDays searches day files and the live state, by day and by kind.
func TestTheTraceIsSearchedOverSealedDays(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := twoDays(t)
		search := func(f audittrail.Filter) cluster.Traces {
			t.Helper()
			found, err := w.Trace(t.Context(), audittrail.Query{Filter: f})
			if err != nil {
				t.Fatal(err)
			}
			return found
		}

		all := search(audittrail.Filter{})
		opened := func(found cluster.Traces) (n int) {
			for _, e := range found.Entries {
				if e.What == "open_day" && e.About == "day" {
					n++
				}
			}
			return n
		}
		if opened(all) != 2 || all.Found != len(all.Entries) || all.Missing != 0 {
			t.Errorf("%d of %d entries, two days were opened %d times, %d days are missing", len(all.Entries), all.Found, opened(all), all.Missing)
		}
		if !slices.IsSortedFunc(all.Entries, func(a, b queue.Traced) int { return int(b.At - a.At) }) {
			t.Error("the entries are not sorted newest first")
		}

		tickets := search(audittrail.Filter{Kind: audittrail.OfTickets})
		atDesk := search(audittrail.Filter{Desk: "d1", Kind: audittrail.OfTickets})
		if tickets.Found == 0 || tickets.Found >= all.Found || atDesk.Found != 3 {
			t.Errorf("of tickets were found %d of %d: %+v", tickets.Found, all.Found, tickets.Entries)
		}

		if err := o.Running("m1").LoseDay(w.State().History.Sealed[0]); err != nil {
			t.Fatal(err)
		}
		if lost := search(audittrail.Filter{}); lost.Missing != 1 || opened(lost) != 1 {
			t.Errorf("without the first day's file: %d missing, %d days opened; want 1 and 1", lost.Missing, opened(lost))
		}

		clerk := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("clerk"), Members: o.Members})
		if _, err := clerk.Trace(t.Context(), audittrail.Query{}); !refusedWith(err, "not_allowed") {
			t.Errorf("a clerk's computer searches: %v", err)
		}
	})
}

// In an office with PINs, searching requires a permission.
func TestSearchingRequiresPermission(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan(officetest.WithPeople))
		w := first.Window()
		w.Until("the secret", func(s *office.State) bool { return s.People.Pepper.Shared() })
		keeper, self := secrets.New(first.Keys.Sealing), first.Credentials().Machine
		pepper := w.State().People.Pepper
		set, err := keeper.SetPIN("zofia", pepper, "735281")
		if err != nil {
			t.Fatal(err)
		}
		w.Must(set)
		if _, err := w.Trace(t.Context(), audittrail.Query{}); !refusedWith(err, string(office.NotSignedIn)) {
			t.Errorf("nobody searches: %v", err)
		}
		known, _ := w.State().People.PIN("zofia")
		proof, err := keeper.SignIn(known, pepper, "735281", self, w.Name())
		if err != nil {
			t.Fatal(err)
		}
		w.Must(proof)
		if found, err := w.Trace(t.Context(), audittrail.Query{Filter: audittrail.Filter{Kind: audittrail.OfPINs}}); err != nil || found.Found != 1 || found.Entries[0].What != "set_pin" {
			t.Errorf("the manager finds %+v, %v", found, err)
		}
	})
}
