package browser

import (
	"cmp"
	_ "embed"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"
)

// An audit checks a page for accessibility. The checks themselves run in the page, and are in
// audit.js. The code here sets up the conditions for each check, such as a narrow screen or forced
// colours.

//go:embed audit.js
var auditScript string

//go:embed hold.js
var holdScript string

// axeScript reads axe-core from the repository. It searches upwards from the working folder, which
// in a test is the package's folder.
var axeScript = sync.OnceValues(func() ([]byte, error) {
	const file = "build/axe/axe.min.js"
	folder, err := os.Getwd()
	for ; err == nil && folder != filepath.Dir(folder); folder = filepath.Dir(folder) { // only the root is its own parent
		if script, err := os.ReadFile(filepath.Join(folder, file)); !errors.Is(err, fs.ErrNotExist) {
			return script, err
		}
	}
	return nil, cmp.Or(err, errors.New("the repository has no "+file))
})

// screen is a viewport in CSS pixels.
type screen struct {
	name          string
	width, height int64
}

var (
	phone = screen{"phone", 360, 640}
	desk  = screen{"desk", 1280, 800}

	// zoomedScreen is as wide as the narrowest phone. It is also what remains of 1280 by 1024
	// pixels at 400 % zoom.
	zoomedScreen = screen{"320 px", 320, 256}

	// doubledScreens are what remains of two usual monitors at 200 % zoom.
	doubledScreens = []screen{{"1280 px", 640, 512}, {"1920 px", 960, 540}}
)

func (s screen) set() step {
	return command(emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: s.width, Height: s.height, DeviceScaleFactor: 1})
}

// media emulates reduced motion and the given pairs of media feature and value. It ends any earlier emulation, so media()
// returns to the usual colours.
func media(pairs ...string) step {
	features := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}
	for i := 0; i < len(pairs); i += 2 {
		features = append(features, &emulation.MediaFeature{Name: pairs[i], Value: pairs[i+1]})
	}
	return command(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
}

// Audit fails the test for each of the page's [Tab.Violations]. name appears in the messages and in
// the gallery's file names.
func (tab *Tab) Audit(name string) {
	tab.t.Helper()
	tab.SaveToGallery(name)
	for _, violation := range tab.Violations() {
		tab.t.Errorf("%s: %s", name, violation)
	}
}

// Violations describes each way in which the page, as it is now, fails WCAG 2.2 AA:
//   - a violation found by axe-core,
//   - content lost at 320 px, at 400 % zoom or with wider text spacing,
//   - motion although the user has asked for less,
//   - a control without a visible edge in forced colours,
//   - a problem when stepping through the controls with the Tab key.
//
// The last check moves the focus.
func (tab *Tab) Violations() []string {
	tab.t.Helper()
	defer tab.beginAudit()()

	tab.run(media())
	var violations []string
	if !tab.noScript {
		violations = tab.axe()
	}

	tab.run(zoomedScreen.set())
	violations = append(violations, tab.check("at 320 px", "audit.reflow()")...)
	violations = append(violations, tab.check("with wide text spacing", "audit.spacing()")...)
	violations = append(violations, tab.check("with reduced motion", "audit.motion()")...)

	tab.run(media("forced-colors", "active"))
	violations = append(violations, tab.check("in forced colours", "audit.edges()")...)
	violations = append(violations, tab.walk()...)

	tab.run(media(), phone.set())
	return violations
}

// DocumentViolations returns the page's [Tab.Violations], and adds two checks for a page of running
// text: content lost at 200 % zoom, and highlights that disappear in forced colours.
func (tab *Tab) DocumentViolations() []string {
	tab.t.Helper()
	violations := tab.Violations()
	defer tab.beginAudit()()

	for _, s := range doubledScreens {
		tab.run(s.set())
		violations = append(violations, tab.check("at 200 % of "+s.name, "audit.reflow()")...)
	}

	tab.run(media("forced-colors", "active"))
	violations = append(violations, tab.check("in forced colours", "audit.highlights()")...)

	tab.run(media(), phone.set())
	return violations
}

// beginAudit loads the checks, and keeps the page as it is until end is called.
func (tab *Tab) beginAudit() (end func()) {
	tab.t.Helper()
	tab.Eval(auditScript, nil)
	tab.Eval("void window.holdUpdates?.()", nil) // a page without scripts has no updates
	return func() { tab.Eval("void window.releaseUpdates?.()", nil) }
}

// check runs a script that returns a list of violations, and prefixes each with the condition, such
// as "at 320 px".
func (tab *Tab) check(condition, script string) (violations []string) {
	tab.t.Helper()
	tab.Eval(script, &violations)
	for i := range violations {
		violations[i] = condition + ": " + violations[i]
	}
	return violations
}

// axe returns the violations that axe-core finds. It loads axe-core into the page if needed.
func (tab *Tab) axe() []string {
	tab.t.Helper()
	if !tab.Is("window.axe") {
		script, err := axeScript()
		if err != nil {
			tab.t.Fatalf(`%v: run ".ci/setup test"`, err)
		}
		tab.Eval(string(script), nil)
	}
	return tab.check("axe-core", "audit.axe()")
}

// DarkModeViolations returns the violations that axe-core finds, such as low contrast, when the
// user prefers dark colours.
func (tab *Tab) DarkModeViolations() []string {
	tab.t.Helper()
	defer tab.beginAudit()()
	tab.run(media("prefers-color-scheme", "dark"))
	defer tab.run(media())
	return tab.axe()
}

// walk presses Tab once for each control of the page, and returns the violations at the first
// control that has any.
func (tab *Tab) walk() []string {
	tab.t.Helper()
	var stops int
	tab.Eval("audit.beginWalk()", &stops)
	for range stops {
		tab.Press(kb.Tab)
		if faults := tab.check("by keyboard", "audit.step()"); len(faults) > 0 {
			return faults
		}
	}
	return nil
}
