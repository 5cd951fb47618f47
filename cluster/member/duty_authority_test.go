package member

import (
	"testing"

	"okienko/office/machines"
	"okienko/office/queue"
)

// A release below WayBackLevel may be unable to renew a certificate that was made by hand.
func TestKeyFilesKeepTheirAuthorityBesideAnOldRelease(t *testing.T) {
	s := machines.State{Recovery: "age1", Level: queue.WayBackLevel - 1, Machines: []machines.Machine{{Keeps: true, Version: "old"}}}
	if checkAuthorityChange(&s, "new") == nil {
		t.Error("the change could cut the old member off")
	}
}
