// Package toolchain tests the Makefile: which Go it uses, how it calls it, and its help.
package toolchain

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// machine copies the Makefile into $1, and runs its target $2. All packages seem installed there. Its Go is 1.50, and can
// fetch the wanted 1.99 if $NETWORK is set. The target "which" prints what a recipe gets.
const machine = `
	cp -r --parents Makefile go.mod .ci fyne-cross/packages.mk "$1"
	cd "$1"
	echo 1.99 >.ci/go-version
	printf 'which: setup-go\n\t@go build\n' >>Makefile
	mkdir bin fetched
	echo go1.99 >fetched/VERSION
	printf '#!/bin/sh\necho ok installed\n' >bin/dpkg-query
	cat >bin/go <<-END
		#!/bin/sh
		case "\$*" in
		"env GOROOT") [ -n "$NETWORK" ] && echo "$PWD/fetched" ;;
		"env GOVERSION") echo go1.50 ;;
		*) echo "built with \$GOTOOLCHAIN" ;;
		esac
	END
	chmod +x bin/*
	PATH=$PWD/bin:$PATH make "$2"`

func TestWhichGoIsUsed(t *testing.T) {
	suite.System(t, "make")
	for name, c := range map[string]struct {
		target, network string
		says, omits     string
		fails           bool
	}{
		"it is fetched":           {"which", "yes", "built with go1.99", "could not", false},
		"the machine's stands in": {"which", "", "go1.50 is used instead", "built with go1.99", false},
		"packages are built":      {"packages", "yes", "built with", "could not", false},
		"packages are refused":    {"packages", "", "exactly this Go version", "built with auto", true},
	} {
		cmd := exec.Command("sh", "-ec", machine, "sh", t.TempDir(), c.target)
		cmd.Dir, cmd.Env = "../../..", []string{"PATH=" + os.Getenv("PATH"), "NETWORK=" + c.network}
		out, err := cmd.CombinedOutput()
		if got := string(out); (err != nil) != c.fails || !strings.Contains(got, c.says) || strings.Contains(got, c.omits) {
			t.Errorf("%s: got %v and\n%swant %+v", name, err, got, c)
		}
	}
}

func TestTheReadmeNamesTheGoThatIsShipped(t *testing.T) {
	version, err := os.ReadFile("../../../.ci/go-version")
	if err != nil {
		t.Fatal(err)
	}
	want := "Go " + strings.TrimSpace(string(version))
	if readme, err := os.ReadFile("../../../README.md"); !strings.Contains(string(readme), want) {
		t.Errorf("got a README without %q, want it there: %v", want, err)
	}
}
