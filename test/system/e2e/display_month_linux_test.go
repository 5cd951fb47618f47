package e2e

import (
	"context"
	"encoding/binary"
	"flag"
	"fmt"
	"image/color"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/lab"
)

var (
	long = flag.Bool("long", false, "also run the tests of information screens that take minutes")
	days = flag.Int("days", 30, "how many days TestAScreensMonth plays, at least 10")
)

const smallWidth, smallHeight = 640, 360

// longRun returns a lab, and the hall's program built with a clock that OKIENKO_CLOCK shifts.
func longRun(t *testing.T) (l *lab.Lab, program string) {
	if !*long || len(lab.Missing()) > 0 {
		t.Skip(`it takes minutes; "make long-run NAME=screens-month" runs it`)
	}
	l = newLab(t)
	t.Cleanup(func() { readLogs(t, l.Dir) })
	program = filepath.Join(l.Dir, "okienko-hall")
	build(t, "go", "build", "-ldflags=-s -w", "-tags", tags+",shiftedclock", "-o", program, "okienko/apps/hall")
	return l, program
}

// month is a real screen of an office whose clock leaps from morning to night and on to the next morning.
type month struct {
	*testing.T
	manager  *clustertest.Window
	display  *lab.Display
	later    atomic.Int64
	textures string // the file in which they are counted
	log      string
	pid      int
}

// Each day has a new notice, poster and film, a call, a night and two alerts.
func TestAScreensMonth(t *testing.T) {
	m := openMonth(t)
	var held []holdings
	for day := range *days {
		m.play(day)
		held = append(held, m.holdings())
		t.Logf("day %2d: %+v", day+1, held[day])
	}
	// Each figure swings with the collector and with transfers. What leaks lifts its floor.
	fifth := len(held) / 5
	early, late := floor(held[fifth:2*fifth]), floor(held[len(held)-fifth:])
	t.Logf("the least of the second fifth: %+v; of the last: %+v", early, late)
	if late.alive > early.alive || late.descriptors > early.descriptors || late.heapMB > early.heapMB*3/2 || late.residentMB > early.residentMB*11/10 {
		t.Errorf("the screen uses %+v, want about as much as earlier: %+v", late, early)
	}
	if early.alive == 0 || late.made < early.made+framesADay*fifth {
		t.Error("textures are not counted")
	}
}

func openMonth(t *testing.T) *month {
	l, program := longRun(t)
	m := &month{T: t, textures: filepath.Join(l.Dir, "textures"), log: l.Log("hall")}
	o := clustertest.Prepare(t, 1, officetest.Plan())
	o.Tune("m1", func(c *member.Config) { c.Clock, c.Rehearsal.OwnTime = m.now, true })
	o.Start("m1")
	m.manager = clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members, Clock: m.now})
	t.Cleanup(l.Close)

	counter := filepath.Join(l.Dir, "textures.so")
	build(t, "cc", "-shared", "-fPIC", "-o", counter, "testdata/textures.c", "-ldl")
	must(t, os.WriteFile(m.textures, make([]byte, 16), 0o600))
	machine, err := l.GuestOf(o.Members, o.Keys, cluster.Named{ID: "foyer", Role: machines.Hall}, "hall: {hall: ground, layout: mixed}\n")
	must(t, err)
	m.display, err = l.Display("foyer", smallWidth, smallHeight)
	must(t, err)
	hall, err := l.Start("hall", append(m.display.Env(), "LD_PRELOAD="+counter, "TEXTURES="+m.textures,
		"GODEBUG=gctrace=1", "GOGC=100", "FYNE_CACHE="+cacheTime.String()), program, machine.File)
	must(t, err)
	m.pid = hall.Pid()

	m.manager.Until("the screen's report", foyerIsListed)
	screen, _ := m.manager.State().Signage.Screen("foyer")
	screen.Settings.Lit = signage.Schedule{Parts: []signage.DayPart{{From: 6 * 60, To: 22 * 60}}}
	m.manager.Must(signage.SetScreen{Screen: "foyer", Settings: screen.Settings})
	return m
}

func (m *month) now() time.Time { return time.Now().Add(time.Duration(m.later.Load())) }

// leapTo moves the office's clock, which the screen follows, on to the next time that it is this hour.
func (m *month) leapTo(hour int) calendar.Date {
	zone, err := time.LoadLocation(officetest.Plan().Zone)
	must(m, err)
	now := m.now().In(zone)
	then := time.Date(now.Year(), now.Month(), now.Day(), hour, 0, 0, 0, zone)
	if then.Before(now) {
		then = then.AddDate(0, 0, 1)
	}
	m.later.Store(int64(time.Until(then)))
	return calendar.DateOf(then, zone)
}

