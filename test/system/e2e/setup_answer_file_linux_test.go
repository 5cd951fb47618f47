package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
)

// unattended is a kiosk or display that belongs to no office.
type unattended struct {
	*newcomer
	env []string
}

func newUnattended(t *testing.T, role string) *unattended {
	programs(t)
	l := newLab(t)
	t.Cleanup(func() { readLogs(t, l.Dir) })
	t.Cleanup(l.Close)
	ctx, cancel := context.WithTimeout(t.Context(), 6*timeout)
	t.Cleanup(cancel)
	n := &newcomer{t: t, ctx: ctx, lab: l, name: role, home: filepath.Join(l.Dir, role)}
	var err error
	n.Display, err = l.Display(role, 1100, 720)
	must(t, err)
	return &unattended{n, append(n.Env(), "OKIENKO_HOME="+n.home)}
}

// runs starts one of our programs, with its output in the log of its name.
func (u *unattended) runs(program string, args ...string) *lab.Process {
	u.t.Helper()
	p, err := u.lab.Start(program, u.env, filepath.Join(programs(u.t), "okienko-"+program), args...)
	must(u.t, err)
	return p
}

func (u *unattended) logs(program, text string) {
	u.t.Helper()
	must(u.t, lab.Until(u.ctx, program+" to log "+text, func() bool {
		log, _ := os.ReadFile(u.lab.Log(program))
		return strings.Contains(string(log), text)
	}))
}

// xdotool returns the first word of that program's answer.
func (u *unattended) xdotool(args ...string) string {
	u.t.Helper()
	cmd := exec.CommandContext(u.ctx, "xdotool", args...)
	cmd.Env = u.env
	out, err := cmd.Output()
	must(u.t, err)
	first, _, _ := strings.Cut(string(out), "\n")
	return first
}

func TestAWindowShowsWhyTheAnswerFileFails(t *testing.T) {
	t.Parallel()
	u := newUnattended(t, "kiosk")
	answers := filepath.Join(u.lab.Dir, "answers.yaml")
	must(t, os.Mkdir(answers, 0o700))
	u.runs("member", "service", "-answers", answers)
	u.runs("kiosk")
	u.sees(label.Start(3, "mistake.folder"))
	must(t, os.Remove(answers))
	if !u.seesGone(u.ctx, label.Start(3, "mistake.folder")) {
		t.Error("the complaint outlasts the file")
	}
}

func TestAWindowLogsWhyItCannotStart(t *testing.T) {
	t.Parallel()
	u := newUnattended(t, "hall")
	must(t, os.MkdirAll(filepath.Join(u.home, "data"), 0o700))
	must(t, os.WriteFile(filepath.Join(u.home, "machine.yaml"), []byte("lisen: "+loopback.Address()+"\n"), 0o600))
	u.runs("hall")
	u.sees(label.Of("common.cannot_start"))
	if log, err := os.ReadFile(filepath.Join(u.home, "data", "logs", "hall.log")); !strings.Contains(string(log), "machine.yaml:1") {
		t.Errorf("the log is %q, %v, want it to name machine.yaml:1", log, err)
	}
}

func TestThePageOutOfOrderSpeaksOnAKey(t *testing.T) {
	t.Parallel()
	u := newUnattended(t, "kiosk")
	sound, err := u.lab.Sound(u.ctx)
	must(t, err)
	u.env = append(u.env, sound.Env()...)
	u.runs("kiosk", "-out-of-order")
	u.sees(label.Of("broken.kiosk"))
	if heard := heardIn(sound); len(heard) > 0 {
		t.Errorf("%.2f s of sound before any key", seconds(heard))
	}
	want := -tolerance
	for _, lang := range i18n.Codes() {
		for _, key := range []string{"broken.kiosk", "broken.kiosk_instead"} {
			want += seconds(withoutPauses(rendered(t, lang, label.In(lang, key))))
		}
	}
	// A busy machine can lose a key or drop a piece of sound. Each key says the page from its start.
	must(t, lab.Until(u.ctx, "speech in every language", func() bool {
		before := seconds(heardIn(sound))
		u.presses(keypadSelect)
		ctx, cancel := context.WithTimeout(u.ctx, timeout)
		defer cancel()
		return lab.Until(ctx, "", func() bool { return seconds(heardIn(sound))-before > want }) == nil
	}))
	if _, err := os.Stat(u.home); err == nil {
		t.Error("the page has touched the machine's folder")
	}
}

// A black child window hides the content, so that the X server shows one colour while the program runs on.
func TestTheWatchdogRestartsAWindowThatHasGoneBlank(t *testing.T) {
	t.Parallel()
	u := newUnattended(t, "hall")
	u.runs("watchdog", "hall")
	u.logs("watchdog", "the picture can be read back")
	window := u.xdotool("search", "--sync", "--onlyvisible", "--name", "^Okienko")
	_, err := u.lab.Start("black", u.env, "xmessage", "-title", "black", "-geometry", "1100x720+0+0", "-bw", "0",
		"-bg", "black", "-fg", "black", "-bd", "black", "")
	must(t, err)
	u.xdotool("windowreparent", u.xdotool("search", "--sync", "--onlyvisible", "--name", "^black$"), window)
	u.logs("watchdog", "the picture has become one colour")
	u.logs("watchdog", "the picture stands still")
	u.sees(label.Start(4, "welcome.code_lead"))
}

func TestThePageOutOfOrderSpeaksAtATouch(t *testing.T) {
	t.Parallel()
	u := newUnattended(t, "kiosk")
	sound, err := u.lab.Sound(u.ctx)
	must(t, err)
	u.env = append(u.env, sound.Env()...)
	u.runs("kiosk", "-out-of-order")
	u.points(label.Of("broken.kiosk"))
	must(t, lab.Until(u.ctx, "speech", func() bool { return seconds(heardIn(sound)) > 1 }))
}
