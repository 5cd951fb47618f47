//go:build cgo

package main

import (
	"strings"

	"okienko/apps/hall/flow"
	"okienko/internal/status/remote"
)

// onSound passes on the loudspeaker's messages, and tells the manager's window of its voices.
func (h *hall) onSound(m flow.Msg) {
	if found, ok := m.(flow.VoicesFound); ok {
		h.link.Report(func(s *remote.Status) { s.Voices = strings.Join(found.Languages, " ") })
	}
	h.loop.Send(m)
}

// onTestOrder carries out the manager's order to try the chime and the voices.
func (h *hall) onTestOrder(o remote.Order) bool {
	if o.Action == remote.Test {
		h.loop.Send(flow.TestOrdered{})
	}
	return o.Action == remote.Test
}
