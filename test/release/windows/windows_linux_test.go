package windows

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"okienko/examples/lesznowola"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
)

const kioskSettings = `kiosk: {id: entrance, printer: "folder:tickets", head: 80, diagonal_inch: 21.5, orientation: portrait, mount_bottom_mm: 800}
`

// TestFromRollOutToRemoval follows a kiosk through its life, with a desk that calls its ticket.
func TestFromRollOutToRemoval(test *testing.T) {
	t := begin(test)
	o := t.town()

	kiosk := t.computer("kiosk", 540, 960)
	kiosk.install("older", "kiosk", o.answers("kiosk", kioskSettings))
	kiosk.joins()
	kiosk.signIn()
	first := o.take(kiosk)

	desk := t.computer("desk", 1100, 720)
	desk.install("newer", "desk", o.answers("desk", "desk: {number: 3}\n", "-keeps-log=false"))
	desk.joins()
	if !desk.startsAtSignIn("desk") {
		desk.Error("the desk does not start at sign-in")
	}
	desk.openFromMenu("desk")
	o.call(desk, first)
	desk.remove("newer", "desk")

	kiosk.windowReturnsAfter("a kill", func(window int) { t.must(syscall.Kill(window, syscall.SIGKILL)) })
	kiosk.windowReturnsAfter("an upgrade", func(int) { kiosk.upgrade("kiosk") })
	t.until("the upgraded kiosk's member", func() bool {
		said, _ := kiosk.wine(kiosk.program("kiosk", "member"), "status", `C:\ProgramData\Okienko-service\machine.yaml`)
		return strings.Contains(said, "current: true")
	})
	if second := o.take(kiosk); second.Number() == first.Number() {
		t.Errorf("both tickets have the number %s", first.Number())
	}

	kiosk.remove("newer", "kiosk")
	kiosk.hasNoProduct()
	if !kiosk.has(serviceData, "machine.yaml") {
		t.Error("the data is gone, though nobody said PURGE=1")
	}
}

func (c *computer) hasNoProduct() {
	c.Helper()
	if left, _ := os.ReadDir(c.path(programFiles)); len(left) > 0 || c.has(startMenu) { // Wine keeps an empty parent folder
		c.Errorf("left in Program Files: %v; in the start menu: %q", left, c.menu())
	}
}

// joins waits until the service has used the answer file up.
func (c *computer) joins() {
	c.Helper()
	c.until("the "+c.name+" to join", func() bool {
		return c.has(serviceData, "data", "identity", "papers.json") && !c.has(serviceData, "answers.yaml")
	})
}

// windowReturnsAfter disturbs the kiosk's window, and waits until another shows the first page.
func (c *computer) windowReturnsAfter(what string, disturb func(window int)) {
	c.Helper()
	before := c.processes("okienko-kiosk.exe")
	if len(before) != 1 {
		c.Fatalf("%d kiosks run before %s", len(before), what)
	}
	disturb(before[0])
	c.until("a new window after "+what, func() bool {
		now := c.processes("okienko-kiosk.exe")
		return len(now) == 1 && now[0] != before[0]
	})
	c.must(c.screen.WaitForText(c.step(), "kiosk after "+what, label.Of("kiosk.question")))
}

func (o *town) take(kiosk *computer) queue.Ticket {
	o.Helper()
	ticket, err := o.Resident(kiosk.screen).Take(o.step(), "identity-card")
	o.must(err)
	o.must(o.Observer.Until(o.step(), "the ticket to be printed", func(s *office.State) bool {
		now, _ := s.Queue.Ticket(ticket.ID)
		return now.Print.State == queue.Printed
	}))
	o.must(kiosk.screen.SaveScreenshot(o.step(), filepath.Join(o.lab.Dir, "ticket.png")))
	return ticket
}

func (o *town) call(desk *computer, ticket queue.Ticket) {
	o.Helper()
	o.must(desk.screen.WaitForText(o.step(), "desk", "Kancelaria"))
	o.must(desk.screen.Type(o.step(), "Anna Nowak"))
	o.must(desk.screen.Key(o.step(), "Return"))
	o.must(desk.screen.WaitForText(o.step(), "desk", label.Start(2, "desk.hint.next")))
	o.must(desk.screen.Key(o.step(), "F2"))
	o.must(o.Observer.Until(o.step(), "the call", func(s *office.State) bool {
		now, _ := s.Queue.Ticket(ticket.ID)
		return now.Phase == queue.Called
	}))
	o.must(desk.screen.WaitForText(o.step(), "desk", label.Of("desk.hand_called")))
}

func TestHallAndManagerOpenAndLeaveNothing(test *testing.T) {
	c := begin(test).computer("new", 1280, 720)
	for _, product := range []struct {
		role, asks string
		open       func()
	}{
		{"hall", label.Start(4, "welcome.code_lead"), c.signIn},
		{"admin", label.Of("welcome.way_join"), func() { c.openFromMenu("admin") }},
	} {
		c.install("newer", product.role)
		product.open()
		c.must(c.screen.WaitForText(c.step(), product.role, product.asks))
		if n := len(c.processes("okienko-" + product.role + ".exe")); n != 1 {
			c.Errorf("%d windows of the %s run", n, product.role)
		}
		c.remove("newer", product.role, "PURGE=1")
		c.hasNoProduct()
		if c.has(programData) || c.has(serviceData) {
			c.Errorf("purging the %s has left the data", product.role)
		}
	}
}

