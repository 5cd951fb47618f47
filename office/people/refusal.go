package people

import (
	"strconv"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Refusal codes. As in package queue, each has a catalogue text that includes a remedy.
const (
	NoPIN       queue.Code = "no_pin"       // the person has no PIN yet
	PINLocked   queue.Code = "pin_locked"   // too many wrong tries
	ProveAgain  queue.Code = "prove_again"  // another sign-in intervened, or the last one is too old
	NoPepper    queue.Code = "no_pepper"    // the secret for PINs has not been shared
	FirstPIN    queue.Code = "first_pin"    // the first PIN must be for someone who may edit people
	LastManager queue.Code = "last_manager" // without this PIN nobody could edit people
	SecretKept  queue.Code = "secret_kept"  // a machine can still decrypt the current secret

	NoManagerPIN queue.Code = "no_manager_pin" // nobody could sign in to manage PINs

	AlreadyProtected queue.Code = "already_protected" // another manager has set the first PIN
	HasLeft          queue.Code = "has_left"          // the person's last day is over
)

// Codes returns all refusal codes, so that tests can check their texts.
func Codes() []queue.Code {
	return []queue.Code{
		NoPIN, PINLocked, ProveAgain, NoPepper, FirstPIN, LastManager, SecretKept, NoManagerPIN, AlreadyProtected, HasLeft,
	}
}

// refuse makes a refusal with one fact.
func refuse(code queue.Code, name, value string) *queue.Refusal {
	return &queue.Refusal{Code: code, Facts: map[string]string{name: value}}
}

func wrongField(field string) *queue.Refusal { return refuse(queue.WrongRequest, "field", field) }

// lockedRefusal returns the refusal for a locked PIN, with the minutes remaining, rounded up.
func lockedRefusal(until queue.Moment, name string, at queue.Moment) *queue.Refusal {
	left := until.Since(at)
	minutes := int((left + time.Minute - time.Millisecond) / time.Minute)
	facts := map[string]string{"name": name, "minutes": strconv.Itoa(minutes)}
	return &queue.Refusal{Code: PINLocked, Facts: facts}
}

// person returns a person from the plan, or a refusal.
func (scene Scene) person(id plan.PersonID) (plan.Person, *queue.Refusal) {
	p, ok := scene.Plan.Person(id)
	if !ok {
		return p, refuse(queue.UnknownPerson, "person", string(id))
	}
	return p, nil
}
