package filecache

import (
	"context"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/feed"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/signage"
	"okienko/test/chaos/lan"
)

// line is the one forwarded port between two buildings. It counts what goes into the far one.
type line struct {
	address string
	carried atomic.Int64
	cutAt   atomic.Int64 // it is cut while this much has been carried; zero means never
}

func (l *line) isCut() bool {
	at := l.cutAt.Load()
	return at > 0 && l.carried.Load() >= at
}

func forward(t *testing.T, router *lan.Host, to string) *line {
	l := &line{address: net.JoinHostPort(router.Address.String(), "17411")}
	listener, err := router.Listen("tcp", l.address)
	if err != nil {
		t.Fatal(err)
	}
	var ends sync.WaitGroup
	t.Cleanup(func() { listener.Close(); ends.Wait() })
	ends.Go(func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			far, err := router.Dial(t.Context(), "tcp", to)
			if err != nil {
				near.Close()
				continue
			}
			context.AfterFunc(t.Context(), func() { near.Close(); far.Close() })
			ends.Go(func() { l.carry(far, near, &l.carried) })
			ends.Go(func() { l.carry(near, far, new(atomic.Int64)) })
		}
	})
	return l
}

func (l *line) carry(from, to net.Conn, count *atomic.Int64) {
	defer from.Close()
	defer to.Close()
	b := make([]byte, 32<<10)
	for {
		n, err := from.Read(b)
		if err != nil || l.isCut() {
			return
		}
		count.Add(int64(n))
		if _, err := to.Write(b[:n]); err != nil {
			return
		}
	}
}

// town is two buildings with one clock, which a test may advance.
type town struct {
	t     *testing.T
	later atomic.Int64

	manager *clustertest.Window
	line    *line
	viewers []*viewer
}

func (w *town) now() time.Time { return time.Now().Add(time.Duration(w.later.Load())) }

func (w *town) machineAt(host *lan.Host) *clustertest.Formed {
	f := clustertest.Machine(w.t)
	f.Address = net.JoinHostPort(host.Address.String(), "7411")
	f.Tune = func(cfg *member.Config) {
		cfg.Identity.Network, cfg.Plan = clustertest.Place{Host: host}, officetest.Plan()
		cfg.Clock, cfg.Rehearsal.OwnTime = w.now, true
	}
	return f
}

func (w *town) clientAt(f *clustertest.Formed, host *lan.Host) cluster.ClientConfig {
	identity, papers, err := cluster.LoadJoined(f.Folder)
	if err != nil {
		w.t.Fatal(err)
	}
	identity.Network = clustertest.Place{Host: host}
	return cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(papers), Clock: w.now}
}

// join invites the machine at a host. typed are the addresses that a person adds to the invitation.
func (w *town) join(host *lan.Host, keeps bool, typed ...string) *clustertest.Formed {
	t, f := w.t, w.machineAt(host)
	invitation, err := joining.ParseInvitation(w.manager.Invite(host.Name, machines.Hall, keeps).Text)
	if err != nil {
		t.Fatal(err)
	}
	newcomer := f.Newcomer()
	newcomer.Dial = clustertest.Place{Host: host}.Dial
	clustertest.Eventually(t, host.Name+" has joined", func() bool { // the member that it reaches may not know the invitation yet
		papers, err := newcomer.ByInvitation(t.Context(), invitation, typed...)
		return err == nil && f.Folder.Keep(papers) == nil
	})
	return f
}

// twoBuildings returns an office of two members, and three screens that reach only the second one,
// through a forwarded port.
func twoBuildings(t *testing.T) *town {
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	near, err := lan.New(1, "a", "b", "router")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(near.Close)
	far, err := near.SecondNetwork(2, "router", "s1", "s2", "s3")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(far.Close)
	w := &town{t: t}
	a := w.machineAt(near.Host("a"))
	if _, err := cluster.Found(a.Folder, cluster.Founding{Machine: "a", Addresses: []string{a.Address}}, time.Now()); err != nil {
		t.Fatal(err)
	}
	a.Start()
	w.manager = clustertest.Watch(t, w.clientAt(a, near.Host("a")))
	b := w.join(near.Host("b"), true)
	b.Start()
	w.line = forward(t, far.Host("router"), b.Address)
	for _, host := range far.Hosts[1:] {
		w.viewers = append(w.viewers, newViewer(t, w.clientAt(w.join(host, false, w.line.address), host)))
	}
	return w
}

const filmSize = 4 << 20

func (w *town) untilAllShow(items ...signage.ItemID) {
	w.t.Helper()
	for _, v := range w.viewers {
		v.untilShows(items...)
	}
}

func (w *town) wantOneCrossing(what string) {
	w.t.Helper()
	times := float64(w.line.carried.Swap(0)) / filmSize
	w.t.Logf("%s: the line has carried %.2f times its size", what, times)
	if times < 1 || times > 1.5 {
		w.t.Fail()
	}
}

// All three screens want each film at the same moment. The line is cut in the middle of the second, for a day.
func TestAFilmTravelsOnceIntoAnotherBuilding(t *testing.T) {
	t.Parallel()
	w := twoBuildings(t)
	m := w.manager
	m.Must(clustertest.Hang("film", m.Put(clustertest.Film(1, filmSize))))
	invitation := m.Put([]byte("an invitation for tonight"))
	tonight := clustertest.Hang("tonight", invitation)
	tonight.Post.Schedule.Until = m.Now().Add(12 * time.Hour)
	m.Must(tonight)
	w.untilAllShow("film", "tonight")
	w.wantOneCrossing("the first film")

	w.line.cutAt.Store(filmSize * 3 / 4)
	m.Must(clustertest.Hang("sequel", m.Put(clustertest.Film(2, filmSize))))
	for _, v := range w.viewers {
		v.window.UntilContact("the line is cut", func(c feed.Contact) bool { return w.line.isCut() && !c.Current })
	}
	w.untilAllShow("film", "tonight")
	w.later.Store(int64(24 * time.Hour))
	m.Must(clustertest.Hang("news", m.Put([]byte("hung during the cut"))))
	w.untilAllShow("film")
	clustertest.Eventually(t, "what has expired is gone", func() bool { return !w.viewers[0].Has(invitation) })

	w.line.cutAt.Store(0)
	w.untilAllShow("film", "news", "sequel")
	w.wantOneCrossing("the film that was cut off")
}
