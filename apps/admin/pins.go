//go:build cgo

package main

import (
	"cmp"

	"okienko/apps/admin/flow/staff"
	"okienko/internal/machine/secrets"
)

// drawPIN generates a person's PIN, unless she has chosen one, and the command that sets it.
// Only the page sees the digits.
func (m *manager) drawPIN(i staff.Draw) {
	digits := cmp.Or(i.Digits, secrets.RandomPIN())
	c, err := m.prover.Keyring.SetPIN(i.Person, i.Pepper, digits)
	if err != nil {
		m.loop.Send(staff.DrawFailed{Tag: i.Tag})
		return
	}
	m.loop.Send(staff.Drawn{Tag: i.Tag, Digits: digits, Command: c})
}
