package e2e

import (
	"context"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"okienko/internal/sys/version"
	"okienko/test/kit/label"
)

func TestEveryProgramTellsItsVersionAndUseWithoutAScreen(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"kiosk", "desk", "hall", "admin", "member", "watchdog"} {
		for flag, want := range map[string]string{"--version": "okienko-" + name + " " + version.Series, "--help": "Usage: okienko-" + name} {
			cmd := exec.CommandContext(t.Context(), filepath.Join(programs(t), "okienko-"+name), flag)
			cmd.Env = append(cmd.Environ(), "DISPLAY=")
			if out, err := cmd.Output(); err != nil || !strings.HasPrefix(string(out), want) {
				t.Errorf("%s %s: %q, %v, want %q", name, flag, out, err, want)
			}
		}
	}
}

func TestWithoutOpenGLAWindowSaysWhatToDo(t *testing.T) {
	t.Parallel()
	program := filepath.Join(programs(t), "okienko-desk")
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	screen, err := l.Display("desk", 1000, 700, "-extension", "GLX")
	must(t, err)
	desk, err := l.Start("desk", screen.Env(), program)
	must(t, err)
	must(t, screen.WaitForText(ctx, "desk", label.Start(2, "opengl.remedy_linux")))
	must(t, screen.Touch(ctx, 500, 350))
	if code := desk.ExitCode(); code != 1 {
		t.Errorf("it ends with %d, want 1", code)
	}
}
