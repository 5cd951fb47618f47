package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/office"
	"okienko/office/machines"
)

// keyScenes returns the way to a PIN by the recovery key, and what the list says of its uses.
func keyScenes() map[string]flow.Model {
	door := func(msgs ...flow.Msg) flow.Model {
		s := withPINs()
		s.Machines.Recovery = "age1paper"
		return window(s, health(), msgs...)
	}
	used := staffed()
	used.Machines.KeyUses = []machines.KeyUse{
		{At: morning.Add(-time.Hour), Machine: "m-1"}, {At: morning.Add(-time.Minute), Machine: "m-1", Person: "zofia"},
	}
	replaced := staffed()
	replaced.Machines.Level = office.Level
	replaced.Machines.KeyReplacement = machines.KeyReplacement{At: morning.Add(-time.Hour), Machine: "m-1"}
	replaced.Machines.KeyUses = used.Machines.KeyUses[1:]
	return map[string]flow.Model{
		"forgot-key": door(press("forgot"), write("recovery_key", "AGE-SECRET-KEY-1 7K2F MQ4D"), computers.KeyResult{Reason: "rescue.why_part"}),
		"forgot-who": door(press("forgot"), computers.KeyResult{Recipient: "age1paper"}, write("who", "Zof")),
		"key-used":   window(used, health(), press("tab_attention")),

		"key-replaced": window(replaced, health(), press("tab_attention")),
	}
}
