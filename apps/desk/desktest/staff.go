package desktest

import (
	"strings"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// machine and window identify this window to the office.
const (
	machine = "desk-1"
	window  = "window"
)

// PINs holds the PINs of the test staff.
var PINs = map[plan.PersonID]string{"anna": "246801", "jan": "918273", "ewa": "504030", "zofia": "735281"}

// NewWithStaff returns a window in an office with staff but no PINs: two clerks in one department, a
// supervisor, a manager, and Maria, a new clerk.
func NewWithStaff() *Desk {
	d := New()
	p := d.Office.Queue.Plan
	p.Revision++
	in := []plan.DepartmentID{"people"}
	p.People = []plan.Person{
		{ID: "anna", Name: "Anna Kowalska", Grants: []plan.Grant{{Role: plan.Clerk, Departments: in}}},
		{ID: "jan", Name: "Jan Nowak", Grants: []plan.Grant{{Role: plan.Clerk, Departments: in}}},
		{ID: "ewa", Name: "Ewa Lis", Grants: []plan.Grant{{Role: plan.Supervisor}}},
		{ID: "zofia", Name: "Zofia Maj", Grants: []plan.Grant{{Role: plan.Manager}}},
		{ID: "maria", Name: "Maria Łoś", Grants: []plan.Grant{{Role: plan.Clerk}}},
	}
	d.Do(queue.AdoptPlan{Plan: p})
	d.Send(flow.ClientIdentified{Client: window})
	return d
}

// NewWithPINs is like [NewWithStaff], with PINs. Jan's PIN was assigned to him, Maria has none, and
// the others chose theirs.
func NewWithPINs() *Desk {
	d := NewWithStaff()
	d.Do(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
	for _, id := range []plan.PersonID{"zofia", "ewa", "anna", "jan"} {
		d.Do(officetest.SetPIN(id, d.Office.People.Pepper.ID, PINs[id]))
		for i := range d.Office.People.PINs {
			d.Office.People.PINs[i].Given = d.Office.People.PINs[i].Person == "jan"
		}
	}
	d.Wait(0)
	d.Do(queue.PassTime{})
	return d
}

// Protect has Zofia set the first PIN, which leaves the queue open. If the plan lists no staff, she
// becomes its only person. The given people get their PINs too.
func (d *Desk) Protect(others ...plan.PersonID) *Desk {
	d.Office.Machines.Level = office.Level
	d.Send(flow.ClientIdentified{Client: window})
	d.must(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})

	newName := ""
	if len(d.Office.Queue.Plan.People) == 0 {
		newName = "Zofia Maj"
	}
	pepper := d.Office.People.Pepper.ID
	d.must(officetest.SetFirstPIN("zofia", newName, pepper, PINs["zofia"]))
	for _, id := range others {
		d.must(officetest.SetPIN(id, pepper, PINs[id]))
	}
	for i := range d.Office.People.PINs {
		d.Office.People.PINs[i].Given = d.Office.People.PINs[i].Person == "jan"
	}

	d.Do(queue.PassTime{})
	return d
}

// commandFor returns the command that the machine would send for an intent, or false if it would
// send none.
func (d *Desk) commandFor(i flow.Intent) (feed.Send, bool) {
	switch i := i.(type) {
	case feed.Send:
		return i, true
	case signin.Prove:
		c := officetest.SignIn(i.PIN, i.PIN.Person, machine, window, i.Digits)
		return feed.Send{Tag: i.Tag, Command: c}, !i.Offline && !d.NoKey
	case signin.SetPIN:
		c := officetest.SetPIN(i.Person, i.Pepper.ID, i.Digits)
		return feed.Send{Tag: i.Tag, Command: c}, !d.NoKey
	}
	return feed.Send{}, false
}

// Type types text outside any field and presses Enter.
func (d *Desk) Type(text string) {
	for _, r := range text {
		d.Send(flow.KeyTyped{Rune: r})
	}
	d.Press(action.SignIn)
}

// SignInWithPIN signs a person in at a desk with the PIN.
func (d *Desk) SignInWithPIN(id plan.PersonID, desk plan.DeskID) {
	d.Send(flow.DeskChosen{Desk: desk})
	d.Send(signin.Chose{Person: id})
	d.Type(PINs[id])
}
