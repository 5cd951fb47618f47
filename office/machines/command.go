package machines

import "okienko/office/queue"

// Command is a command that changes the register. The set is closed.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
	apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal)
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command {
	return []Command{
		FoundOffice{},
		RegisterMachine{},
		RenameMachine{},
		ReportMachine{},
		MarkStaysOn{},
		RevokeMachine{},
		InviteMachine{},
		CountTry{},
		AdmitMachine{},
		CancelInvitation{},
		RenewCertificate{},
		ChangeAuthority{},
		SealAuthority{},
		DropAuthority{},
		RaiseLevel{},
		BeginIncarnation{},
		SeeProcess{},
		ConfirmRecoveryKey{},
		ReplaceRecoveryKey{},
		ReportSetup{},
		AdmitWithKey{},
		SetPlace{},
		ChangeSecrets{},
		ReportKeys{},
		SetSupport{},
		SetNight{},
		AcknowledgeNotice{},
		SetBackupFolder{},
		RecordBackupMove{},
		RecordWebChange{},
		SetTechnician{},
		ClaimOutages{},
		ReleaseOutage{},
		StartOver{},
	}
}

// Events returns a zero value of each event.
func Events() []queue.Event {
	return []queue.Event{
		OfficeFounded{}, MachineAdmitted{}, MachineChanged{}, MachineRevoked{},
		InvitationMade{}, InvitationEnded{}, AuthorityChanged{}, LevelRaised{}, IncarnationBegun{}, MachineCopied{},
		SecretsExposed{}, MachineReplaced{},
	}
}

// Apply applies a command to the register at the log's time at. A refused command has no effect of
// its own, but old invitations and set-ups are pruned in either case.
func (s *State) Apply(c Command, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	s.pruneInvitations(at)
	defer s.pruneSetups(at)
	return c.apply(s, at)
}
