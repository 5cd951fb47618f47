package e2e

import (
	"path/filepath"
	"testing"

	"okienko/office/queue"
	"okienko/test/lab"
)

// TestComputersThatAreOffAreSwitchedOn follows the handbook's "Wait it out". Two of three members are shut
// down, and the third works on alone until its power fails. The desk then names it as the one to switch on.
// TestABadDay has the tickets and calls without contact.
func TestComputersThatAreOffAreSwitchedOn(t *testing.T) {
	t.Parallel()
	o := prepare(t)
	o.Hurry()
	switchOn := func(list ...*lab.Machine) {
		for _, m := range list {
			var err error
			o.members[m.ID], err = o.Member(m)
			o.check(err)
		}
	}
	settle := func() { o.check(lab.UntilSettled(o.ctx, filepath.Join(o.Programs, "okienko-member"), o.Clerk.File, 3)) }
	switchOn(o.Machines()...)
	o.kiosk = o.window("kiosk", "kiosk-pc", kioskWidth, kioskHeight,
		"kiosk:\n  id: entrance\n  printer: "+o.paper.Config()+"\n  diagonal_inch: 21.5\n  mount_bottom_mm: 800\n  viewing_distance_mm: 600\n")
	o.desk = o.window("desk", "desk-pc", deskWidth, deskHeight, "desk:\n  number: 3\n")
	o.begin()
	o.signIn("Anna Nowak")
	settle()

	o.members[o.Clerk.ID].Stop()
	o.members[o.FrontDoor.ID].Stop()
	// take waits for the ticket in the log, so the last member works on. The number may come from the
	// reserve, if the kiosk was still changing members.
	ticket := o.take("identity-card")
	o.paperOf(ticket, 1)

	o.members[o.Hall.ID].Kill()
	switchOn(o.Clerk, o.FrontDoor)
	o.shows(o.desk, "desk", "na pewno ma najnowsze")
	o.shows(o.desk, "desk", o.Hall.ID)
	switchOn(o.Hall)
	settle()
	o.steps(o.desk, "desk", ticket.ID, step{"wzywa nast", "F2", queue.Called}, come, leave)
}
