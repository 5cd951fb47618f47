package upgrade

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"okienko/test/kit/namespace"
)

// release names one of the two programs, by the variable that names its folder.
type release string

const (
	older release = "OKIENKO_OLD_PROGRAMS"
	newer release = "OKIENKO_PROGRAMS"
)

var isPrevious = flag.Bool("previous", false, "the old program is of the previous release, which may run beside the new one")

// isBuilt reports whether the test was given the release's program.
func (r release) isBuilt() bool { return os.Getenv(string(r)) != "" }

func (r release) program() string { return filepath.Join(os.Getenv(string(r)), "okienko-member") }

func (r release) String() string {
	if r == older {
		return "old"
	}
	return "new"
}

// TestMain gives the tests a network of their own, because the first release sends beacons on
// every interface, wherever it listens.
func TestMain(m *testing.M) {
	switch {
	case !older.isBuilt():
	case !namespace.Is():
		code, err := namespace.Reexec()
		if err != nil {
			fmt.Println("the tests need a network namespace; run them as root:", err)
			code = 1
		}
		os.Exit(code)
	default:
		if out, err := exec.Command("ip", "link", "set", "lo", "up").CombinedOutput(); err != nil {
			fmt.Printf("no loopback; install iproute2: %v %s\n", err, out)
			os.Exit(1)
		}
	}
	os.Exit(m.Run())
}
