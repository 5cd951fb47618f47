package diaryio

import (
	"context"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/internal/ui/diary/session"
	"okienko/office/machines"
)

// healthTimeout is how long the explanation of missing contacts may delay an answer.
const healthTimeout = 2 * time.Second

// mayLackContacts reports whether an answer may have left out boxes whose keys the member could not get.
func mayLackContacts(r session.Request, a session.Answer) bool {
	switch r := r.(type) {
	case session.OpenContacts:
		return len(a.Contacts) < len(r.Bookings)
	case session.OpenNames:
		return len(a.Names) < len(r.Bookings)
	case session.Find:
		return len(a.Found) == 0
	}
	return false
}

// holdersToSwitchOn returns the holders of keys that are off. It returns none if one that is on has every key, or the
// office does not tell.
func (e Executor) holdersToSwitchOn(ctx context.Context) (off []machines.ID) {
	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()
	var holders []cluster.Member
	if err := e.Client.Ask(ctx, cluster.AboutKeyHolders, nil, &holders); err != nil {
		return nil
	}
	var health cluster.Health
	if err := e.Client.Ask(ctx, cluster.AboutHealth, nil, &health); err != nil {
		return nil
	}
	for _, h := range health.Machines {
		isHolder := slices.ContainsFunc(holders, func(m cluster.Member) bool { return m.ID == string(h.Machine) })
		switch {
		case !isHolder:
		case !h.Reachable:
			off = append(off, h.Machine)
		case h.Keys.Counted && h.Keys.Lacks == 0:
			return nil
		}
	}
	return off
}
