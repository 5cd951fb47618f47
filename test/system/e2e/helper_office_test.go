package e2e

import (
	"context"
	"image"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/internal/devices/printer/fakeprinter"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

// The screens of the three machines.
const (
	kioskWidth, kioskHeight = 1080, 1920
	deskWidth, deskHeight   = 1280, 800
	hallWidth, hallHeight   = 1920, 1080
)

// timeout limits one wait. With the race detector on two cores, a window takes seconds
// to start.
const timeout = 60 * time.Second

// town is the example office, running.
type town struct {
	*lab.Office
	t       *testing.T
	ctx     context.Context
	paper   *fakeprinter.Printer
	kiosk   *lab.Display
	desk    *lab.Display
	hall    *lab.Display
	sound   *lab.Sound
	members map[string]*lab.Process
	failure error
}

// raceTests holds the names of the tests that have called withRaceDetector.
var raceTests sync.Map

// withRaceDetector gives a test the programs that report data races, and calls to Fyne from the wrong thread. They
// are several times slower, so only a few tests ask for them, before starting anything. readLogs finds the reports.
func withRaceDetector(t *testing.T) { raceTests.Store(t.Name(), true) }

// programs returns the folder of the programs under test.
func programs(t testing.TB) string {
	t.Helper()
	dir := os.Getenv("OKIENKO_PROGRAMS")
	if dir == "" {
		t.Skip("OKIENKO_PROGRAMS does not name the folder of the programs; \"make test-system\" does")
	}
	test, _, _ := strings.Cut(t.Name(), "/")
	if _, asked := raceTests.Load(test); asked {
		withRace := filepath.Join(dir, "race") // only "make test-system" builds these
		if _, err := os.Stat(withRace); err == nil {
			dir = withRace
		}
	}
	if missing := lab.Missing(); len(missing) > 0 {
		t.Skipf("these programs are not installed: %v; \"make test-system\" installs them", missing)
	}
	return dir
}

// check fails the test on an error. The programs' output is shown with it.
func (o *town) check(err error) {
	o.t.Helper()
	if err != nil {
		o.failure = err
		o.t.Fatal(err)
	}
}

// open starts members and windows of the example office and opens its day.
func open(t *testing.T) *town {
	t.Helper()
	o := prepare(t)
	o.devices()
	o.windows(nil)
	o.begin()
	return o
}

// prepare makes the files of the example office and a printer for it. Nothing
// else runs yet.
func prepare(t *testing.T) *town {
	t.Helper()
	return prepareFrom(t, officeFile(t))
}

// prepareFrom is prepare with another office file.
func prepareFrom(t *testing.T, file string) *town {
	t.Helper()
	return prepareWith(t, lab.Settings{OfficeFile: file})
}

func prepareWith(t *testing.T, s lab.Settings) *town {
	t.Helper()
	dir := programs(t)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)

	l := newLab(t)
	o := &town{t: t, ctx: ctx, members: make(map[string]*lab.Process)}
	t.Cleanup(func() {
		readLogs(t, l.Dir)
		if o.failure != nil { // a report may keep only the last lines
			t.Logf("the failure was: %v", o.failure)
		}
	})
	t.Cleanup(l.Close)

	var err error
	o.paper, err = fakeprinter.Start(l.Dir)
	o.check(err)
	t.Cleanup(func() { o.paper.Close() })

	s.Programs, s.Printer, s.Desk = dir, o.paper.Config(), 3
	o.Office, err = l.Office(s)
	o.check(err)
	return o
}

// begin connects the observer and opens the day.
func (o *town) begin() {
	o.t.Helper()
	o.check(o.Watch())
	o.t.Cleanup(o.Observer.Close)
	o.check(o.OpenDay(o.ctx))
}

// run runs a subtest that continues from the state left by the previous ones.
func (o *town) run(what string, part func()) {
	o.t.Run(what, func(t *testing.T) {
		whole := o.t
		o.t = t
		defer func() { o.t = whole }()
		part()
	})
	if o.t.Failed() {
		o.t.FailNow() // later subtests depend on this one
	}
}

