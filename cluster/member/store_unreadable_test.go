package member_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// startLikeProgram starts a member as its program does: the store is checked first, and quarantined if it
// cannot be repaired.
func startLikeProgram(o *clustertest.Office, id string) error {
	dir := o.Dir(id)
	_, err := member.Mend(dir, func(order string) error { return member.DoOrder(order, dir) })
	if closed, ok := errors.AsType[*member.Fault](err); ok {
		return closed
	}
	if err != nil {
		if _, err := member.SetAside(dir, id, err, time.Now()); err != nil {
			return err
		}
	}
	if err := member.ComeBack(o.T.Context(), o.Config(id), member.CheckStore); err != nil {
		return err
	}
	return o.TryStart(id)
}

// serveOneTicket runs an office for a moment and switches it off.
func serveOneTicket(t *testing.T, o *clustertest.Office) {
	t.Helper()
	for _, m := range o.Members {
		o.Start(m.ID)
	}
	w := o.Window()
	w.OpenDay()
	w.Must(clustertest.Issue())
	w.Close()
	for _, m := range o.Members { // an answer shows only that a majority has it
		w := o.Window(m.ID)
		w.Until(tickets(1))
		w.Close()
	}
	for _, m := range o.Members {
		o.Stop(m.ID)
	}
}

// waitsFor asserts that every member fails to start with the given trouble and leaves its store
// untouched.
func waitsFor(t *testing.T, o *clustertest.Office, trouble feed.Trouble) {
	t.Helper()
	for _, m := range o.Members {
		var f *member.Fault
		if err := startLikeProgram(o, m.ID); !errors.As(err, &f) || f.Trouble != trouble {
			t.Fatalf("%s does not wait for %s: %v", m.ID, trouble, err)
		}
		if moved, _ := filepath.Glob(filepath.Join(o.Dir(m.ID), "damaged-*")); len(moved) > 0 {
			t.Errorf("%s has moved its store to %s, want none", m.ID, moved)
		}
	}
}

// goesOn asserts that the office runs again and still has its ticket.
func goesOn(t *testing.T, o *clustertest.Office) {
	t.Helper()
	for _, m := range o.Members {
		if err := startLikeProgram(o, m.ID); err != nil {
			t.Fatal(err)
		}
	}
	w := o.Window()
	w.Until(tickets(1))
	w.Must(clustertest.Issue())
}

// One file of each member cannot be opened at start, as after a permission change. The test
// replaces it with a folder, because permissions do not stop root.
func TestAnOpenErrorIsNotDamage(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.Prepare(t, 3, officetest.Plan())
		serveOneTicket(t, o)
		for _, file := range []string{"journal-a", "log.db", "okienko.json", "committed"} {
			for _, m := range o.Members {
				path := filepath.Join(o.Dir(m.ID), file)
				if err := errors.Join(os.Rename(path, path+".away"), os.Mkdir(path, 0o700)); err != nil {
					t.Fatal(err)
				}
			}
			waitsFor(t, o, feed.DataInaccessible)
			for _, m := range o.Members {
				path := filepath.Join(o.Dir(m.ID), file)
				if err := errors.Join(os.Remove(path), os.Rename(path+".away", path)); err != nil {
					t.Fatal(err)
				}
			}
		}
		goesOn(t, o)
	})
}
