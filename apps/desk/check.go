package main

import (
	"slices"

	"okienko/apps/desk/flow/globalkeys"
	"okienko/internal/status/remote"
)

// holdKeys takes the system-wide keys, and tells the flow and the manager's window how that went.
func (d *desk) holdKeys(c globalkeys.Config) {
	held := d.keys.hold(c)
	d.loop.Send(held)
	d.link.Report(func(s *remote.Status) { s.Keys = trialOfKeys(held) })
}

func trialOfKeys(held globalkeys.KeysHeld) remote.Trial {
	if slices.Contains(held[:], globalkeys.KeysForbidden) {
		return remote.Forbidden
	}
	return remote.TrialOf(!slices.Contains(held[:], globalkeys.KeyTaken) && !slices.Contains(held[:], globalkeys.KeyMissing))
}
