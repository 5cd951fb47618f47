// Package enrol makes a machine join an office from a terminal or with an answer file. It prints
// its progress in English; the windows have their own, translated way of joining.
package enrol

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/sys/version"
	"okienko/office"
)

// ListenFor is how long a machine listens for offices. Members broadcast every two seconds.
const ListenFor = 5 * time.Second

// Request is a request to join, with an invitation or a short code that has no typing mistake.
type Request struct {
	answers    config.AnswerFile
	invitation joining.Invitation
	code       joining.ShortCode

	ShowDigits func(string) // shows the digits to compare; if nil, they are printed
}

// NewRequest parses the code or invitation in an answer file, without sending or changing anything.
func NewRequest(a config.AnswerFile) (r Request, err error) {
	r.answers = a
	if a.Code != "" {
		r.code, err = joining.ParseShortCode(a.Code)
	} else {
		r.invitation, err = joining.ParseInvitation(a.Invitation)
	}
	return r, WithAdvice(err)
}

// Role returns the role that the invitation is for, or "" for a short code.
func (r Request) Role() string { return r.invitation.Role }

// Send asks the office to admit the machine, and returns the credentials for its identity folder.
func (r Request) Send(ctx context.Context, m config.Machine) (creds joining.Credentials, err error) {
	joiner, err := newcomer(m)
	if err != nil {
		return creds, err
	}

	if r.ShowDigits != nil {
		joiner.Digits = r.ShowDigits
	}
	joiner.Name = r.answers.Name
	if joiner.Name == "" {
		joiner.Name, _ = os.Hostname() // without one, the office uses the invitation's name
	}

	if r.answers.Code != "" {
		creds, err = joiner.ByCode(ctx, r.code, AddressesOrDiscovered(ctx, r.answers.At)...)
	} else {
		creds, err = joiner.ByInvitation(ctx, r.invitation, r.answers.At...)
	}
	return creds, WithAdvice(err)
}

// SaveCredentials stores the credentials, and prints the machine's new name.
func SaveCredentials(m config.Machine, creds joining.Credentials) error {
	if err := joining.Folder(m.Identity).Keep(creds); err != nil {
		return err
	}
	fmt.Printf("This machine has joined as %q (%s).\n", creds.Name, creds.Machine)
	return nil
}

// newcomer returns the machine's side of the joining protocol, which prints what a person must see.
func newcomer(m config.Machine) (joining.Newcomer, error) {
	keys, err := joining.Folder(m.Identity).Keys()
	return joining.Newcomer{
		Key:       keys.Machine,
		Recipient: keys.Recipient,
		Addresses: cluster.Reachable(m.Listen),
		Level:     office.Level,
		Version:   version.Text(),
		Replaces:  func() { fmt.Println("Replaces: another machine, whose name and set-up this one takes.") },
		Digits: func(d string) {
			fmt.Printf("Digits: %s\nCompare them with those on the other machine, and confirm there.\n", d)
		},
	}, err
}

// AddressesOrDiscovered returns the typed addresses or, if there are none, the addresses of the
// offices found on the network.
func AddressesOrDiscovered(ctx context.Context, typed []string) []string {
	if len(typed) > 0 {
		return typed
	}
	var all []string
	for _, o := range joining.Look(ctx, ListenFor, nil) {
		all = append(all, o.Addresses...)
	}
	return all
}

// adviceByCode holds the advice printed in a terminal for each refusal. The programs with a window
// use the catalogue instead.
var adviceByCode = map[joining.Code]string{
	joining.TornText:      "The invitation is incomplete or mistyped. Copy the whole text again.",
	joining.NewerText:     "The invitation comes from a newer program. Update Okienko on this machine.",
	joining.MistypedCode:  "There is a typing mistake in the code. Type the nine characters again; this attempt does not count.",
	joining.WrongCode:     "The code is mistyped or no longer valid. Type the code that the other machine shows now.",
	joining.CodeLocked:    "The code was mistyped too often and is locked. Ask for a new one at the other machine.",
	joining.CodeExpired:   "The invitation has expired. Ask for a new one at the other machine.",
	joining.CodeUsed:      "Another machine has joined with this invitation. Ask for a new one at the other machine.",
	joining.NobodyThere:   "No member of an office answers there. Is the other machine on, and are both on one network? Pass its address with -at.",
	joining.OtherOffice:   "The office at that address did not issue this invitation. Ask for a new invitation, and tell your network administrator.",
	joining.SaidNo:        "The request was rejected on the other machine. If the digits were different, tell your network administrator.",
	joining.MachineGone:   "This machine was removed from the office. Join with a new invitation and -set-aside.",
	joining.UnknownHere:   "The office does not know this machine. Ask for an invitation.",
	joining.ClockIsWrong:  "The clock of this machine is wrong by days. Set it and try again.",
	joining.OfficeBusy:    "The office cannot admit a machine now: too few of its members are on, or the member that answered is not allowed to. Try again in a moment.",
	joining.NotAllowed:    "The other machine is not allowed to invite.",
	joining.Disconnected:  "The connection was lost. Try again.",
	joining.Misunderstood: "The other machine uses a different protocol. Check that both machines run the same version of Okienko.",
	joining.WrongKey:      "This is not the recovery key of that office. Nothing was changed.",
	joining.NoRecoveryKey: "That office has no recovery key. Create a certificate with its office.key instead.",
	joining.OfficeTooOld:  "The recovery key cannot admit a machine until the upgrade is finished. Upgrade those machines, switch all on and try again. If one of them, or the majority, is permanently lost, restore a backup with -anyway.",
	joining.NoMajority:    "Switch them on: nothing is lost then. If they are permanently lost, run this again with -rescue. Nothing was changed.",
	joining.NotRescued:    "The remaining machine has not taken over. Restart it and try again.",
}

// WithAdvice adds advice to a refusal to join. It returns any other error, or nil, unchanged.
func WithAdvice(err error) error {
	if r, ok := errors.AsType[*joining.Refusal](err); ok {
		return fmt.Errorf("%w\n%s", err, adviceByCode[r.Code])
	}
	return err
}
