//go:build cgo

package main

import (
	"strings"

	"okienko/apps/hall/flow"
	"okienko/internal/status/remote"
	"okienko/internal/status/systemvolume"
	"okienko/sounds/device"
)

// onSound passes the loudspeaker's messages to the flow, and reports the voices to Management.
func (h *hall) onSound(m flow.Msg) {
	if found, ok := m.(flow.VoicesFound); ok {
		h.link.UpdateStatus(func(s *remote.Status) {
			s.Voices = strings.Join(found.Languages, " ")
			s.Synthesisers = h.sound.voices.InUse()
		})
	}
	h.loop.Send(m)
}

// reportSound reports the state of the sound to Management. It names the synthesisers each time,
// since a synthesiser that fails is replaced by the next.
func (h *hall) reportSound(sound remote.Sound) {
	level := systemvolume.Last()
	if level.Muted && sound != "" { // a program that is muted in the mixer plays without an error
		sound = remote.NoSound
	}
	output := systemvolume.LastOutput()
	usual := h.usualOutput.Learn(output, device.HasPlayed())

	h.link.UpdateStatus(func(s *remote.Status) {
		s.Sound = sound
		s.Synthesisers = h.sound.voices.InUse()
		s.Muted, s.Volume = level.Muted, level.Percent
		s.Output = output
		s.UsualOutput = usual
	})
}

// onTestOrder carries out the manager's order to try the chime and the voices.
func (h *hall) onTestOrder(o remote.Order) bool {
	if o.Action == remote.Test {
		h.loop.Send(flow.TestRequested{})
	}
	return o.Action == remote.Test
}

// onOutputOrder stores the sound output that a manager has confirmed.
func (h *hall) onOutputOrder(o remote.Order) bool {
	if o.Action != remote.KeepOutput {
		return false
	}
	if err := h.usualOutput.Set(o.Text); err != nil {
		h.log.Warn("the confirmed sound output is not saved", "error", err)
		return false
	}

	h.link.UpdateStatus(func(s *remote.Status) { s.UsualOutput = o.Text })
	return true
}
