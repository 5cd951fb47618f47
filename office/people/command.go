package people

import (
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Command is a request to change the credentials or sign-ins. The set is closed; [Commands] lists it.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
	apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal)
}

// Scene is the context of a command: who sent it and when, and the parts of the office that the rules need.
type Scene struct {
	At       queue.Moment
	Machine  string // the sending machine
	Client   string // the sending window
	Plan     *plan.Plan
	Machines *machines.State
	Queue    *queue.State // for a command that changes the plan
	Day      queue.Day
	Today    calendar.Date // the local date of At
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command {
	return []Command{
		SetPIN{}, ClearPIN{}, UnlockPIN{}, SignIn{}, SignOut{},
		ShareSecret{}, RequirePINs{}, SetPINWithKey{}, SetFirstPIN{},
	}
}

// Events returns a zero value of each event.
func Events() []queue.Event {
	return []queue.Event{
		PINSet{}, PINCleared{}, PINUnlocked{}, SignedIn{}, SignInFailed{}, SignedOut{}, SecretShared{},
	}
}

// Apply applies a command. A refused command changes nothing. A wrong PIN is not a refusal,
// because the attempt is counted.
func (s *State) Apply(c Command, scene Scene) ([]queue.Event, *queue.Refusal) {
	return c.apply(s, scene)
}
