package member_test

import (
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

func TestUnusedInvitationsBlockNoNewOne(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		for range 12 {
			w.Invite("forgotten", machines.Desk, false)
		}
		clustertest.Machine(t).Join(w.Invite("wanted", machines.Desk, false).Text)
	})
}
