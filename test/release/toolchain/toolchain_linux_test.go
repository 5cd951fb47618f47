// Package toolchain tests the Makefile and the scripts of CI: which Go they accept, and how they call it.
package toolchain

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// machine copies the Makefile into $1, and runs its target $2. All Debian packages seem installed there, and
// go.mod names the toolchain 1.27.5. The machine's Go has the version $FOUND, and fails if that is empty.
const machine = `
	cp -r --parents Makefile .ci fyne-cross/packages.mk "$1"
	cd "$1"
	echo toolchain go1.27.5 >go.mod
	mkdir bin
	printf '#!/bin/sh\necho ok installed\n' >bin/dpkg-query
	cat >bin/go <<-'END'
		#!/bin/sh
		[ -n "$FOUND" ] || exit 127
		if [ "$*" = "env GOVERSION" ]; then echo "$FOUND"; else echo "ran go $1"; fi
	END
	chmod +x bin/*
	PATH=$PWD/bin:$PATH make "$2"`

func TestWhichGoIsAccepted(t *testing.T) {
	suite.System(t, "make")
	for _, c := range []struct {
		target, found string
		says          string
		fails         bool
	}{
		{"test", "", "Install Go 1.27.5 or newer", true},
		{"clean", "", "rm -rf build", false},
		{"handbook", "go1.27.0", "ran go run", false},
		{"packages", "go1.27.4", "Packages need go1.27.5 or newer", true},
		{"packages", "go1.27rc2", "Packages need go1.27.5 or newer", true},
		{"packages", "go1.27.5", "ran go run", false},
		{"packages", "go1.27.10", "ran go run", false},
	} {
		cmd := exec.Command("sh", "-ec", machine, "sh", t.TempDir(), c.target)
		cmd.Dir = "../../.."
		cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "FOUND=" + c.found}
		out, err := cmd.CombinedOutput()
		if (err != nil) != c.fails || !strings.Contains(string(out), c.says) {
			t.Errorf("got %v and\n%swant %+v", err, out, c)
		}
	}
}

func TestTheReadmeNamesTheGoThatIsNeeded(t *testing.T) {
	goMod, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	want := "Go " + sortedMatches(`^go (\d+\.\d+)`, string(goMod))[0]
	if readme, err := os.ReadFile("../../../README.md"); !strings.Contains(string(readme), want) {
		t.Errorf("got a README without %q, want it there: %v", want, err)
	}
}
