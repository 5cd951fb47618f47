package publicview

import (
	"context"
	"encoding/json"

	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/public"
)

// A member in a public place may have no past days, but it serves the web program while it leads.
// So it borrows the usual waits from a trusted member, and stores them only in memory.

// aboutUsual asks a member for the usual waits. The answer is a borrowedWaits.
const aboutUsual = "usual_waits"

// borrowedWaits is what a trusted member has computed from the past days.
type borrowedWaits struct {
	Hours []public.Hour  `json:"hours,omitempty"`
	Quiet []public.Quiet `json:"quiet,omitempty"`
}

// answerUsual answers aboutUsual.
func (p *publisher) answerUsual(context.Context, service.Asker, json.RawMessage) (any, error) {
	p.computing <- struct{}{}
	defer func() { <-p.computing }()

	var updateUsual func()
	p.host.Read(func(s *office.State) { updateUsual = p.readUsual(s) })
	updateUsual()
	return borrowedWaits{Hours: p.usual.hours, Quiet: p.usual.quiet}, nil
}

// borrowUsual is the loop that keeps p.borrowed up to date.
func (p *publisher) borrowUsual(ctx context.Context) {
	for ; ctx.Err() == nil; sleep.For(ctx, setupLifetime) {
		keepers := p.DayKeepers()
		if keepers == nil {
			p.borrowed.Store(nil)
		}

		for _, keeper := range keepers {
			var waits borrowedWaits
			if p.host.Ask(ctx, keeper, aboutUsual, nil, &waits) == nil {
				p.borrowed.Store(&waits)
				break
			}
		}
	}
}
