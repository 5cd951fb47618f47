package joining

import (
	"context"
	"crypto/tls"
	"encoding/json"
)

// This file lets a machine join with the recovery key instead of an invitation. The recovery key
// decrypts the authority's key, with which the machine can certify itself. So a member only passes
// on what it stores, and needs neither secrets nor a majority.

// Register is the part of the office's register of machines that a new machine needs, besides the
// recovery key, to certify itself.
type Register struct {
	Office      string    `json:"office"`
	Level       int       `json:"level"`       // the feature level that is active
	Authorities [][]byte  `json:"authorities"` // DER, oldest first
	Sealed      []byte    `json:"sealed"`      // the encrypted key of the newest authority
	Members     []Address `json:"members"`

	Older []string `json:"older,omitempty"` // names of the machines whose older programs hold back the next feature level
}

// Registrar is a Host that also serves newcomers with the recovery key.
type Registrar interface {
	// Register returns the office's register, and the recipient of its recovery key.
	Register() (_ Register, recovery string)
}

// Limits on Register.Members and Register.Older, which keep a Register within one message.
const (
	maxRegisterMembers = 64
	maxRegisterOlder   = 12
)

// serveByKey returns the register, encrypted to the recovery key.
func (r *Reception) serveByKey(req joinRequest) ([]byte, error) {
	host, ok := r.Host.(Registrar)
	if !ok {
		return nil, Refuse(Misunderstood, "", nil)
	}

	register, recovery := host.Register()
	switch {
	case register.Office == "":
		return nil, Refuse(OfficeBusy, "", nil) // it has not loaded the office yet
	case recovery == "" || len(register.Sealed) == 0:
		return nil, Refuse(NoRecoveryKey, "", nil)
	}
	if err := r.checkClock(req); err != nil {
		return nil, err
	}

	register.Members = register.Members[:min(len(register.Members), maxRegisterMembers)]
	register.Older = register.Older[:min(len(register.Older), maxRegisterOlder)]
	text, err := json.Marshal(register)
	if err != nil {
		return nil, err
	}
	return Seal(text, recovery)
}

// ByRecoveryKey returns the register and the authority of the office whose recovery key is secret.
// It sends nothing about that key, and does not use n.Key.
func (n Newcomer) ByRecoveryKey(ctx context.Context, secret string, addresses ...string) (r Register, a Authority, err error) {
	// The office is not known yet. Every later connection is checked against the authority.
	trust := func(tls.ConnectionState) error { return nil }
	_, err = n.tryAddresses(ctx, addresses, trust, func(c *tls.Conn) (_ Credentials, err error) {
		req := joinRequest{Level: n.Level, Version: n.Version, Now: n.now().UTC()}
		if _, err := send(c, kindRecoveryKey, req); err != nil {
			return Credentials{}, err
		}

		var sealed []byte
		if _, err := receive(c, kindRegister, &sealed); err != nil {
			return Credentials{}, err
		}
		r, a, err = openRegister(sealed, secret)
		return Credentials{}, err
	})
	return r, a, err
}

// openRegister decrypts a member's answer with the recovery key, and then the authority's key in
// it.
func openRegister(sealed []byte, secret string) (r Register, a Authority, err error) {
	text, err := Open(sealed, secret)
	if err != nil {
		return r, a, Refuse(WrongKey, "", nil)
	}
	if err := json.Unmarshal(text, &r); err != nil {
		return r, a, Refuse(Misunderstood, "", err)
	}

	roots, err := Roots(r.Authorities)
	if err == nil {
		a, err = OpenAuthority(r.Sealed, secret, roots)
	}
	if err != nil {
		// The recovery key is new, and the authority's key is not encrypted to it yet.
		return r, a, Refuse(OfficeBusy, "", err)
	}
	return r, a, nil
}
