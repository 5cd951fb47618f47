//go:build cgo

package main

import (
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/attention"
	"okienko/apps/desk/flow/entrance"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/speech"
	"okienko/internal/machine/config"
)

// remembered is the state stored between runs: the last clerk and desk (so that signing in takes
// one key), the window's appearance and position, and the computers that must be on.
type remembered struct {
	entrance.RememberMe
	flow.RememberLook
	Places   places
	Keepers  []string
	Keys     globalkeys.KeyNames // the system-wide ones that the clerk chose
	Voice    speech.Voice
	Contrast bool // chosen at the first start

	Attention attention.Settings `json:",omitzero"`

	KnowsCommands bool // see globalkeys.Config
}

// contrast reports whether the desk has high contrast. The machine file takes precedence.
func (r remembered) contrast(file *config.Desk) bool {
	if file != nil && file.Contrast != nil {
		return *file.Contrast
	}
	return r.Contrast
}

// places holds the geometry of the full window and the bar.
type places struct{ Whole, Bar place }
