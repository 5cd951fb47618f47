package dailytasks

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/people"
)

// These benchmarks measure Management's overview of the queues, and what is drawn over it.

// BenchmarkOverviewTicket renews the overview after a new ticket.
func BenchmarkOverviewTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		update, _ := afterTicket(b, o)
		m := measureInput(b, openManagement(o), update)
		m.wantRows(b, "departments", len(o.plan().Departments))
	})
}

// BenchmarkSearchLetter types the first letter in Find, which matches the most.
func BenchmarkSearchLetter(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		opened := openManagement(o).after(page.Pressed{ID: "frame_find"})
		m := measureInput(b, opened, page.Typed{ID: page.SearchID, Text: "S"})
		if len(m.page.Frame.Search.Hits) == 0 {
			b.Error("the search finds nothing")
		}
	})
}

const managersPIN = "735281"

// openLocked gives the manager a PIN, and returns her window, which asks for a name.
func openLocked(o *testOffice) management {
	pepper := people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}
	o.apply(office.Envelope{Client: "member", Own: true, Command: people.ShareSecret{For: people.ForPINs, Secret: pepper}})
	o.apply(office.Envelope{Client: "other", Command: officetest.SetFirstPIN(o.plan().People[0].ID, "", pepper.ID, managersPIN)})
	o.State.People.SignedIn = nil
	return openManagement(o).after(flow.ClientNamed{Client: "management"})
}

// BenchmarkLockedTicket renews the counts and waits of a locked window after a new ticket.
func BenchmarkLockedTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		locked := openLocked(o)
		update, _ := afterTicket(b, o)
		measureInput(b, locked, update).wantRows(b, "glance", len(o.plan().Departments))
	})
}

// BenchmarkSignIn confirms a typed PIN, and shows the overview. It leaves out the PIN's hash, which
// is slow on purpose.
func BenchmarkSignIn(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		manager := page.Picked{ID: "names", Row: string(o.plan().People[0].ID)}
		typed := openLocked(o).after(manager, page.Typed{ID: "pin", Text: managersPIN})

		var m management
		var changed *testOffice
		measureAfter(b, func() { changed = o.clone(b) }, func() {
			m = typed.after(page.Pressed{ID: "next"})
			for _, intent := range m.intents {
				if prove, ok := intent.(signin.Prove); ok {
					answer := changed.do(officetest.SignIn(prove.PIN, prove.PIN.Person, managersComputer, "management", prove.Digits))
					m = m.after(feed.Update{State: changed.State, Now: o.Now}, feed.Answered{Tag: prove.Tag, Answer: answer})
				}
			}
		})
		m.wantRows(b, "departments", len(o.plan().Departments))
	})
}
