package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

// replacedKey is the cause of the warning that replaceKey brings about.
const replacedKey = "key_replaced/a"

// replaceKey replaces the recovery key as the subcommand does without a PIN.
func (o *smallOffice) replaceKey() {
	o.t.Helper()
	o.s.Machines.Office = strings.Repeat("a", 32)
	o.s.Machines.Machines[0].Recipient = "age1a"
	c := machines.ReplaceRecoveryKey{Machine: "a", Recovery: "age1new"}
	if a := o.apply(office.Envelope{Origin: "a", Client: "terminal", Command: c}); a.Refusal != nil {
		o.t.Fatal(a.Refusal)
	}
	o.report()
}

func TestAKeyThatWasReplacedWithoutAPINLeadsTheStatusLine(t *testing.T) {
	o := byTheHandbook(t)
	o.useKey()
	o.replaceKey()

	const want = "somebody replaced the recovery key without a PIN, on Manager"
	if got := o.m.Page().Frame.Status; !strings.Contains(o.status(), want) || got.Severity != page.Warning {
		t.Errorf("got the status %q of severity %v, want the warning %q", o.status(), got.Severity, want)
	}
	o.press(string(section.Attention))
	o.shows("can become a manager")
	o.shows("With a manager’s rights now: Anna, Zofia")
}

func TestTheWarningOfAReplacedKeyWaitsForAManagerOnLeave(t *testing.T) {
	o := byTheHandbook(t)
	o.replaceKey()
	for days, want := range map[time.Duration]bool{60: true, 90: false} {
		o.s.Machines.KeyReplacement.At = o.now.Add(-days * 24 * time.Hour)
		o.report()
		if got := o.isListed(replacedKey); got != want {
			t.Errorf("after %d days the warning is listed: %t, want %t", days, got, want)
		}
	}
}

func TestAnIntruderCannotAcknowledgeAReplacedKeyForAManager(t *testing.T) {
	o := byTheHandbook(t)
	o.replaceKey()
	o.press(string(section.Attention))
	o.does(replacedKey + ":acknowledge")
	if o.isListed(replacedKey) {
		t.Fatal("the warning stays after Zofia's acknowledgement")
	}

	annas := *o.manager
	annas.m.auth.who = "anna"
	if !annas.isListed(replacedKey) {
		t.Error("got no warning for another person, want one")
	}

	// If an intruder has acknowledged it with a PIN of his own, Zofia gets back in with a newer PIN.
	for i := range o.s.People.PINs {
		o.s.People.PINs[i].Since = o.now.Add(time.Minute)
	}
	o.report()
	if !o.isListed(replacedKey) {
		t.Error("got no warning after Zofia's PIN has changed, want one")
	}
}
