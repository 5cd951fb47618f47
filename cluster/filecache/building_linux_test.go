package filecache

import (
	"context"
	"fmt"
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
	"okienko/office"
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

func machineAt(t *testing.T, host *lan.Host) *clustertest.Formed {
	f := clustertest.Machine(t)
	f.Address = net.JoinHostPort(host.Address.String(), "7411")
	f.Tune = func(cfg *member.Config) {
		cfg.Identity.Network, cfg.Plan = clustertest.Place{Host: host}, officetest.Plan()
	}
	return f
}

func clientAt(t *testing.T, f *clustertest.Formed, host *lan.Host) cluster.ClientConfig {
	identity, papers, err := cluster.LoadJoined(f.Folder)
	if err != nil {
		t.Fatal(err)
	}
	identity.Network = clustertest.Place{Host: host}
	return cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(papers)}
}

// join invites the machine at a host. typed are the addresses that a person adds to the invitation.
func join(t *testing.T, w *clustertest.Window, host *lan.Host, keeps bool, typed ...string) *clustertest.Formed {
	f := machineAt(t, host)
	invitation, err := joining.ParseInvitation(w.Invite(host.Name, machines.Hall, keeps).Text)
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

// twoBuildings returns the manager's window in an office of two members, and three screens that reach
// only the second member, through a forwarded port.
func twoBuildings(t *testing.T) (*clustertest.Window, *line, []*screen) {
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	town, err := lan.New(1, "a", "b", "router")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(town.Close)
	far, err := town.SecondNetwork(2, "router", "s1", "s2", "s3")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(far.Close)
	a := machineAt(t, town.Host("a"))
	if _, err := cluster.Found(a.Folder, cluster.Founding{Machine: "a", Addresses: []string{a.Address}}, time.Now()); err != nil {
		t.Fatal(err)
	}
	a.Start()
	w := clustertest.Watch(t, clientAt(t, a, town.Host("a")))
	b := join(t, w, town.Host("b"), true)
	b.Start()
	l := forward(t, far.Host("router"), b.Address)
	var screens []*screen
	for i := range 3 {
		host := far.Host(fmt.Sprint("s", i+1))
		screens = append(screens, newScreen(t, clientAt(t, join(t, w, host, false, l.address), host)).run())
	}
	return w, l, screens
}

func TestAFilmTravelsOnceIntoAnotherBuilding(t *testing.T) {
	t.Parallel()
	const size = 4 << 20
	w, l, screens := twoBuildings(t)
	hang := func(id signage.ItemID, film []byte) signage.File {
		file := w.Put(film)
		w.Must(clustertest.Hang(id, file))
		return file
	}
	want := func(files int) {
		for _, s := range screens {
			s.window.Until("it knows of the film", func(state *office.State) bool { return len(state.Signage.Items) == files })
		}
		for _, s := range screens { // all at the same moment
			s.Want(s.window.State().Signage.Files())
		}
	}
	crossedOnce := func(what string, file signage.File, film []byte) {
		for _, s := range screens {
			s.untilHas(file, film)
		}
		carried := l.carried.Swap(0)
		t.Logf("%s: the line has carried %.2f times its size", what, float64(carried)/size)
		if carried < size || carried > size*3/2 {
			t.Errorf("%s has %d bytes, and the line has carried %d", what, size, carried)
		}
	}

	first := clustertest.Film(1, size)
	firstFile := hang("first", first)
	want(1)
	crossedOnce("the first film", firstFile, first)

	second := clustertest.Film(2, size)
	secondFile := hang("second", second)
	l.cutAt.Store(size * 3 / 4)
	want(2)
	for _, s := range screens {
		s.window.UntilContact("the line is cut", func(c feed.Contact) bool { return !c.Current })
		s.untilHas(firstFile, first)
		if s.Has(secondFile) {
			t.Fatal("the film came before the cut")
		}
	}
	posterFile := hang("poster", []byte("hung during the cut"))
	l.cutAt.Store(0)
	want(3)
	crossedOnce("the film that was cut off", secondFile, second)
	for _, s := range screens {
		s.untilHas(posterFile, []byte("hung during the cut"))
	}
}
