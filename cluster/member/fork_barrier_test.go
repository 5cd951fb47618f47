package member_test

import (
	"testing"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/test/kit/virtual"
)

// An old copy of a lone voter leads without a network, and writes only barriers. The office has a
// ticket at the index of one of them. Raft alone would keep the barrier, or skip the ticket as
// applied, and the copy would then serve without that ticket.
func TestAnOldCopyThatWroteNoCommandDoesNotSkipTheOfficesCommands(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ isSameTerm, restarts bool }{
		"in the same term":                  {isSameTerm: true},
		"in the same term, after a restart": {isSameTerm: true, restarts: true},
		"in an earlier term":                {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				o, w := smallOffice(t, "m1")
				evening(o, w)
				w.Close()
				o.Drop("m1")
				putBack := wholeDisk(t, o, "m1")
				o.Tune("m1", combine(o.Tuned("m1"), func(c *member.Config) { c.Rehearsal.Idle = true }))

				// The original gives a ticket, and the office goes on without it.
				if !c.isSameTerm {
					o.Start("m1")
					untilWorks(t, o, "m1")
					o.Drop("m1")
				}
				o.Start("m1")
				untilWorks(t, o, "m1")
				w = o.Window("m1", "m2", "m3")
				w.Must(clustertest.Issue())
				ticketIndex := o.Running("m1").LastIndex()
				o.Start("m2")
				o.Start("m3")
				awaitHealth(t, w, "the votes are back", settledOn("m1", "m2", "m3"))
				w.Close()
				o.Drop("m1")
				o.Leader("m2", "m3")

				putBack()
				o.Cut("m1")
				o.Start("m1")
				untilWorks(t, o, "m1")
				for o.Running("m1").LastIndex() < ticketIndex {
					if err := o.Running("m1").WriteBarrier(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				if c.restarts {
					o.Drop("m1")
					o.Start("m1")
				}

				// The copy cannot ask the others, so only their entries can reveal the fork.
				o.JoinOneWay("m2", "m1")
				o.JoinOneWay("m3", "m1")
				until(t, "the copy refuses the office's log, or follows it", func() bool {
					own := o.Running("m1").OwnStored(t)
					return own.Twice || own.Applied > ticketIndex
				})
				if own := o.Running("m1").OwnStored(t); !own.Twice && own.Served.Ticket != "A001" {
					t.Errorf("the copy follows the office without its ticket: %+v", own)
				}
			})
		})
	}
}
