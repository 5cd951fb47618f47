package member_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/mail/mailtest"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestTheTechnicianGetsOneLetterWhoeverLeads(t *testing.T) {
	suite.Long(t)
	virtual.Test(t, func(t *testing.T) {
		const round, halfAnHour = 100 * time.Millisecond, 3 * time.Second
		var c clock
		c.set("2026-11-23 12:00")
		o := clustertest.PrepareRoles(t, officetest.Plan(nineToFive), machines.Admin, machines.Admin, machines.Kiosk)
		server := mailtest.Start(t)
		for _, m := range o.Members {
			o.Tune(m.ID, func(cfg *member.Config) {
				cfg.Clock, cfg.Rehearsal.OwnTime, cfg.Rehearsal.OutagesEvery = c.now, true, round
			})
			o.Start(m.ID)
		}

		admin := o.Window()
		admin.Until("the newest level", func(s *office.State) bool { return s.Machines.Level == office.Level })
		var checked cluster.MailCheck
		if err := admin.Ask(t.Context(), cluster.AboutMailServer, cluster.MailSetup{Server: server.Settings(), Password: mailtest.Password}, &checked); err != nil {
			t.Fatal(err)
		}
		admin.Must(booking.SetMailServer{Server: checked.Server})

		display := func(id machines.ID) *clustertest.Window {
			identity := o.Display(string(id))
			identity.Process = cluster.NewProcess("hall-1")
			w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: o.Members})
			admin.Until("the display to have run", func(s *office.State) bool { m, _ := s.Machines.Machine(id); return m.HasRun(machines.Hall) })
			return w
		}

		lobby := display("lobby")
		go func() {
			for t.Context().Err() == nil {
				_ = lobby.Ask(t.Context(), cluster.AboutStatus, remote.Status{Program: "hall"}, nil) // it reports again
				time.Sleep(round)
			}
		}()
		display("library").Close()

		admin.Must(machines.SetTechnician{Mail: "it@town.example"})
		restartLeader := func() { id := o.Leader(); o.Drop(id); o.Leader(); o.Start(id) }
		time.Sleep(halfAnHour / 2)
		restartLeader()
		server.Await(1)
		restartLeader()
		time.Sleep(halfAnHour * 5 / 4)
		if all := server.Received(); len(all) != 1 || !strings.HasSuffix(all[0].Subject, ": library") {
			t.Errorf("got %d letters, the first %q, want one about the library", len(all), all[0].Subject)
		}
	})
}

func TestStartingOverGoesOnAfterACrash(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		crashes := true
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(c *member.Config) {
			if crashes {
				c.Farewell = func(string) error { return errors.New("the power is cut") }
			}
		})
		w := f.Window()
		w.Until("the newest level", func(s *office.State) bool { return s.Machines.Level == office.Level })
		go w.Do(t.Context(), machines.StartOver{Machine: machines.ID(f.Credentials().Machine)}) // the member may stop before it answers
		<-f.Member.Failed()
		f.Stop()
		if f.Folder.Removed() {
			t.Fatal("the machine is marked, want only the log to know")
		}

		crashes = false
		f.Start()
		why := <-f.Member.Failed()
		err := f.Folder.SaveRemoval(string(why.Trouble)) // as its window does
		if err != nil || why.Trouble != feed.Removed || !f.Folder.Removed() || !f.Folder.StartsOver() {
			t.Errorf("got %v, %v and the mark %q, want a machine that starts over", why, err, f.Folder.RemovalReason())
		}
	})
}
