package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/vault"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/suite"
)

// callers is the number of appointments with a contact in a contactsOffice.
const callers = 3

// contactsOffice is an office whose backup has appointments with telephone numbers.
type contactsOffice struct {
	manager  *computer
	member   *program // the manager's
	key      string   // the file with the recovery key
	backup   string
	expected map[booking.ID]booking.Contact
}

func newContactsOffice(t *testing.T) *contactsOffice {
	c := newComputer(t, "back office")
	o := &contactsOffice{manager: c, key: found(t, c), member: c.start("run")}
	c.says(o.member, "running")

	w := c.window()
	defer w.Close()
	search := booking.Search{Service: "residence", ByStaff: booking.ByStaff}
	var ids []booking.ID
	for i := range callers {
		var days []booking.Day
		w.Until("a time is free", func(s *office.State) bool {
			days = s.Bookings.FreeDays(&s.Queue, search, s.Queue.Now)
			return len(s.Bookings.Zone.Offsets) > 0 && len(days) > callers
		})

		token := booking.Token(strings.Repeat(string(rune('A'+i)), 26))
		sealed, err := w.SealContact(t.Context(), booking.Contact{Phone: fmt.Sprint("601 234 56", i), Token: token})
		c.noError(err)
		at := days[len(days)-1-i].Free[0]
		w.Must(booking.BookByStaff{Booking: token.ID(), Service: search.Service, At: at, Lang: "pl", Contact: sealed})
		ids = append(ids, token.ID())
	}

	var err error
	o.expected, err = w.OpenContacts(t.Context(), ids)
	if err != nil || len(o.expected) != callers {
		t.Fatalf("got the contacts %v and %v, want %d", o.expected, err, callers)
	}

	stick := t.TempDir()
	c.must("backup", "-to", stick)
	backups, err := filepath.Glob(filepath.Join(stick, "*.backup"))
	c.noError(err)
	o.backup = backups[0]
	return o
}

// wantNumbers reads the residents' telephone numbers at a computer.
func (o *contactsOffice) wantNumbers(c *computer) {
	c.t.Helper()
	c.works()
	w := c.window()
	defer w.Close()
	w.Until("the appointments are there", func(s *office.State) bool { return len(s.Bookings.Bookings) == callers })

	for id, want := range o.expected {
		c.until("reads the number "+want.Phone, func() bool {
			got, _ := w.OpenContacts(c.t.Context(), []booking.ID{id})
			return got[id].Phone != "" && got[id].Phone == want.Phone
		})
	}
	if left := c.keysIn("data-*"); len(left) > 0 {
		c.t.Errorf("%s has left keys behind: %v", c.name, left)
	}
}

// keysIn lists the keys to contacts in the data folders that match a pattern.
func (c *computer) keysIn(pattern string) []string {
	keys, err := filepath.Glob(filepath.Join(c.dir, pattern, vault.Folder, "[0-9a-f]*"))
	c.noError(err)
	return keys
}

// losesLog ends a member, damages its log beyond repair, and runs it until it has noticed.
func (c *computer) losesLog(member *program) {
	c.t.Helper()
	c.end(member)
	journals, err := filepath.Glob(filepath.Join(c.dir, "data", "journal-*"))
	c.noError(err)
	for _, file := range append(journals, filepath.Join(c.dir, "data", "log.db")) {
		c.noError(os.WriteFile(file, bytes.Repeat([]byte("damaged"), 10000), 0o600))
	}

	member = c.start("run")
	c.says(member, "the store cannot be used and was set aside")
	c.end(member)
}

// restoreAsAdvised restores the backup on the manager's computer. The first attempt is refused, and
// says how to rename the data folder.
func (o *contactsOffice) restoreAsAdvised() {
	c := o.manager
	flags := []string{"-from", o.backup, "-key", o.key}
	refused := c.start("restore", flags...)
	c.noError(os.Rename(filepath.Join(c.dir, "data"), c.says(refused, `Rename this one to (.+): `)))
	c.must("restore", flags...)
}

func TestALoneComputerKeepsItsContactsThroughARestore(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	o := newContactsOffice(t)
	o.manager.losesLog(o.member)
	o.restoreAsAdvised()
	o.manager.start("run")
	o.wantNumbers(o.manager)
}

// All three logs are damaged, and the backup is restored on a fresh computer. The desk then has the
// only keys that the office can get.
func TestAComputerThatIsAddedAgainKeepsItsContacts(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	o := newContactsOffice(t)
	desk, front, fresh := newComputer(t, "desk"), newComputer(t, "front"), newComputer(t, "new back office")
	members := map[*computer]*program{
		o.manager: o.member,
		desk:      o.manager.letIn(desk, "desk"),
		front:     o.manager.letIn(front, "desk"),
	}
	for c := range members {
		c.until("has the keys", func() bool { return len(c.keysIn("data")) == callers })
	}
	for c, member := range members {
		c.losesLog(member)
	}

	fresh.must("restore", "-from", o.backup, "-key", o.key, "-name", fresh.name)
	fresh.start("run")
	fresh.works()

	// Joining fails once, after the data folder has been set aside.
	inviting := fresh.start("invite", "-name", "kiosk", "-role", "kiosk")
	invitation := fresh.says(inviting, "(OKIENKO:[0-9A-Z-]+)")
	front.must("join", "-set-aside", "-invitation", invitation)
	desk.refuses("Another machine has joined", "join", "-set-aside", "-invitation", invitation)
	if left := front.keysIn("data*"); len(left) > 0 {
		t.Errorf("the computer that has become a kiosk has the keys %v, want none", left)
	}

	fresh.letIn(desk, "desk")
	o.wantNumbers(fresh)
	o.wantNumbers(desk)
}
