package main

import (
	"encoding/hex"

	"okienko/apps/kiosk/flow"
	"okienko/internal/secrets"
)

// stored is what the kiosk keeps in "kiosk-staff.json" of its data folder.
type stored struct {
	Format   int           `json:"format"`
	Settings flow.Settings `json:"settings"`
}

const storedFormat = 1

func (k *kiosk) store(change func(*stored)) {
	err := k.kept.Change(func(s *stored) {
		s.Format = storedFormat
		change(s)
	})
	if err != nil {
		k.log.Warn("the kiosk's settings will be lost at the next start", "error", err)
	}
}

func (k *kiosk) hashPIN(i flow.HashPIN) {
	k.loop.Send(flow.PINHashed{Salt: i.Salt, Hash: hex.EncodeToString(secrets.SlowHash([]byte(i.Digits), []byte(i.Salt)))})
}
