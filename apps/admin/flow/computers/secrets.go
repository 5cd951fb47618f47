package computers

import (
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// After a theft, a manager changes the office's secrets: its key, the PINs and the passwords. That
// takes several steps, some automatic and some by hand. This file derives from the office's state
// which steps are done. secrets_page.go shows them.

// secretsState is what the window knows of the office's secrets.
//
// An exposure is the moment at which a manager declared the secrets known to others, as after a
// theft. Exposure.Count is zero if that has never happened. A secret is "old" if it has not been
// replaced since the last exposure.
type secretsState struct {
	exposure          machines.Exposure
	isOfficeKeyOld    bool     // the office's key is still the exposed one
	arePINKeysOld     bool     // a key that protects the PINs is still an exposed one
	notRenewed        []string // the machines for whose sake the exposed key is still trusted
	oldPINs           int
	isMailPasswordOld bool
	isSMSTokenOld     bool
	links             int          // how many of the screens' sources have an address that is kept secret
	keyExpiry         queue.Moment // of the office's key
	pinsOffAt         queue.Moment // when PINs were switched off; zero while they are required
}

func newSecretsState(s *office.State) secretsState {
	secrets := secretsState{
		exposure:  s.Machines.Exposure,
		oldPINs:   s.People.OldPINs(),
		keyExpiry: keyExpiry(s.Machines.Authorities),
	}
	if !s.People.Protected(&s.Queue.Plan) {
		secrets.pinsOffAt = s.People.SwitchedOff
	}

	roots := s.Machines.Authorities // the office's keys, oldest first
	if secrets.exposure.Count == 0 || len(roots) == 0 {
		return secrets
	}

	// The newest key signs new certificates. An exposed key stays in the list, and trusted, for the
	// machines that have not yet renewed their certificates under the newest key.
	secrets.isOfficeKeyOld = s.Machines.IsExposed(roots[len(roots)-1])
	secrets.arePINKeysOld = s.People.Exposed(&s.Machines)
	if len(roots) > 1 && s.Machines.IsExposed(roots[0]) {
		for _, machine := range s.Machines.NotRenewed() {
			secrets.notRenewed = append(secrets.notRenewed, machine.Title())
		}
	}

	// The exposure records the keys under which the mail password and the SMS token were stored at
	// that time. If a key is still the same, nobody has entered a new password or token.
	secrets.isMailPasswordOld = secrets.exposure.MailKey != "" && secrets.exposure.MailKey == s.Bookings.Server.Password.Key
	secrets.isSMSTokenOld = secrets.exposure.SMSKey != "" && secrets.exposure.SMSKey == s.Bookings.SMS.Token.Key
	for _, source := range s.Signage.Sources {
		if signage.IsHint(source.Address) {
			secrets.links++
		}
	}
	return secrets
}

// secretStep is one step of a change of secrets.
type secretStep struct {
	id   string
	todo phrase.Text // what remains to be done; empty once the step is done
}

func (s secretStep) isOpen() bool { return !s.todo.Empty() }

// secretSteps returns the steps of the last change of secrets, or nil if there has been none.
func (f fleet) secretSteps() []secretStep {
	secrets := f.office.secrets
	if secrets.exposure.Count == 0 {
		return nil
	}

	steps := []secretStep{{"key", secrets.keyTodo(f.office.recovery != "")}, {"pins", secrets.pinsTodo()}}
	if names := f.namesThatMustErase(); names != nil {
		steps = append(steps, secretStep{"erase", phrase.T("place.todo_erase", "Names", joinFewNames(names))})
	}
	if secrets.exposure.MailKey != "" {
		steps = append(steps, secretStep{"mail", todoIf(secrets.isMailPasswordOld, "place.todo_mail")})
	}
	if secrets.exposure.SMSKey != "" {
		steps = append(steps, secretStep{"sms", todoIf(secrets.isSMSTokenOld, "place.todo_sms")})
	}
	return steps
}

// keyTodo says what the change of the office's key waits for.
func (s secretsState) keyTodo(hasRecoveryKey bool) phrase.Text {
	switch {
	case s.isOfficeKeyOld && !hasRecoveryKey:
		return phrase.T("place.todo_recovery")
	case len(s.notRenewed) > 0:
		return phrase.T("place.todo_renew", "Names", joinFewNames(s.notRenewed))
	}
	return todoIf(s.isOfficeKeyOld, "place.todo_holder")
}

// pinsTodo says what the change of the PINs waits for: first new keys, and then new PINs.
func (s secretsState) pinsTodo() phrase.Text {
	switch {
	case s.arePINKeysOld:
		return phrase.T("place.todo_holder")
	case s.oldPINs > 0:
		return phrase.Plural("place.todo_pins", s.oldPINs)
	}
	return phrase.Text{}
}

func todoIf(isOpen bool, key string) phrase.Text {
	if !isOpen {
		return phrase.Text{}
	}
	return phrase.T(key)
}

// namesThatMustErase returns the displays that have moved to a public place, and have yet to erase
// the key that decrypted the secrets.
func (f fleet) namesThatMustErase() (names []string) {
	for _, machine := range f.list {
		if machine.MustErase() {
			names = append(names, machine.Title())
		}
	}
	return names
}
