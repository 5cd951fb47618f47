package member_test

import (
	"sync/atomic"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

func TestTheRequestToStayAwakeIsRenewed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var asked, held atomic.Int32
		power := member.Power{FastStartup: func() bool { return false }, KeepAwake: func(string) (func(), error) {
			if before := held.Add(1) - 1; asked.Add(1) > 1 && before != 1 {
				t.Errorf("%d requests are held during a renewal, want 1", before)
			}
			return func() { held.Add(-1) }, nil
		}}
		o := clustertest.Prepare(t, 1, officetest.Plan())
		o.Tune("m1", func(c *member.Config) { c.Power = power })
		o.Start("m1")
		until(t, "it has asked", func() bool { return asked.Load() > 0 })
		until(t, "a new request has replaced the first", func() bool { return asked.Load() > 1 && held.Load() == 1 })
	})
}
