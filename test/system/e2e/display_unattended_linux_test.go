package e2e

import (
	"archive/zip"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
)

// TestADisplayLivesUnattended rolls a display out with an answer file from the manager's window. Nobody
// touches the display: the manager finds it, looks at it, and restarts it after it has given up.
func TestADisplayLivesUnattended(t *testing.T) {
	t.Parallel()
	withRaceDetector(t)
	l := newLab(t)
	defer readLogs(t, l.Dir)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	manager := sitAt(t, ctx, l, "admin", "")
	manager.foundsAnOffice("Tab", "Tab", "Right")
	manager.sees(label.Of("admin.state_current"), "F6")
	hall := rollOutDisplay(manager, "Parter")
	hall.seesTheBoard()

	manager.isTold(label.Of("admin.sound.no_sound"))
	manager.selects("Parter")
	manager.choosesForComputer("admin.order.picture")
	manager.sees(label.Of("admin.picture_at"))
	manager.seesTheBoard()
	manager.presses("Escape")
	manager.choosesForComputer("admin.order.identify")
	hall.sees("Parter")

	for killed, last := 0, 0; killed < 5; killed++ {
		pid := 0
		must(t, lab.Until(ctx, "a new window", func() bool { pid = childOf(hall.window); return pid > 0 && pid != last }))
		must(t, syscall.Kill(pid, syscall.SIGKILL))
		last = pid
	}
	hall.sees(label.Of("broken.hall"))
	manager.sees(label.Of("admin.crashes", "Count", "5"))
	manager.pointsBelow("admin.order.restart")
	manager.pointsBelow("computers.do_confirm")
	if !hall.seesGone(ctx, label.Of("broken.hall")) {
		t.Fatal("the display stays out of order")
	}
	hall.seesTheBoard()

	logs := manager.savesForSupport()
	if !strings.Contains(logs, "watchdog.log") || !strings.Contains(logs, "signal: killed") || !strings.Contains(logs, `"role": "hall"`) {
		t.Errorf("the file for support lacks the display:\n%s", logs)
	}
	if !strings.Contains(logs, "--- check.txt") || !strings.Contains(logs, "(hall)\n  graphics") {
		t.Errorf("the file for support lacks the display's check:\n%s", logs)
	}
	if strings.Contains(logs, "Parter") {
		t.Errorf("the file for support has a name in it:\n%s", logs)
	}
}

// rollOutDisplay saves an answer file, and starts what a display's package starts.
func rollOutDisplay(manager *newcomer, name string) *newcomer {
	t, l := manager.t, manager.lab
	t.Helper()
	manager.opens(label.Of("admin.way_roll_out"))
	manager.sees(label.Of("admin.field_places"))
	manager.presses("Right", "Right", "Right")
	manager.sees(label.Start(2, "place.field"))
	manager.saysItShowsTheQueue()
	manager.presses("Tab", "Tab", "Tab", "Tab")
	manager.types("2")
	manager.presses("Return")
	manager.sees(label.Of("admin.line_saved"))
	manager.presses("Escape")
	answers := filepath.Join(manager.home, "okienko-answers-hall.yaml")
	text, err := os.ReadFile(answers)
	must(t, err)
	must(t, os.WriteFile(answers, fmt.Appendf(text, "name: %s\nlisten: %s\nhall: {hall: main}\n", name, loopback.Address()), 0o600))

	hall := &newcomer{t: t, ctx: manager.ctx, lab: l, name: "hall"}
	hall.Display, err = l.Display("hall", 1100, 720)
	must(t, err)
	env := append(hall.Env(), "OKIENKO_HOME="+filepath.Join(l.Dir, "hall"))
	_, err = l.Start("service", env, filepath.Join(programs(t), "okienko-member"), "service", "-answers", answers)
	must(t, err)
	hall.window, err = l.Start("hall", env, filepath.Join(programs(t), "okienko-watchdog"), "hall")
	must(t, err)
	return hall
}

// seesTheBoard waits until the dark blues of a display, open or closed, fill a good part of the screen.
func (n *newcomer) seesTheBoard() {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(n.ctx, timeout)
	defer cancel()
	must(n.t, lab.Until(ctx, "the display's colour at "+n.name, func() bool {
		picture, err := n.Screenshot(ctx, n.name+"-colour")
		must(n.t, err)
		count := 0
		for i := 0; i < len(picture.Pix); i += 4 {
			pastSidebar := i%picture.Stride > picture.Stride/4
			if p := picture.Pix[i:]; pastSidebar && p[0] < 0x28 && p[1] < 0x42 && p[2] > 0x38 && p[2] < 0x66 {
				count++
			}
		}
		return count > 45000 // far more than the page's letters, which are as dark
	}))
}

// childOf returns the process that a watchdog runs, or 0.
func childOf(p *lab.Process) int {
	all, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, path := range all {
		if text, _ := os.ReadFile(path); strings.Contains(string(text), fmt.Sprintf("\nPPid:\t%d\n", p.Pid())) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(path)))
			return pid
		}
	}
	return 0
}

// savesForSupport saves the file for support, and returns the names and texts in it.
func (n *newcomer) savesForSupport() string {
	n.t.Helper()
	n.opens(label.Of("admin.way_support"))
	n.sees(label.Start(1, "admin.line_support_saved"))
	saved, _ := filepath.Glob(filepath.Join(n.home, "okienko-support-*.zip"))
	if len(saved) != 1 {
		n.t.Fatalf("the files are %v, want one", saved)
	}
	z, err := zip.OpenReader(saved[0])
	must(n.t, err)
	defer z.Close()
	var all strings.Builder
	for _, f := range z.File {
		text, err := fs.ReadFile(z, f.Name)
		must(n.t, err)
		fmt.Fprintf(&all, "--- %s\n%s", f.Name, text)
	}
	return all.String()
}