func TestProductsShareAComputer(test *testing.T) {
	c := begin(test).computer("shared", 800, 600)
	c.install("newer", "member")
	c.install("newer", "kiosk", "AUTOSTART=0")
	kiosk := i18n.ProgramName("pl", "kiosk")
	want := []string{kiosk + " (podręcznik)", kiosk, "Okienko – podręcznik"}
	if got := c.menu(); !slices.Equal(got, want) {
		c.Errorf("the start menu has %q, want %q", got, want)
	}
	for _, name := range []string{"handbook/index.html", "licences.txt"} {
		if !c.has(programFiles, "member", name) {
			c.Errorf("%s is not installed", name)
		}
	}

	c.install("older", "kiosk")
	if c.startsAtSignIn("kiosk") {
		c.Error("going a version back has forgotten AUTOSTART=0")
	}
	c.install("newer", "kiosk", "AUTOSTART=1")
	if !c.startsAtSignIn("kiosk") {
		c.Error("AUTOSTART=1 has no effect")
	}

	c.must(os.MkdirAll(c.path(programData, "data", "history"), 0o700))
	c.remove("newer", "kiosk", "PURGE=1")
	if !c.has(programData, "data", "history") || !c.serviceRuns("member") {
		c.Error("purging the kiosk has hurt the member")
	}
	c.remove("newer", "member", "PURGE=1")
	if c.has(programData) {
		c.Error("purging the last product has left the data")
	}
}

// A member that is installed alone keeps its data where that of 0.3.882 did, and where a window's users can read.
func TestAMemberMovesToTheServicesFolder(test *testing.T) {
	c := begin(test).computer("moving", 800, 600)
	c.install("newer", "member")
	voters := func(folder string) string {
		said, _ := c.wine(c.program("member", "member"), "status", `C:/`+folder+"/machine.yaml")
		return regexp.MustCompile(`voters: \S+`).FindString(said)
	}
	restart := func() {
		for _, verb := range []string{"stop", "start"} {
			c.wine("net", verb, "Okienko-member")
			c.wine("net", verb, "Okienko-kiosk")
		}
	}
	c.must(os.WriteFile(c.path(programData, "machine.yaml"), []byte("listen: "+loopback.Address()+"\n"), 0o600))
	c.must(os.WriteFile(c.path(programData, "office.yaml"), lesznowola.Office, 0o600))
	if said, code := c.wine(c.program("member", "member"), "new", "-anyway", `C:/`+programData+"/machine.yaml"); code != 0 {
		c.Fatalf("founding ended with %d: %s", code, said)
	}
	var before string
	c.until("the member to vote", func() bool { before = voters(programData); return before != "" })

	c.install("newer", "kiosk", "AUTOSTART=0")
	c.until("the service's offer", func() bool { return c.has(programData+"-accounts", "offer.json") })
	restart()
	c.until("the member to see that users can read its keys", func() bool { return c.has(programData, "data", "identity", "open") })
	restart()
	c.until("the member to move with its vote", func() bool {
		return c.has(serviceData, "data", "log.db") && !c.has(programData, "data", "log.db") && voters(serviceData) == before
	})
	c.until("the windows' pass", func() bool {
		offer, _ := os.ReadFile(c.path(programData+"-accounts", "offer.json"))
		return strings.Contains(string(offer), `"pass"`)
	})
}

func TestWrongAnswersFailTheInstallation(test *testing.T) {
	c := begin(test).computer("mistaken", 800, 600)
	c.must(os.WriteFile(c.path("answers.yaml"), []byte("invitaton: x\n"), 0o600))
	if c.msiexec("/i", c.installer("newer", "member"), `ANSWERS=C:\answers.yaml`) == 0 {
		c.Error("the installation has succeeded")
	}
	if said, _ := os.ReadFile(c.path(programData, "answers-mistakes.txt")); !strings.Contains(string(said), "invitaton") {
		c.Errorf("the file of mistakes says %q", said)
	}
}

// Windows without a graphics driver offers such an old OpenGL.
func TestOldOpenGLIsExplained(test *testing.T) {
	c := begin(test).computer("old", 1100, 720, "MESA_GL_VERSION_OVERRIDE=1.1")
	c.install("newer", "desk")
	window := c.start(c.program("desk", "desk"))
	c.must(c.screen.WaitForText(c.step(), "message", label.Start(2, "opengl.remedy_windows")))
	c.must(c.screen.Key(c.step(), "Return"))
	c.until("the program to end", func() bool { return len(c.processes("okienko-desk.exe")) == 0 })
	if code := window.ExitCode(); code != 1 {
		c.Errorf("the program ended with %d", code)
	}
}
