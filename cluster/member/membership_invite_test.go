package member_test

import (
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office/machines"
	"okienko/office/officetest"
)

func TestUnusedInvitationsBlockNoNewOne(t *testing.T) {
	t.Parallel()
	first, _ := clustertest.Found(t, officetest.Plan())
	w := first.Window()
	for range 12 {
		w.Invite("forgotten", machines.Desk, false)
	}
	clustertest.Machine(t).Join(w.Invite("wanted", machines.Desk, false).Text)
}
