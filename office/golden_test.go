package office_test

import (
	"bufio"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/wire"
	"okienko/test/kit/suite"
)

var release = flag.String("release", "", "write the scenarios as the golden log of a new release, such as v2")

// TestGoldenLogs replays logs written by earlier releases. Never regenerate these files: a change
// that requires it breaks every running office.
func TestGoldenLogs(t *testing.T) {
	suite.Slow(t)
	if *release != "" {
		writeGolden(t, filepath.Join("testdata/logs", *release+".log"))
	}
	paths, _ := filepath.Glob("testdata/logs/*.log")
	if len(paths) == 0 {
		t.Fatal("no golden logs")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) { replayGolden(t, path) })
	}
}

// replayGolden replays a file in which each line is a base64 envelope or "= hash". The hash is of
// the state after the envelopes since the previous hash.
func replayGolden(t *testing.T, path string) {
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	s := office.New()
	hashes := 0
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, wire.MaxPlanEnvelope*2)
	for n := 1; lines.Scan(); n++ {
		if want, ok := strings.CutPrefix(lines.Text(), "= "); ok {
			if got := hash(t, s); got != want {
				t.Fatalf("line %d: the state is %s and was %s", n, got, want)
			}
			s = office.New()
			hashes = hashes + 1
			continue
		}

		b, err := base64.StdEncoding.DecodeString(lines.Text())
		if err != nil {
			t.Fatalf("line %d: %v", n, err)
		}
		e, err := wire.DecodeEnvelope(b)
		if err != nil {
			t.Fatalf("line %d: %v", n, err)
		}
		e.Level = ahead(path, e.Level)
		s.Apply(e)
	}

	if err := lines.Err(); err != nil || hashes == 0 {
		t.Fatalf("%d hashes, %v", hashes, err)
	}
}

func hash(t *testing.T, s *office.State) string {
	sum := sha256.Sum256(stateBytes(t, s))
	return hex.EncodeToString(sum[:])
}

// ahead maps a level that was in the future when a log was written to one that is in the future
// now, because the scenarios include unknown commands. A log's number is the highest level known at
// the time.
func ahead(path string, level int) int {
	known := 0
	_, _ = fmt.Sscanf(filepath.Base(path), "v%d", &known)
	if level > known {
		return office.Level + level - known
	}
	return level
}

// writeGolden makes a log of all scenarios, one after another.
func writeGolden(t *testing.T, path string) {
	if _, err := os.Stat(path); err == nil {
		t.Fatalf("%s is there already, and is never written again", path)
	}

	var out strings.Builder
	scenarios, _ := filepath.Glob("officetest/testdata/*.txt")
	for _, scenario := range scenarios {
		text, err := os.ReadFile(scenario)
		if err != nil {
			t.Fatal(err)
		}
		script := officetest.NewScript()
		if _, err := script.Run(string(text)); err != nil {
			t.Fatal(err)
		}

		for _, e := range script.Log {
			b, err := wire.EncodeEnvelope(e)
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintln(&out, base64.StdEncoding.EncodeToString(b))
		}
		fmt.Fprintln(&out, "= "+hash(t, script.State))
	}

	if err := os.WriteFile(path, []byte(out.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}
