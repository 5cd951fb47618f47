// These tests make very many handshakes, of which post-quantum keys are a third. Tests of real programs keep them.
//go:debug tlsmlkem=0

package member_test

import (
	"testing"
	"time"

	"go.uber.org/goleak"

	"okienko/internal/status/feed"
	"okienko/office"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// pollEvery spaces the attempts of a waiting test, most of which cost a TLS handshake.
const pollEvery = 50 * time.Millisecond

func isCurrent(c feed.Contact) bool { return c.Current }

func isLost(c feed.Contact) bool { return !c.Current }

// hasBegun reports whether an office is founded and has its plan, which comes second.
func hasBegun(s *office.State) bool { return s.Queue.Plan.Revision > 0 }

func atLeast(n int) func(*office.State) bool {
	return func(s *office.State) bool { return len(s.Queue.Tickets) >= n }
}
