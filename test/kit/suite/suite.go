// Package suite says which command runs a test, and with which seeds.
//
// A plain "go test" runs what "make test-all" runs: tests that need only Go and must pass on
// any machine, however slow. docs/developers/testing.md has the rule.
package suite

import (
	"os"
	"testing"
)

// System skips a test unless "make test-system" runs it. needs is what "make test-all" cannot give it, such
// as "root" or "a screen". Call it in the test function itself, where .ci/groups looks for it.
func System(t testing.TB, needs string) {
	t.Helper()
	switch os.Getenv("OKIENKO_SYSTEM") {
	case "":
		t.Skipf(`it needs %s; "make test-system" runs it`, needs)
	case "later":
		t.Skip("another step of this suite runs it")
	}
}

// Slow skips a test under "go test -short", which "make test" uses to stay quick.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip(`it takes seconds; "make test-all" runs it`)
	}
}

// Search skips a test unless "make search-faults" or a long run asks for it. Such a test takes a
// different course each time, so its failure says nothing about the last change.
func Search(t testing.TB) {
	t.Helper()
	if os.Getenv("OKIENKO_SEARCH") == "" {
		t.Skip(`it searches at random; "make search-faults" runs it`)
	}
}

// Real skips a test unless "make test-real" runs it, in the Debian that it makes. needs names the real program.
func Real(t testing.TB, needs string) {
	t.Helper()
	if os.Getenv("OKIENKO_SYSTEM") != "real" {
		t.Skipf(`it needs %s; "make test-real" runs it`, needs)
	}
}
