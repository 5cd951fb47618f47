package appshell

import (
	"crypto/rand"
	"encoding/hex"

	"okienko/office/queue"
)

// NewTicketID returns an ID of 128 random bits, so that a status address cannot be guessed.
func NewTicketID() queue.TicketID {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails since Go 1.24
	return queue.TicketID(hex.EncodeToString(b[:]))
}
