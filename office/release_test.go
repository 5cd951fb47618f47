package office_test

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/wire"
	"okienko/test/kit/property"
)

func TestWalksEndAsTheOldRelease(t *testing.T) {
	old := startOldRules(t)
	property.Check(t, func(t *rapid.T) { old.compare(t, walk(t)) })
}

func TestStaffWalksEndAsTheOldRelease(t *testing.T) {
	old := startOldRules(t)
	property.Check(t, func(t *rapid.T) { old.compare(t, staffWalk(t)) })
}

func TestScenariosEndAsTheOldRelease(t *testing.T) {
	old := startOldRules(t)
	paths, _ := filepath.Glob("officetest/testdata/*.txt")
	if len(paths) == 0 {
		t.Fatal("there are no scenarios")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			script := officetest.NewScript()
			if _, err := script.Run(string(text)); err != nil {
				t.Fatal(err)
			}
			old.compare(t, script.Log)
		})
	}
}

// oldRules is test/release/upgrade/testdata/replay, built from an earlier release.
type oldRules struct {
	level int
	in    io.Writer
	out   *bufio.Reader
}

// startOldRules starts the program with the rules of an earlier release, or skips the test if there
// is none.
func startOldRules(t *testing.T) *oldRules {
	folder := os.Getenv("OKIENKO_OLD_PROGRAMS")
	if folder == "" {
		t.Skip(`it needs the rules of an earlier release; "make test-upgrade" builds them`)
	}

	cmd := exec.Command(filepath.Join(folder, "replay"))
	cmd.Stderr = os.Stderr
	in, _ := cmd.StdinPipe() // Start reports what fails here
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		in.Close()
		if err := cmd.Wait(); err != nil {
			t.Error(err)
		}
	})

	old := &oldRules{in: in, out: bufio.NewReader(out)}
	if _, err := fmt.Fscanln(old.out, &old.level); err != nil {
		t.Fatal(err)
	}
	return old
}

// compare applies a log here and there, as an office at the old level would have it: without the
// commands that its leader rejects. The states must be the same bytes after every command.
func (old *oldRules) compare(t fataler, log []office.Envelope) {
	s := office.New()
	fmt.Fprintln(old.in)
	for n, e := range log {
		if e.Command == nil || e.Level > office.Level || office.Needs(e.Command) > old.level {
			continue
		}
		e.Level = old.level
		if e.Level < feature.Deadlines {
			e.Deadline = 0
		}
		b, err := wire.EncodeEnvelope(e)
		if err == nil {
			e, err = wire.DecodeEnvelope(b)
		}
		if err != nil {
			t.Fatalf("command %d: %v", n, err)
		}

		s.Apply(e)
		if here, there := stateBytes(t, s), old.apply(t, b); !bytes.Equal(here, there) {
			here, there = whereTheyPart(here, there)
			t.Fatalf("after command %d, %s %+v:\nnew %q\nold %q", n, e.Command.Kind(), e.Command, here, there)
		}
	}
}

func (old *oldRules) apply(t fataler, envelope []byte) []byte {
	fmt.Fprintln(old.in, base64.StdEncoding.EncodeToString(envelope))
	line, err := old.out.ReadString('\n')
	if err != nil {
		t.Fatalf("the old rules do not answer: %v", err)
	}
	state, err := base64.StdEncoding.DecodeString(line)
	if err != nil {
		t.Fatalf("the old rules' state: %v", err)
	}
	return state
}

// whereTheyPart cuts two encoded states down to where they part. It passes over a section's
// length, which differs before its text does.
func whereTheyPart(a, b []byte) ([]byte, []byte) {
	i := 0
	for i < min(len(a), len(b)) && (a[i] == b[i] || bytes.IndexByte(a[max(0, i-3):i], 0) >= 0) {
		i++
	}
	from := max(0, i-150)
	return a[from:min(len(a), i+150)], b[from:min(len(b), i+150)]
}
