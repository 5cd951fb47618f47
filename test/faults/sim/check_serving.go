package sim

import (
	"context"
	"time"
)

// serveTimeout is how long an undisturbed office may take to give a ticket, including an election.
const serveTimeout = 30 * time.Second

// votersSettleTime returns how long the leader may take to give and take the votes, if no machine is silent.
func (site *Site) votersSettleTime() time.Duration { return site.voters.Settle + site.voters.Healthy }

// serves asks for a ticket at the probe kiosk, and reports whether it gets one in time.
func (site *Site) serves(timeout time.Duration) bool {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return site.waitUntil(timeout, func() bool {
		answer, given := site.probeKiosk.do(ctx, site.probeKiosk.client, site.probeKiosk.randomTicket())
		if answer.Refusal != nil {
			site.logf("the door's ticket is %v", answer.Refusal)
			site.sleep(timeout / 5)
		}
		return given
	})
}

// mustServe records a violation unless the office gives a ticket now and, if wait is not zero, again after that wait.
// after names the preceding event for the message.
func (site *Site) mustServe(after string, wait time.Duration) {
	if !site.serves(serveTimeout) {
		site.failf("no ticket is given after %s", after)
		return
	}
	site.totals.Served++
	if wait > 0 {
		site.sleep(wait)
		site.mustServe(after+", once the voters have settled", 0)
	}
}

// randomWait returns how long to leave the office alone after an action: usually not at all,
// sometimes until the voters have settled, and rarely until silent voters have been replaced too.
func (site *Site) randomWait() time.Duration {
	settle := site.votersSettleTime()
	return site.anyOf([]time.Duration{0, 0, 0, 0, 0, settle, settle, settle + site.voters.Silent})
}

// mustKeepServing calls do, and checks that an office that gave tickets before still gives them
// afterwards, whether it accepted or refused the action. Machines that are off stay off.
func (site *Site) mustKeepServing(what string, do func()) {
	served := !site.isDisturbed && site.serves(5*time.Second)
	do()
	if served {
		site.mustServe(what, site.randomWait())
	}
}
