package machines_test

import (
	"strings"
	"testing"
)

func TestAMachineHasTheOutsideAddressOfItsInvitation(t *testing.T) {
	for _, want := range []string{"office.example:17411", ""} {
		s := upgraded(t)
		invite := invitation("a")
		invite.Invitation.OutsideAddress = want
		admit := admission("a", "new")
		admit.Machine.OutsideAddress = "claimed.example:1"
		must(t, s, invite, admit)
		if got, _ := s.Machine("new"); got.OutsideAddress != want {
			t.Errorf("got the address %q, want %q", got.OutsideAddress, want)
		}
	}
}

func TestALongOutsideAddressIsRefused(t *testing.T) {
	invite := invitation("a")
	invite.Invitation.OutsideAddress = strings.Repeat("a", 101)
	if _, refusal := upgraded(t).Apply(invite, morning); refusal == nil || refusal.Facts["field"] != "outside_address" {
		t.Errorf("got %v, want the address refused", refusal)
	}
}
