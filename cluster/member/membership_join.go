package member

import (
	"context"
	"crypto/subtle"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"slices"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// joiningHost implements joining.Host. The member's joining.Reception talks to machines that want
// to join or to renew their certificates, and leaves the decisions to this type. It signs the
// certificates, and has the rules approve each through a command in the log.
type joiningHost struct{ m *Member }

// joiningCodes maps the register's refusals to codes of the joining protocol.
var joiningCodes = map[queue.Code]joining.Code{
	machines.UnknownInvitation:    joining.WrongCode,
	machines.InvitationExpired:    joining.CodeExpired,
	machines.InvitationUsed:       joining.CodeUsed,
	machines.InvitationLocked:     joining.CodeLocked,
	machines.MachineRevokedBefore: joining.MachineGone,
	machines.UnknownMachine:       joining.UnknownHere,
	machines.MachineExists:        joining.UnknownHere,
	machines.KeyInUse:             joining.UnknownHere,
	queue.WrongRequest:            joining.Misunderstood,
}

// Admit consumes an invitation and returns the newcomer's credentials.
func (h joiningHost) Admit(ctx context.Context, applicant joining.Applicant, invitation, secretHash string) (joining.Credentials, error) {
	if err := h.checkInvitation(invitation, secretHash); err != nil {
		return joining.Credentials{}, err
	}
	authority, err := h.m.authority()
	if err != nil {
		return joining.Credentials{}, joining.Refuse(joining.OfficeBusy, "", err)
	}

	invited, _ := h.invitation(invitation)

	// Places is how many computers may still use an invitation for several. It is zero in an
	// invitation for one computer.
	_, isAdmitted := h.m.directory.MachineWithKey(applicant.Key)
	if isAdmitted && invited.Places > 0 && invited.Open(queue.At(h.m.cfg.Clock())) {
		return h.Renew(ctx, applicant) // its connection was lost, and it must not use up a second of the invitation's places
	}

	cert, err := h.certify(authority, applicant, invited.Role)
	if err != nil {
		return joining.Credentials{}, err
	}
	key := joining.KeyHash(cert)
	err = h.submit(ctx, machines.AdmitMachine{Invitation: invitation, Machine: machines.Machine{
		ID:        machines.ID(applicant.Machine),
		Name:      applicant.Name,
		Role:      invited.Role,
		Key:       hex.EncodeToString(key[:]),
		Recipient: applicant.Recipient,
		Addresses: applicant.Addresses,
		Level:     applicant.Level,
		Version:   applicant.Version,
		Serial:    cert.SerialNumber.Text(16),
		Expires:   queue.At(cert.NotAfter),
	}})

	// A machine that was admitted but lost the connection retries with the same key.
	if joining.CodeOf(err) == joining.CodeUsed && h.wasUsedBy(invitation, applicant.Machine) {
		return h.Renew(ctx, applicant)
	}
	if err != nil {
		return joining.Credentials{}, err
	}
	return h.credentials(ctx, applicant.Machine, cert)
}

// checkInvitation checks that the invitation exists and matches secretHash, which is empty for a short
// code.
func (h joiningHost) checkInvitation(invitation, secretHash string) error {
	i, known := h.invitation(invitation)
	if !known || secretHash != "" && subtle.ConstantTimeCompare([]byte(i.Secret), []byte(secretHash)) != 1 {
		return joining.Refuse(joining.WrongCode, "", nil)
	}
	return nil
}

func (h joiningHost) invitation(id string) (i machines.Invitation, known bool) {
	h.m.fsm.withState(func(s *office.State) { i, known = s.Machines.Invitation(id) })
	return i, known
}

func (h joiningHost) wasUsedBy(invitation, machine string) bool {
	i, _ := h.invitation(invitation)
	return string(i.Machine) == machine
}

// Renew issues a new certificate to the machine that is registered with the applicant's key, or
// with the key that it has just replaced.
func (h joiningHost) Renew(ctx context.Context, applicant joining.Applicant) (joining.Credentials, error) {
	entry, known := h.m.directory.MachineWithKey(applicant.Key)
	if !known && applicant.Former != "" {
		entry, known = h.m.directory.MachineWithFingerprint(applicant.Former)
	}
	switch {
	case !known:
		return joining.Credentials{}, joining.Refuse(joining.UnknownHere, applicant.Machine, nil)
	case !entry.Belongs():
		return joining.Credentials{}, joining.Refuse(joining.MachineGone, applicant.Machine, nil)
	}

	authority, err := h.m.authority()
	if err != nil {
		return joining.Credentials{}, joining.Refuse(joining.OfficeBusy, "", err)
	}

	applicant.Machine = string(entry.ID) // a name from a machine file is not derived from the key
	cert, err := h.certify(authority, applicant, entry.Role)
	if err != nil {
		return joining.Credentials{}, err
	}

	err = h.submit(ctx, machines.RenewCertificate{
		Machine: entry.ID, Serial: cert.SerialNumber.Text(16), Expires: queue.At(cert.NotAfter),
	})
	if err != nil {
		return joining.Credentials{}, err
	}
	return h.credentials(ctx, applicant.Machine, cert)
}

// CountTry records an attempt with a wrong code.
func (h joiningHost) CountTry(ctx context.Context, invitation string) error {
	return h.submit(ctx, machines.CountTry{Invitation: invitation})
}

// submit submits a command and converts any failure into a joining refusal.
func (h joiningHost) submit(ctx context.Context, c office.Command) error {
	answer, err := h.m.submitWithRetry(ctx, c)
	if err != nil {
		return joining.Refuse(joining.OfficeBusy, "", err)
	}
	if answer.Refusal == nil {
		return nil
	}

	code, known := joiningCodes[answer.Refusal.Code]
	if !known {
		code = joining.OfficeBusy
	}
	return joining.Refuse(code, "", answer.Refusal)
}

// certify signs a certificate for the applicant's key.
func (h joiningHost) certify(authority joining.Authority, a joining.Applicant, role machines.Role) (*x509.Certificate, error) {
	cert, err := authority.Issue(a.Key, joining.Subject{
		Machine: a.Machine, Role: string(role), Office: h.m.fsm.officeID(),
	}, h.m.cfg.Clock())
	if err != nil {
		return nil, joining.Refuse(joining.OfficeBusy, "", err)
	}
	return cert, nil
}

// credentials returns a machine's credentials with its new certificate. This member may lag behind the
// log, so it waits until the machine is in its register.
func (h joiningHost) credentials(ctx context.Context, machine string, cert *x509.Certificate) (joining.Credentials, error) {
	for {
		changed := h.m.directory.Changed()
		if entry, known := h.m.directory.Machine(machine); known {
			return joining.Credentials{
				Office:      h.m.fsm.officeID(),
				Machine:     machine,
				Role:        string(entry.Role),
				Name:        entry.Name,
				Keeps:       entry.Keeps,
				Certificate: cert.Raw,
				Authorities: h.m.fsm.authorities(),
				Members:     h.m.memberAddresses(),
			}, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return joining.Credentials{}, joining.Refuse(joining.OfficeBusy, machine, context.Cause(ctx))
		}
	}
}

// errNoKey means that this member cannot sign, because the office's key is not encrypted to it.
var errNoKey = errors.New("this machine does not hold the office's key")

// authority returns the newest authority with its key, if this machine can decrypt it.
func (m *Member) authority() (joining.Authority, error) {
	var roots machines.State
	m.fsm.withState(func(s *office.State) { roots.Authorities = slices.Clone(s.Machines.Authorities) })
	return m.openAuthority(&roots)
}

// memberAddresses returns the addresses of all members, this one's first.
func (m *Member) memberAddresses() []joining.Address {
	var all []joining.Address
	for _, a := range m.newcomersAddresses() {
		all = append(all, joining.Address{Machine: m.cfg.ID, Address: a})
	}

	for _, id := range m.directory.RegisteredMembers() {
		if id == m.cfg.ID {
			continue
		}
		for _, a := range m.directory.AdvertisedAddresses(id) {
			all = append(all, joining.Address{Machine: id, Address: a})
		}
	}
	return all
}

// ownAddresses returns the addresses at which others can reach this member.
func (m *Member) ownAddresses() (list []string) {
	list = []string{m.Address()} // stays if Beside does not run the function, as in a test's network
	m.cfg.Identity.Beside(func() { list = cluster.Reachable(m.Address()) })
	return list
}

// Register implements joining.Registrar. It returns what AdmitWithKey needs to know of the office,
// and the public half of the recovery key.
func (h joiningHost) Register() (r joining.Register, recovery string) {
	r.Authorities = h.m.fsm.authorities()
	r.Members = h.m.memberAddresses()
	h.m.fsm.withState(func(s *office.State) {
		r.Office = s.Machines.Office
		r.Level = s.Machines.Level
		r.Sealed = slices.Clone(s.Machines.SealedKey())
		recovery = s.Machines.Recovery
		for _, entry := range s.Machines.Machines {
			if entry.RunsProgram() && entry.Level < office.Level {
				r.Older = append(r.Older, entry.Title())
			}
		}
	})
	return r, recovery
}
