//go:build cgo

package main

import (
	"os"
	"runtime"
	"strings"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/attention"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/speech"
	"okienko/internal/machine/config"
	"okienko/internal/sys/statefile"
	"okienko/internal/ui/contrast"
	"okienko/internal/window/firststart"
	"okienko/office/plan"
)

// savedState is stored between runs: the last clerk and desk (so that signing in takes one key),
// the clerk's preferences, the windows' geometry, and the names of the computers that must be on
// for the office to work. Files of older releases use the same JSON keys.
type savedState struct {
	seating.SaveLastSignIn
	flow.SavePreferences
	Geometry    windowGeometries    `json:"Places"`
	MemberNames []string            `json:"Keepers"`
	Keys        globalkeys.KeyNames `json:"Keys"` // the system-wide keys that the clerk chose
	Voice       speech.Voice        `json:"Voice"`

	Contrast   bool `json:"Contrast"` // with NoContrast, a contrast.Choice
	NoContrast bool `json:"NoContrast,omitempty"`

	Attention attention.Settings `json:"Attention,omitzero"`

	KnowsCommands bool `json:"KnowsCommands"` // see globalkeys.Config

	// Accounts is used on Windows, where all accounts share this file. An account without an entry gets the fields above.
	Accounts map[string]accountState `json:"Accounts,omitempty"`
}

// accountState is what each operating system account chooses for itself. The desk's number and the
// system-wide keys belong to the computer, since a key may be a button mounted under the desk.
type accountState struct {
	flow.SavePreferences
	Name       string             `json:"Name"`
	Person     plan.PersonID      `json:"Person,omitempty"`
	Voice      speech.Voice       `json:"Voice"`
	Contrast   bool               `json:"Contrast"`
	NoContrast bool               `json:"NoContrast,omitempty"`
	Attention  attention.Settings `json:"Attention,omitzero"`
}

func (r *savedState) accountState() accountState {
	return accountState{
		SavePreferences: r.SavePreferences,
		Name:            r.Name,
		Person:          r.Person,
		Voice:           r.Voice,
		Contrast:        r.Contrast,
		NoContrast:      r.NoContrast,
		Attention:       r.Attention,
	}
}

func (r *savedState) setAccountState(p accountState) {
	r.SavePreferences = p.SavePreferences
	r.Name = p.Name
	r.Person = p.Person
	r.Voice = p.Voice
	r.Attention = p.Attention
	r.Contrast, r.NoContrast = p.Contrast, p.NoContrast
}

// stateStore reads and changes the saved state on behalf of one operating system account.
type stateStore struct {
	file    *statefile.File[savedState]
	account string // empty where each account has a data folder of its own
}

func openStateStore(dataDir string) stateStore {
	store := stateStore{file: statefile.Open[savedState](dataDir, firststart.DeskState)}
	if runtime.GOOS == "windows" {
		store.account = strings.ToLower(os.Getenv("USERNAME"))
	}
	return store
}

// Read returns the stored state.
func (m stateStore) Read() savedState { return m.withOwnChoices(m.file.Read()) }

func (m stateStore) withOwnChoices(r savedState) savedState {
	if own, has := r.Accounts[m.account]; has {
		r.setAccountState(own)
	}
	return r
}

// Change changes the stored state, but no other account's choices.
func (m stateStore) Change(change func(*savedState)) error {
	if m.account == "" {
		return m.file.Update(change)
	}
	return m.file.Update(func(r *savedState) {
		// change works on the top-level fields. So this account's choices are moved there, changed, and stored
		// under its name. Then the top level gets back the values with which new accounts begin.
		initial := r.accountState()
		*r = m.withOwnChoices(*r)
		change(r)

		if r.Accounts == nil {
			r.Accounts = make(map[string]accountState)
		}
		r.Accounts[m.account] = r.accountState()
		r.setAccountState(initial)
	})
}

// contrast returns the choice with which the desk starts. The machine file takes precedence.
func (r savedState) contrast(file *config.Desk) contrast.Choice {
	if file != nil && file.Contrast != nil {
		return contrast.Choice{On: *file.Contrast, Off: !*file.Contrast}
	}
	return contrast.Choice{On: r.Contrast, Off: r.NoContrast}
}

// windowGeometries holds the geometry of the full window and the bar.
type windowGeometries struct {
	Full geometry `json:"Whole"`
	Bar  geometry `json:"Bar"`
}
