package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"

	"okienko/cluster"
	"okienko/cluster/member"
	"okienko/internal/machine/secrets"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A subcommand that changes the office needs the same sign-in and rights as a window. It signs in the
// person whom -as names, and leaves it to the office to refuse a command that lacks a sign-in.
// Subcommands that affect only this computer need no sign-in.

// errNeedsSignIn explains the refusal office.NotSignedIn.
var errNeedsSignIn = errors.New("this office uses PINs: pass your name with -as, as in -as \"Zofia Maj\"")

// asFlag registers the -as flag, which names the person.
func asFlag(flags *flag.FlagSet) *string {
	return flags.String("as", "", "once a manager has a PIN, sign in as the person with this `name`; the PIN is read from standard input")
}

// withSignedInClient connects to the office, signs in the named person, if any, and runs do.
func withSignedInClient(ctx context.Context, file, as string, do func(*cliClient, context.Context) error) error {
	s, err := readSettings(file)
	if err != nil {
		return err
	}

	client := openClient(s)
	defer client.Close()
	if err := client.signIn(ctx, s, as); err != nil {
		return err
	}
	defer client.signOut(ctx, as)
	return do(client, ctx)
}

// signIn signs in the named person, if any. In an office without PINs it does nothing, so a script
// works before and after the first PIN. The sign-in is valid only for this client.
func (client *cliClient) signIn(ctx context.Context, s settings, as string) error {
	if err := client.waitUntil(ctx, func(snapshot officeSnapshot) bool { return snapshot.register.Founded() }); err != nil {
		return err
	}
	snapshot := client.latest()
	if as == "" || !snapshot.people.Protected(&snapshot.plan) {
		return nil
	}

	person, err := snapshot.person(as)
	if err != nil {
		return err
	}
	pin, hasPIN := snapshot.people.PIN(person.ID)
	if !hasPIN {
		return fmt.Errorf("%s has no PIN: a manager can set one in Management, under PINs", person.Name)
	}

	if err := client.awaitPepper(ctx, s.identity); err != nil {
		return err
	}
	digits, err := promptSecret("PIN of " + person.Name + ": ")
	if err != nil {
		return err
	}

	proof, err := secrets.New(s.identity.SealingKey()).SignIn(pin, client.latest().people.Pepper, digits, s.machine.ID, client.Name())
	if err != nil {
		return err
	}
	answer, err := client.Do(ctx, proof)
	if err != nil {
		return err
	}
	return signInError(answer, person.Name)
}

// signInError returns an error if the answer shows that a sign-in failed.
func signInError(a office.Answer, name string) error {
	if a.Refusal != nil {
		return explainRefusal(a.Refusal)
	}
	for _, e := range a.Events {
		failed, ok := e.(people.SignInFailed)
		if !ok {
			continue
		}
		if failed.Until > 0 {
			return fmt.Errorf("the PIN of %s is wrong, and is locked until %s: another manager can unlock it", name, phrase.Clock(failed.Until.Time().Local()))
		}
		return fmt.Errorf("the PIN of %s is wrong: %d tries are left", name, failed.Left)
	}
	return nil
}

// signOut undoes signIn.
func (client *cliClient) signOut(ctx context.Context, as string) {
	if as != "" {
		_, _ = client.Do(ctx, people.SignOut{}) // it expires after some hours anyway
	}
}

// person finds a person by name or ID.
func (f officeSnapshot) person(as string) (plan.Person, error) {
	for _, p := range f.plan.People {
		if strings.EqualFold(p.Name, as) || string(p.ID) == as {
			return p, nil
		}
	}
	return plan.Person{}, fmt.Errorf("unknown person %q: write the name as it appears in Management", as)
}

// awaitPepper waits until the pepper, the office-wide secret that goes into the proof of a PIN, is
// shared with this machine. The first time, the machine may have to register its sealing key. Only
// a desk or a manager's computer does so.
func (client *cliClient) awaitPepper(ctx context.Context, identity *cluster.Identity) error {
	registered := func(f officeSnapshot) bool {
		_, known := f.register.Machine(identity.Self().Machine)
		return known
	}
	if err := client.waitUntil(ctx, registered); err != nil {
		return err
	}

	register := client.latest().register
	report, needed := identity.SealingReport(&register)
	role := identity.Self().Role
	if !needed || (role != machines.Desk && role != machines.Admin) {
		return nil
	}
	if _, err := client.Do(ctx, report); err != nil {
		return noAnswerError(err)
	}
	return client.waitUntil(ctx, func(f officeSnapshot) bool { return slices.Contains(f.people.Pepper.To, report.Recipient) })
}

// explainRefusal turns a refusal into a message for the terminal.
func explainRefusal(r *queue.Refusal) error {
	switch r.Code {
	case office.NotSignedIn:
		return errNeedsSignIn
	case office.NoRight:
		return fmt.Errorf("this command needs the right %s, which the person does not have: ask a manager", r.Facts["right"])
	case office.NotAllowed:
		return fmt.Errorf("%w: this computer may not do that: run the command on a manager's computer", r)
	case member.NoMajority:
		return fmt.Errorf("%w: the office would stop without this computer: switch on the other members, or first revoke a broken one", r)
	case member.OnlyCopy:
		return fmt.Errorf("%w: only this computer has some contacts, pictures or films: switch on another staff computer that keeps the office's data, and try again once it has copied them", r)
	case machines.UnknownMachine:
		return fmt.Errorf("%w: the office has no machine with this ID: \"okienko-member machines\" lists the IDs", r)
	case people.PINLocked:
		return fmt.Errorf("the PIN is locked for %s more minutes, after too many wrong tries: another manager can unlock it", r.Facts["minutes"])
	}
	return r
}

// explainRefusedRequest is like explainRefusal, for a request outside the log that a member
// refused. It returns other errors unchanged.
func explainRefusedRequest(err error) error {
	refused, ok := errors.AsType[*cluster.RefusedError](err)
	if !ok {
		return err
	}
	switch refused.Code {
	case string(office.NotSignedIn):
		return errNeedsSignIn
	case string(office.NotAllowed):
		return explainRefusal(&queue.Refusal{Code: office.NotAllowed})
	case string(office.NoRight):
		return explainRefusal(&queue.Refusal{Code: office.NoRight, Facts: map[string]string{"right": string(plan.EditMachines)}})
	case cluster.ManualCertificates:
		return errors.New("the members run different versions, and a new key could cut some machines off: " +
			"finish the upgrade first (\"okienko-member machines\" lists the versions). Nothing was changed")
	case cluster.NoRecoveryKey:
		return errors.New("office.key could no longer recover the office: " +
			"create a recovery key with \"okienko-member recovery-key\" first. Nothing was changed")
	}
	return err
}
