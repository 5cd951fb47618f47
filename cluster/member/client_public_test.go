package member_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// publicUntil follows the public view until ok accepts it.
func publicUntil(t *testing.T, web *clustertest.Window, known cluster.Public, ok func(cluster.Public) bool) cluster.Public {
	t.Helper()
	for deadline := time.Now().Add(90 * time.Second); known.Live == nil || !ok(known); {
		var err error
		known, err = web.Public(t.Context(), known)
		if time.Now().After(deadline) {
			t.Fatalf("the view stays %+v, %+v (%v)", known.Setup, known.Live, err)
		}
	}
	return known
}

func TestPublicViewSendsOnlyWhatChangedAtAnyMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		staff, web := o.Window(), o.Web("m1")
		staff.OpenDay()
		before := publicUntil(t, web, cluster.Public{}, func(p cluster.Public) bool { return p.Live.Day.Open })
		staff.Must(clustertest.Issue())
		after := publicUntil(t, web, before, func(p cluster.Public) bool { return len(p.Live.Tickets) == 1 })
		if after.Setup != before.Setup {
			t.Error("the set-up changed after a ticket, want the same one")
		}

		other := o.Web("m2")
		publicUntil(t, other, cluster.Public{}, func(p cluster.Public) bool { return p.Version == after.Version })
		began := time.Now()
		same, err := other.Public(t.Context(), after)
		if err != nil || same.Live != after.Live || same.At <= after.At || time.Since(began) < cluster.PublicPoll {
			t.Errorf("without a change, after %v: %+v, %v", time.Since(began), same, err)
		}

		var refused *cluster.RefusedError
		kiosk := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("door"), Members: o.Members})
		if _, err := kiosk.Public(t.Context(), cluster.Public{}); !errors.As(err, &refused) {
			t.Errorf("a kiosk gets %v", err)
		}
	})
}

func TestEndedTicketsStayInThePublicView(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 1, officetest.Plan())
		staff, web := o.Window(), o.Web("m1")
		staff.OpenDay()
		var known cluster.Public
		for n := 1; n <= 3; n++ {
			issue := clustertest.Issue()
			staff.Must(issue)
			staff.Must(queue.CancelTicket{Ticket: issue.Ticket})
			known = publicUntil(t, web, known, func(p cluster.Public) bool {
				return len(p.Live.Tickets) == n && !slices.ContainsFunc(p.Live.Tickets, func(t public.Ticket) bool { return t.Phase != queue.Cancelled })
			})
		}
		kept := cluster.Public{Version: known.Version, Setup: known.Setup, Live: known.Live} // as a caller may store it
		staff.Must(clustertest.Issue())
		waits := func(t public.Ticket) bool { return t.Phase == queue.Waiting }
		known = publicUntil(t, web, kept, func(p cluster.Public) bool { return p != kept && slices.ContainsFunc(p.Live.Tickets, waits) })
		if len(known.Live.Tickets) != 4 {
			t.Errorf("a caller that kept the exported fields gets %+v, want 4 of them", known.Live.Tickets)
		}
		staff.Must(queue.CloseDay{})
		publicUntil(t, web, known, func(p cluster.Public) bool {
			return len(p.Live.Tickets) == 1 && p.Live.Tickets[0].Step() == public.StepNotToday
		})
	})
}

func TestUsualWaitsComeFromSealedDays(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		c.set("2026-11-16 12:00")
		o := clustertest.Prepare(t, 1, officetest.Plan(nineToFive))
		o.Tune("m1", func(cfg *member.Config) {
			cfg.Clock, cfg.History, cfg.Rehearsal.OwnTime = c.now, 50*time.Millisecond, true
		})
		o.Start("m1")
		w := o.Window()
		for i, dates := range [][2]string{{"2026-11-16", "2026-11-17"}, {"2026-11-23", "2026-11-24"}} {
			c.set(dates[0] + " 12:00")
			w.Until(dayIs(dates[0], true))
			w.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
			for range 2 {
				w.Must(clustertest.Issue())
				w.Must(queue.CallNext{Desk: "d1"})
				w.Must(queue.StartServing{Desk: "d1"})
				w.Must(queue.FinishServing{Desk: "d1"})
			}
			w.Must(queue.CloseDay{})
			c.set(dates[1] + " 03:00")
			w.Until(sealed(i + 1))
		}
		ask(t, w, week) // makes the summary that would otherwise follow in the background
		usual := publicUntil(t, o.Web(), cluster.Public{}, func(p cluster.Public) bool { return p.Setup.Usual != nil }).Setup.Usual
		if len(usual) != 1 || usual[0].Weekday != time.Monday || usual[0].Hour != 12 {
			t.Errorf("the usual waits are %+v", usual)
		}

		// Days before the beginning of statistics were a trial.
		w.Until("the office has its level", hasNewestLevel)
		w.Must(history.BeginStatistics{Date: "2026-11-24"})
		if usual := usualWaitsAt(t, w); usual != nil {
			t.Errorf("without any counted day, the usual waits are %+v", usual)
		}
		w.Must(history.BeginStatistics{})
		if got := usualWaitsAt(t, w); len(got) != 1 {
			t.Errorf("with all days counted again, the usual waits are %+v", got)
		}
	})
}
