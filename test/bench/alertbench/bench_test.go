package alertbench

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/signage/slide"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/signage"
)

const (
	screens = 60
	dead    = signage.ScreenID("dead")
)

// BenchmarkAlert raises alerts in an office of three members, for 60 screens that answer and one that
// is dead. It measures for each screen the time from sending RaiseAlert until the manager's window
// knows that the screen shows it. Here all share one machine's processors, so "drawn" includes 60
// drawings in Full HD where a real screen makes one; "one-drawn" has one screen draw.
func BenchmarkAlert(b *testing.B) {
	_, all, m := startOffice(b, screens)
	for _, run := range []struct {
		name    string
		drawing int
	}{{"one-drawn", 1}, {"drawn", screens}} {
		b.Run(run.name, func(b *testing.B) {
			for i, s := range all {
				s.draws.Store(i < run.drawing)
			}
			var took []time.Duration
			for b.Loop() {
				took = append(took, m.raise(b)...)
				m.end(b)
			}
			report(b, "", took)
		})
	}
}

// startOffice starts the office with so many screens without windows, and the dead one.
func startOffice(b *testing.B, windowless int) (o *clustertest.Office, all []*screen, m *manager) {
	o = clustertest.Prepare(b, 3, officetest.Plan())
	for _, m := range o.Members {
		o.Tune(m.ID, func(c *member.Config) { c.Raft = member.Defaults })
		o.Start(m.ID)
	}

	w := o.Window()
	w.UntilScreens()
	w.Close()

	for i := range windowless {
		all = append(all, startScreen(b, o, signage.ScreenID(fmt.Sprint("screen-", i)), i))
	}
	startScreen(b, o, dead, 0).client.Close()
	return o, all, openManager(b, o)
}

func report(b *testing.B, prefix string, took []time.Duration) {
	slices.Sort(took)
	for unit, percent := range map[string]int{"median-ms": 50, "p99-ms": 99, "worst-ms": 100} {
		b.ReportMetric(took[(len(took)-1)*percent/100].Seconds()*1000, prefix+unit)
	}
}

// screen is a client that stands in for a hall's screen: it confirms each new alert, and may draw
// it first.
type screen struct {
	id     signage.ScreenID
	client *cluster.Client
	draws  atomic.Bool
	last   signage.AlertID
	alerts chan signage.Alert
}

// startScreen starts a screen that connects to the n-th member, counted in a circle.
func startScreen(b *testing.B, o *clustertest.Office, id signage.ScreenID, n int) *screen {
	s := &screen{id: id, alerts: make(chan signage.Alert, 1)}
	first := n % len(o.Members)
	s.client = cluster.Open(cluster.ClientConfig{
		Identity: o.Display(string(id)), Members: slices.Concat(o.Members[first:], o.Members[:first]), News: s.onUpdate,
	})

	ctx, stop := context.WithCancel(context.Background())
	var showing sync.WaitGroup
	showing.Go(func() { s.show(ctx, b, &o.Plan) })
	b.Cleanup(func() {
		stop()
		s.client.Close()
		showing.Wait()
	})

	must(ctx, b, s.client, signage.ReportScreen{Machine: id, Panel: signage.UsualPanel})
	return s
}

func (s *screen) onUpdate(n feed.Update) {
	if all := n.State.Signage.Alerts; len(all) > 0 && all[len(all)-1].ID != s.last {
		s.last = all[len(all)-1].ID
		s.alerts <- all[len(all)-1]
	}
}

func (s *screen) show(ctx context.Context, b *testing.B, p *plan.Plan) {
	for {
		select {
		case <-ctx.Done():
			return
		case a := <-s.alerts:
			if s.draws.Load() {
				slide.Alert(a, slide.Params{Days: plan.Days{Plan: p}, Screen: signage.Screen{ID: s.id, Panel: signage.UsualPanel}, Zone: time.UTC, Now: a.From})
			}
			must(ctx, b, s.client, signage.AlertShown{Machine: s.id, Alert: a.ID})
		}
	}
}

func must(ctx context.Context, b *testing.B, client *cluster.Client, c office.Command) {
	if a, err := client.Do(ctx, c); ctx.Err() == nil && (err != nil || a.Refusal != nil) {
		b.Errorf("%s: %v %v", c.Kind(), err, a.Refusal)
	}
}

// manager is the window from which alerts are raised.
type manager struct {
	client *cluster.Client
	raised int
	lit    chan proof
}

// proof records when the window learnt of each screen that shows an alert, and which screens do not
// show it.
type proof struct {
	alert signage.AlertID
	at    []time.Time
	unlit []signage.Screen
}

func openManager(b *testing.B, o *clustertest.Office) *manager {
	m := &manager{lit: make(chan proof, 1)}
	var p proof
	m.client = cluster.Open(cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members, News: func(n feed.Update) {
		all := n.State.Signage.Alerts
		if len(all) == 0 {
			return
		}
		a := all[len(all)-1]
		if a.ID != p.alert {
			p = proof{alert: a.ID}
		}

		for len(p.at) < len(a.Lit) {
			p.at = append(p.at, time.Now())
			if len(p.at) == screens {
				p.unlit = n.State.Signage.Unlit(a)
				m.lit <- p
			}
		}
	}})
	b.Cleanup(m.client.Close)
	return m
}

// raise raises an alert, and returns how long each screen took.
func (m *manager) raise(b *testing.B) (took []time.Duration) {
	m.raised++
	sent := time.Now()
	must(b.Context(), b, m.client, signage.RaiseAlert{
		Alert: m.newest(), Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10,
		Title: signage.Text{PL: "Ewakuacja"}, Text: signage.Text{PL: "Opuść budynek najbliższym wyjściem."},
	})

	var p proof
	select {
	case p = <-m.lit:
	case <-time.After(time.Minute):
		b.Fatal("some screens have not shown the alert")
	}

	if len(p.unlit) != 1 || p.unlit[0].ID != dead {
		b.Fatalf("these screens are named as unlit: %v, want only %s", p.unlit, dead)
	}
	for _, at := range p.at {
		took = append(took, at.Sub(sent))
	}
	return took
}

func (m *manager) newest() signage.AlertID { return signage.AlertID(fmt.Sprint("alert-", m.raised)) }

func (m *manager) end(b *testing.B) {
	must(b.Context(), b, m.client, signage.EndAlert{Alert: m.newest()})
}