const framesADay = 75

func (m *month) play(day int) {
	w, date := m.manager, m.leapTo(9)
	evening := signage.Schedule{Until: queue.At(m.now().Add(12 * time.Hour))}
	today := func(priority int, c signage.Content) {
		w.Must(publish(signage.ItemID(fmt.Sprint(c.Kind, day)), signage.Edition{Content: c, Priority: priority, Schedule: evening}))
	}
	const x, y = 448, 180 // the middle of the content's zone
	shows := func(what string, x, y int, c color.RGBA) {
		clustertest.Eventually(m, "the screen shows "+what, func() bool { return isNear(m.display, x, y, c) })
	}
	today(0, signage.Content{Kind: signage.Notice, Title: signage.Text{PL: fmt.Sprint("Koncert ", day)}})
	clustertest.Eventually(m, "the screen shows the notice", func() bool {
		reads, _ := m.display.HasText(m.Context(), "notice", "Koncert")
		return reads
	})
	colour := color.RGBA{uint8(day), 160, 60, 255}
	today(1, poster(m, w.Client, colour))
	shows("the poster", x, y, colour)
	today(2, film(m, w.Client, 384, 360, 3+day%3))
	shows("the film", x, smallHeight-16, filmBottom)
	untilFrames(m, m.display, x, framesADay)

	w.Must(queue.OpenDay{Date: date.String(), Opens: queue.At(m.now()), Closes: evening.Until})
	w.Must(queue.TakeDesk{Desk: "d1", Clerk: "clerk"})
	w.Must(clustertest.Issue())
	w.Must(queue.CallNext{Desk: "d1"})
	m.alert(fmt.Sprint("Burza ", day))
	m.leapTo(15)
	shows("the film again", x, smallHeight-16, filmBottom)
	untilFrames(m, m.display, x, 5) // so the call is over, which would keep the night away
	w.Must(queue.CloseDay{})
	m.leapTo(23)
	shows("the night", x, 10, color.RGBA{})
	time.Sleep(cacheTime) // the toolkit frees what has expired only when it next paints, as for this alert
	m.alert(fmt.Sprint("Mróz ", day))
}

// cacheTime is how long the toolkit keeps what it does not paint. Its usual minute would be days here.
const cacheTime = 2 * time.Second

func (m *month) alert(title string) {
	id := signage.AlertID(fmt.Sprint(m.now().UnixMilli()))
	m.manager.Must(signage.RaiseAlert{Alert: id, Title: signage.Text{PL: title}, Audience: signage.Audience{Everywhere: true}, Minutes: 5})
	m.manager.Until("the alert is lit", func(s *office.State) bool { a, _ := s.Signage.Alert(id); return a.HasLit("foyer") })
}

// holdings is what a screen must not pile up, and how many textures it has made.
type holdings struct{ made, alive, heapMB, residentMB, descriptors int }

// liveHeap finds in the collector's trace what it has left.
var liveHeap = regexp.MustCompile(`->(\d+) MB, `)

func (m *month) holdings() holdings {
	counts, err := os.ReadFile(m.textures)
	must(m, err)
	cost, err := lab.CostOf(m.pid)
	must(m, err)
	open, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", m.pid))
	must(m, err)
	log, err := os.ReadFile(m.log)
	must(m, err)
	h := holdings{
		made: int(binary.NativeEndian.Uint64(counts)), alive: int(binary.NativeEndian.Uint64(counts[8:])),
		residentMB: int(cost.Memory >> 20), descriptors: len(open),
	}
	for _, found := range liveHeap.FindAllSubmatch(log, -1) {
		h.heapMB, _ = strconv.Atoi(string(found[1]))
	}
	return h
}

func floor(all []holdings) holdings {
	f := all[0]
	for _, h := range all {
		f = holdings{min(f.made, h.made), min(f.alive, h.alive), min(f.heapMB, h.heapMB), min(f.residentMB, h.residentMB), min(f.descriptors, h.descriptors)}
	}
	return f
}

// untilFrames waits until so many frames of a film, whose middle is at x, have reached a screen.
func untilFrames(t testing.TB, d *lab.Display, x, frames int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if seen := countFrames(ctx, d, x, frames); seen < frames {
		t.Fatalf("the film stands still after %d frames", seen)
	}
}
