package firstpin

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
)

// Founder sets the first PIN of an office that has just been created, without any page: its manager
// has typed her name and PIN at the first start. That also signs her in. If it fails, the page that
// asks for the first PIN takes over. Founder is a value type.
type Founder struct {
	name, pin string // empty unless the PIN is still to be set

	person   plan.Person   // as the plan lists her, or is to list her
	isListed bool          // the plan lists her
	pepper   people.Secret // zero until this computer can set a PIN

	isBusy   bool // a request is under way
	attempts int
}

const (
	founderTag = "founder-pin"

	// maxFounderAttempts allows for a plan or a pepper that changes while a request is under way.
	maxFounderAttempts = 3
)

// NewFounder returns a Founder for what was typed at the first start. Without a PIN it does nothing.
func NewFounder(name, pin string) Founder { return Founder{name: plan.Tidy(name), pin: pin} }

// IsPending reports whether the PIN is still to be set.
func (f Founder) IsPending() bool { return f.pin != "" }

// Update applies an event, and returns the next state and its intents.
func (f Founder) Update(msg any, w section.Env) (Founder, []Intent) {
	if !f.IsPending() {
		return f, nil
	}

	switch msg := msg.(type) {
	case feed.Update:
		if msg.State != nil {
			f = f.withState(msg.State, w)
		}
	case staff.Drawn:
		if msg.Tag == founderTag {
			return f, []Intent{feed.Send{Tag: founderTag, Command: f.command(msg.Command)}}
		}
	case staff.DrawFailed:
		f.isBusy = f.isBusy && msg.Tag != founderTag
	case feed.Answered:
		// After a success it stays busy until the office's state shows the PIN.
		hasFailed := msg.Tag == founderTag && (msg.TimedOut || msg.Answer.Refusal != nil)
		f.isBusy = f.isBusy && !hasFailed
	}

	switch {
	case f.isBusy || !f.pepper.Shared() || !w.IsConnected:
		return f, nil
	case f.attempts == maxFounderAttempts:
		return Founder{}, nil
	}
	f.isBusy = true
	f.attempts++
	return f, []Intent{staff.Draw{Tag: founderTag, Person: f.person.ID, Pepper: f.pepper, Digits: f.pin}}
}

// withState forgets the PIN once the office is protected. Until then it notes what the command needs.
func (f Founder) withState(s *office.State, w section.Env) Founder {
	p := &s.Queue.Plan
	if s.People.Protected(p) {
		return Founder{}
	}

	self, _ := s.Machines.Machine(w.Self)
	if self.Opens(s.People.Pepper.To) {
		f.pepper = s.People.Pepper
	}

	f.person = personNamed(p, f.name)
	f.isListed = f.person.ID != ""
	if !f.isListed {
		f.person.ID = unusedID(p, f.name)
	}
	return f
}

func (f Founder) command(pin people.SetPIN) people.SetFirstPIN {
	c := people.SetFirstPIN{Person: f.person.ID, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier}
	if !f.isListed {
		c.Name = f.name
	}
	return c
}
