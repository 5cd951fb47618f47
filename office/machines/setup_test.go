package machines_test

import (
	"strings"
	"testing"
	"time"

	"okienko/office/machines"
)

func TestARemovedMachinesSetupIsKeptOnlyForASuccessor(t *testing.T) {
	revoke := machines.RevokeMachine{Machine: "old"}
	for name, c := range map[string]struct {
		commands []machines.Command
		left     machines.ID
	}{
		"removed":               {commands: []machines.Command{revoke}},
		"awaiting a successor":  {[]machines.Command{instead("a"), revoke}, "old"},
		"the code is withdrawn": {commands: []machines.Command{instead("a"), revoke, machines.CancelInvitation{Invitation: digits("a", 32)}}},
		"replaced":              {[]machines.Command{instead("a"), admission("a", "new"), revoke}, "new"},
		"replaced afterwards":   {[]machines.Command{instead("a"), revoke, admission("a", "new")}, "new"},
	} {
		s := upgraded(t)
		must(t, s, c.commands...)
		if _, kept := s.Setup(c.left); len(s.Setups) > 1 || kept != (c.left != "") || !kept && s.Setups != nil {
			t.Errorf("%s: the set-ups are %v", name, s.Setups)
		}
	}

	s := upgraded(t)
	must(t, s, instead("a"), revoke)
	s.Apply(machines.ChangeSecrets{}, morning.Add(time.Hour))
	if s.Setups != nil {
		t.Errorf("after the code has run out, the set-ups are %v; want none", s.Setups)
	}
}

func TestAKeypadAndVolumeAreKeptWithinBounds(t *testing.T) {
	for setup, isValid := range map[machines.Setup]bool{
		{Volume: 9, Keypad: "audionav", Keys: "back:Left help:Right"}: true,
		{Keys: strings.Repeat("jack_out:RightControl ", 9)}:           true,
		{Volume: -1}:                        false,
		{Keypad: strings.Repeat("x", 1001)}: false,
		{Keys: strings.Repeat("x", 1001)}:   false,
	} {
		s := upgraded(t)
		setup.Machine = "old"
		refusal := code(s, machines.ReportSetup{Setup: setup}, morning)
		if kept, _ := s.Setup("old"); (kept == setup) != isValid || (refusal == "") != isValid {
			t.Errorf("%+v: got the refusal %q and %+v, want it kept: %t", setup, refusal, kept, isValid)
		}
	}
}
