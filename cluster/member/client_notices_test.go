package member_test

import (
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

// publishOnWeb turns the web on for the office itself, and publishes a notice there.
func publishOnWeb(staff *clustertest.Window, id signage.ItemID) signage.Ref {
	staff.Until("the office has notices", func(s *office.State) bool { return s.Machines.Level >= feature.ItemsOnWeb })
	staff.Must(signage.SetWeb{On: true})
	staff.Must(signage.SaveItem{Ref: signage.Ref{Item: id}, Phase: signage.Published, Edition: signage.Edition{
		Audience: signage.Audience{Everywhere: true, Web: []plan.UnitID{""}},
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Brak wody"}},
	}})
	return signage.Ref{Item: id, Revision: 1}
}

func hasNotices(want int) func(cluster.Public) bool {
	return func(p cluster.Public) bool {
		count := 0
		for _, unit := range p.Notices.Units {
			count += len(unit.Items)
		}
		return count == want
	}
}

func TestNoticesTravelAsTheirOwnPartToTheWebProgramAlone(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		staff, web := o.Window(), o.Web("m1")
		staff.OpenDay()
		empty := publicUntil(t, web, cluster.Public{}, func(p cluster.Public) bool { return p.Live.Day.Open })
		publishOnWeb(staff, "water")
		before := publicUntil(t, web, empty, hasNotices(1))
		if before.Setup != empty.Setup {
			t.Error("the set-up was sent again for a notice")
		}

		staff.Must(clustertest.Issue())
		hasTicket := func(p cluster.Public) bool { return len(p.Live.Tickets) == 1 }
		after := publicUntil(t, web, before, hasTicket)
		if after.Notices != before.Notices {
			t.Error("the notices were sent again for a ticket")
		}

		other := o.Web("m2")
		if got := publicUntil(t, other, cluster.Public{}, hasTicket).Version.Notices; got != after.Version.Notices {
			t.Errorf("another member calls the notices %q, want %q", got, after.Version.Notices)
		}
		if got := publicUntil(t, staff, cluster.Public{}, hasTicket).Notices; got != nil {
			t.Errorf("a manager's window gets %+v", got)
		}
	})
}

func TestANoticeThatIsTakenDownLeavesThePublicViewAtOnce(t *testing.T) {
	t.Parallel()
	for name, takeDown := range map[string]func(signage.Ref) office.Command{
		"withdrawn":  func(r signage.Ref) office.Command { return signage.WithdrawItem{Ref: r} },
		"deleted":    func(r signage.Ref) office.Command { return signage.DeleteItem{Ref: r} },
		"turned off": func(signage.Ref) office.Command { return signage.SetWeb{} },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				o := clustertest.New(t, 1, officetest.Plan())
				staff, web := o.Window(), o.Web()
				staff.OpenDay()
				water := publishOnWeb(staff, "water")
				known := publicUntil(t, web, cluster.Public{}, hasNotices(1))
				staff.Must(takeDown(water))
				began := time.Now()
				publicUntil(t, web, known, hasNotices(0))
				if took := time.Since(began); took >= cluster.PublicPoll {
					t.Errorf("it took %v", took)
				}
			})
		})
	}
}
