package machines

import "okienko/office/queue"

// State is the register of an office's machines, and this package's part of the replicated state.
// Its zero value is an office that was not founded yet.
type State struct {
	Office      string       `json:"office,omitempty"`      // 32 hexadecimal digits
	Incarnation int          `json:"incarnation,omitempty"` // incremented by each recovery from the loss of a majority
	Proof       []byte       `json:"proof,omitempty"`       // of the incarnation, signed by the authorities
	Authorities []Authority  `json:"authorities,omitempty"` // trusted roots, oldest first
	Recovery    string       `json:"recovery,omitempty"`    // the recipient of the printed recovery key
	Confirmed   queue.Moment `json:"confirmed,omitempty"`   // when the paper copy of that key was last confirmed
	Machines    []Machine    `json:"machines,omitempty"`    // in joining order, including revoked ones
	Invitations []Invitation `json:"invitations,omitempty"` // retained until a day after expiry
	Level       int          `json:"level,omitempty"`       // the feature level that is active
	KeyProofs   int          `json:"key_proofs,omitempty"`  // accepted signatures of the recovery key
	KeyUses     []KeyUse     `json:"key_uses,omitempty"`    // the latest of them, oldest first
	Exposure    Exposure     `json:"exposure,omitzero"`

	KeyReplacement KeyReplacement `json:"key_replacement,omitzero"` // the latest; see ReplaceRecoveryKey

	Replacements []Replacement `json:"replacements,omitempty"` // under way
	Setups       []Setup       `json:"setups,omitempty"`
	Support      string        `json:"support,omitempty"`       // whom the office calls
	Night        Night         `json:"night,omitzero"`          // see Nights
	BackupFolder string        `json:"backup_folder,omitempty"` // see SetBackupFolder
	Acknowledged []Notice      `json:"acknowledged,omitempty"`  // the last notice of each kind, machine and reader; replaced as a whole

	Technician string         `json:"technician,omitempty"` // see SetTechnician
	Mailed     []MailedOutage `json:"mailed,omitempty"`     // see ClaimOutages; replaced as a whole

	// StartsOver is the machine that has abandoned the office; see [StartOver]. A restored office
	// runs on a new machine, and so is not stopped by it.
	StartsOver ID `json:"starts_over,omitempty"`
}

// KeyUse records that somebody has used the recovery key, for the notice in the manager's window.
type KeyUse struct {
	At      queue.Moment `json:"at"`
	Machine ID           `json:"machine"`          // where it was typed
	Person  string       `json:"person,omitempty"` // who got a new PIN; empty if Machine was admitted
}

// Authority is a root of the office's certificates. The private key of the newest root is called
// the office's key.
type Authority struct {
	Certificate []byte       `json:"certificate"`      // DER
	Sealed      []byte       `json:"sealed,omitempty"` // its key, readable by trusted machines and the recovery key
	Since       queue.Moment `json:"since"`
	Exposure    int          `json:"exposure,omitempty"` // Exposure.Count when its key was made
}

// Founded reports whether the office has been founded.
func (s *State) Founded() bool { return s.Office != "" }

// SealedKey returns the encrypted key of the newest authority. It is empty while the key exists
// only as a file outside the log.
func (s *State) SealedKey() []byte {
	if len(s.Authorities) == 0 {
		return nil
	}
	return s.Authorities[len(s.Authorities)-1].Sealed
}

// Machine returns the machine with the given ID, even if revoked.
func (s *State) Machine(id ID) (Machine, bool) {
	if m := s.machine(id); m != nil {
		return *m, true
	}
	return Machine{}, false
}

// Invitation returns the invitation with the given ID, even if it can no longer be used.
func (s *State) Invitation(id string) (Invitation, bool) {
	for _, i := range s.Invitations {
		if i.ID == id {
			return i, true
		}
	}
	return Invitation{}, false
}

// Present lists the machines that belong to the office now.
func (s *State) Present() []Machine {
	var list []Machine
	for _, m := range s.Machines {
		if m.Belongs() {
			list = append(list, m)
		}
	}
	return list
}

// machine returns a pointer to a machine's entry in s.Machines, or nil if the ID is unknown.
func (s *State) machine(id ID) *Machine {
	for i := range s.Machines {
		if s.Machines[i].ID == id {
			return &s.Machines[i]
		}
	}
	return nil
}

// activeMachine returns a machine, or a refusal if it is unknown or revoked.
func (s *State) activeMachine(id ID) (*Machine, *queue.Refusal) {
	m := s.machine(id)
	switch {
	case m == nil:
		return nil, refuse(UnknownMachine, "machine", string(id))
	case !m.Belongs():
		return nil, refuse(MachineRevokedBefore, "machine", string(id))
	}
	return m, nil
}