// newLab returns a lab for a test. Its screenshots and logs are kept if OKIENKO_E2E_DIR names a folder.
func newLab(t testing.TB) *lab.Lab {
	t.Helper()
	programs(t) // skips the test before it starts a screen, if anything is missing

	dir, keeps := t.TempDir(), os.Getenv("OKIENKO_E2E_DIR")
	if keeps != "" {
		dir = filepath.Join(keeps, strings.ReplaceAll(t.Name(), "/", "-"))
		must(t, os.RemoveAll(dir))
	}
	l, err := lab.New(dir)
	must(t, err)
	l.DiscardsPictures = keeps == ""
	return l
}

func officeFile(t testing.TB) string {
	path, err := filepath.Abs("../../../examples/lesznowola/office.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// devices starts the screens and the sound.
func (o *town) devices() {
	o.t.Helper()
	var err error
	o.kiosk, err = o.Display("kiosk", kioskWidth, kioskHeight)
	o.check(err)
	o.desk, err = o.Display("desk", deskWidth, deskHeight)
	o.check(err)
	o.hall, err = o.Display("hall", hallWidth, hallHeight)
	o.check(err)
	o.sound, err = o.Sound(o.ctx)
	o.check(err)
}

// windows starts the programs. The kiosk has sound only if its environment says so.
func (o *town) windows(kioskEnv []string) {
	o.t.Helper()
	var err error
	for _, m := range o.Machines() {
		o.members[m.ID], err = o.Member(m)
		o.check(err)
	}
	_, err = o.Window("kiosk", o.FrontDoor, o.kiosk.Env(), kioskEnv)
	o.check(err)
	_, err = o.Window("desk", o.Clerk, o.desk.Env())
	o.check(err)
	_, err = o.Window("hall", o.Hall, o.hall.Env(), o.sound.Env())
	o.check(err)
}

// forbiddenOutput lists output that no program may ever print. Logs name no people, such as the tests'
// clerks.
var forbiddenOutput = []string{"Error in Fyne call thread", "DATA RACE", "\npanic:", "Nowak", "Kowalski"}

// readLogs scans the programs' output, and logs its tail if the test has failed.
func readLogs(t *testing.T, dir string) {
	logs, _ := filepath.Glob(filepath.Join(dir, "*.log"))
	for _, log := range logs {
		b, err := os.ReadFile(log)
		if err != nil {
			t.Error(err)
		}
		for _, bad := range forbiddenOutput {
			if at := strings.Index(string(b), bad); at >= 0 {
				t.Errorf("%s: %s", filepath.Base(log), b[at:min(len(b), at+4000)])
			}
		}
		if t.Failed() {
			t.Logf("--- %s\n%s", filepath.Base(log), b[max(0, len(b)-3000):])
		}
	}
}

// until waits until the office's state satisfies ok.
func (o *town) until(what string, ok func(*office.State) bool) {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, timeout)
	defer cancel()
	o.check(o.Observer.Until(ctx, what, ok))
}

// within reports whether the office's state satisfies ok within d.
func (o *town) within(d time.Duration, ok func(*office.State) bool) bool {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, d)
	defer cancel()
	return o.Observer.Until(ctx, "", ok) == nil
}

// eventually waits for a condition outside the office's state.
func (o *town) eventually(what string, ok func() bool) {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, timeout)
	defer cancel()
	o.check(lab.Until(ctx, what, ok))
}

// take walks through the kiosk as a resident does, and returns the ticket.
func (o *town) take(id plan.ServiceID) queue.Ticket {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, timeout)
	defer cancel()
	ticket, err := o.Resident(o.kiosk).Take(ctx, id)
	o.check(err)
	return ticket
}

// shows waits until a text can be read on a screen.
func (o *town) shows(d *lab.Display, name, want string) {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, timeout)
	defer cancel()
	began := time.Now()
	o.check(d.WaitForText(ctx, name, want))
	o.t.Logf("%s showed %q after %v", name, want, time.Since(began).Round(time.Millisecond))
}

// touches waits for a text on a screen, and touches it.
func (o *town) touches(d *lab.Display, name, text string) {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, timeout)
	defer cancel()
	o.check(d.TouchText(ctx, name, text))
}

// decode reads the QR code in a picture.
func decode(t testing.TB, picture image.Image) string {
	t.Helper()
	text, err := lab.ReadQR(picture)
	must(t, err)
	return text
}
