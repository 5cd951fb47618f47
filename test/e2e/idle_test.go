package e2e

import (
	"context"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"okienko/office"
	"okienko/test/lab"
)

// measured is how long an idle program is measured.
const measured = 20 * time.Second

// BenchmarkIdle measures the cost of each program in an idle office. The baseline is a bare toolkit
// window that shows one word.
func BenchmarkIdle(b *testing.B) {
	dir := programs(b)
	ctx, cancel := context.WithTimeout(b.Context(), 10*time.Minute)
	defer cancel()
	l := newLab(b)
	b.Cleanup(l.Close)
	s := &idleOffice{b: b, ctx: ctx, pids: make(map[string]int)}
	var err error
	s.Office, err = l.Office(lab.Settings{Programs: dir, OfficeFile: officeFile(b), Printer: "folder:tickets", Desk: 3})
	s.check(err)
	s.start()
	for _, name := range []string{"bare", "kiosk", "desk", "hall", "member"} {
		b.Run(name, func(b *testing.B) { watch(b, s.pids[name]) })
	}
}

// idleOffice is a running office that gets no input.
type idleOffice struct {
	*lab.Office
	b    *testing.B
	ctx  context.Context
	pids map[string]int
}

func (s *idleOffice) check(err error) {
	s.b.Helper()
	if err != nil {
		s.b.Fatal(err)
	}
}

// start starts everything and waits until no screen changes any more.
func (s *idleOffice) start() {
	sound, err := s.Sound(s.ctx)
	s.check(err)
	for _, m := range s.Machines() {
		p, err := s.Member(m)
		s.check(err)
		s.pids["member"] = p.Pid()
	}
	s.check(s.Watch())
	s.check(s.OpenDay(s.ctx))
	kiosk := s.window("kiosk", s.FrontDoor, kioskWidth, kioskHeight)
	desk := s.window("desk", s.Clerk, deskWidth, deskHeight)
	hall := s.window("hall", s.Hall, hallWidth, hallHeight, sound.Env())
	bare := s.bare()
	s.check(desk.Shows(s.ctx, "desk", "Kancelaria"))
	s.check(desk.Type(s.ctx, "Anna Nowak"))
	s.check(desk.Key(s.ctx, "Return"))
	s.check(s.Observer.Until(s.ctx, "the clerk", func(o *office.State) bool {
		d, ok := o.Queue.Desk("desk-3")
		return ok && d.Taken()
	}))
	s.Observer.Close()
	for name, d := range map[string]*lab.Display{"kiosk": kiosk, "desk": desk, "hall": hall, "bare": bare} {
		s.check(d.WaitStable(s.ctx, name))
	}
}

func (s *idleOffice) window(app string, m *lab.Machine, width, height int, env ...[]string) *lab.Display {
	d, err := s.Display(app, width, height)
	s.check(err)
	p, err := s.Window(app, m, append(env, d.Env())...)
	s.check(err)
	s.pids[app] = p.Pid()
	return d
}

// tags are the build tags of the released programs.
const tags = "x11,hashicorpmetrics,no_animations,no_emoji,no_metadata,migrated_fynedo"

func build(t testing.TB, compiler string, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), compiler, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", compiler, args, err, out)
	}
}

// bareProgram builds the bare window in a folder.
func bareProgram(t testing.TB, dir string) string {
	program := filepath.Join(dir, "bare")
	build(t, "go", "build", "-tags", tags, "-o", program, "./testdata/bare")
	return program
}

func (s *idleOffice) bare() *lab.Display {
	program := bareProgram(s.b, s.Dir)
	d, err := s.Display("bare", deskWidth, deskHeight)
	s.check(err)
	p, err := s.Start("bare", d.Env(), program)
	s.check(err)
	s.pids["bare"] = p.Pid()
	return d
}

// watch measures an idle process.
func watch(b *testing.B, pid int) {
	for b.Loop() {
		before, err := lab.CostOf(pid)
		if err != nil {
			b.Fatal(err)
		}
		began := time.Now()
		time.Sleep(measured)
		after, err := lab.CostOf(pid)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(100*float64(after.CPU-before.CPU)/float64(time.Since(began)), "%cpu")
		b.ReportMetric(float64(after.Memory)/(1<<20), "MB")
	}
	b.ReportMetric(0, "ns/op")
}
