package main

import (
	"errors"
	"testing"
	"time"

	"okienko/cluster/member"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/test/kit/virtual"
)

// A killed process has the exit code -1 on Linux, and 1 on Windows.
func TestAKilledCheckIsDamageOnlyIfItComputed(t *testing.T) {
	for name, c := range map[string]struct {
		message  string
		code     int
		computed time.Duration
		isDamage bool
	}{
		"a slow disk on Linux":   {"", -1, time.Second, false},
		"a slow disk on Windows": {"", 1, time.Second, false},
		"half of the time":       {"", 1, member.CheckFor / 2, false},
		"a loop on Linux":        {"", -1, member.CheckFor - time.Second, true},
		"a loop on Windows":      {"", 1, member.CheckFor - time.Second, true},
		"a wrong checksum":       {"entry 7: wrong checksum", 1, time.Second, true},
		"a crash":                {"unexpected fault address 0x7f00", 2, time.Second, true},
		"a full disk":            {"no space left", supervisor.ExitCode(feed.DiskFull), time.Second, false},
	} {
		err := childFailure(member.OrderCheck, c.message, c.code, c.computed)
		if got := err != nil && member.NotDamage("data", err) == nil; err == nil || got != c.isDamage {
			t.Errorf("%s: %v counts as damage: got %t, want %t", name, err, got, c.isDamage)
		}
	}
}

func TestCheckReportsAQuarantinedStore(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		if _, err := member.SetAside(dir, "m1", errors.New("page 7 is torn"), time.Now()); err != nil {
			t.Fatal(err)
		}
		var f *member.Fault
		if err := checkInChildProcess(t.Context(), dir); !errors.As(err, &f) || f.Trouble != feed.BeingRepaired {
			t.Errorf("the check says %v", err)
		}
	})
}
