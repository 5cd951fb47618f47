package computers

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

func TestDataThatARestoreReplacedIsToldForAWeek(t *testing.T) {
	w := open(t, keeper("a", "Fresh"), keeper("b", "Kiosk"), keeper("c", "Hall"))
	lost := func(until time.Duration, folder string) ReplacedData {
		return ReplacedData{Backup: noon.Add(-3 * time.Hour), Until: noon.Add(until), At: noon, Folder: folder}
	}
	w.tell(Health{Known: true, TolerableFailures: 1, Machines: []MachineStatus{
		{ID: "a", Reachable: true}, {ID: "b", Reachable: true, Replaced: lost(-time.Hour, "newest")},
		{ID: "c", Reachable: true, Replaced: lost(-2*time.Hour, "older")},
	}})
	told := func() string { return w.told(string(machines.DataReplaced)) }
	for _, want := range []string{"Kiosk", "Hall", "newest", w.m.clock(noon.Add(-time.Hour))} {
		if !strings.Contains(told(), want) || strings.Contains(told(), "Fresh") {
			t.Errorf("about %s it says %q", want, told())
		}
	}
	w.m.now = noon.Add(restoreNoticePeriod)
	if told() != "" {
		t.Errorf("after a week: got %q, want nothing", told())
	}
}

func TestDataThatASnapshotReplacedNamesNoFolder(t *testing.T) {
	w := open(t, keeper("a", "Office"), keeper("b", "Kiosk"))
	w.tell(Health{Known: true, Machines: []MachineStatus{
		{ID: "b", Reachable: true, Replaced: ReplacedData{Until: noon.Add(-time.Hour), At: noon, Bookings: 1, Rescued: true}},
	}})
	if told := w.told(string(machines.DataReplaced)); !strings.Contains(told, "Kiosk") || strings.Contains(told, "folder") {
		t.Errorf("got %q, want the computer's name and no folder", told)
	}
}

func TestAppointmentsAreBroughtBackFromTheNewestData(t *testing.T) {
	w := open(t, keeper("a", "Fresh"), keeper("b", "Kiosk"), keeper("c", "Hall"))
	has := func(n int) Health {
		return Health{Known: true, Machines: []MachineStatus{
			{ID: "b", Reachable: true, Replaced: ReplacedData{Until: noon.Add(-2 * time.Hour), At: noon, Bookings: n / 2}},
			{ID: "c", Reachable: true, Replaced: ReplacedData{Until: noon.Add(-time.Hour), At: noon, Bookings: n}},
		}}
	}
	concern := func() section.Warning { return w.concern(string(machines.DataReplaced)) }
	offered := func() bool { return concern().Remedies[0].Open.Item == returnBookingsID }
	w.tell(has(4))
	w.m.office.level = feature.ReturningBookings - 1
	if offered() || !strings.Contains(concern().Detail.Literal, "upgrade") {
		t.Errorf("in mid-upgrade: got the notes %+v, want advice to upgrade and no button", concern())
	}
	w.m.office.level = feature.ReturningBookings
	if !offered() || concern().Notice.Kind != "" {
		t.Fatalf("got the notes %+v, want the button that brings appointments back, and none that hides it", concern())
	}
	w.tell(concern().Remedies[0].Open)
	if w.last() != (RecoverBookings{From: "c"}) {
		t.Errorf("got %+v, want ReturnBookings from c", w.last())
	}
	w.tell(BookingsRecovered{})
	w.tell(has(0))
	if offered() || w.page().Line.Text.Key != "restore.line_returned" {
		t.Errorf("afterwards: got %+v, want restore.line_returned and no button", w.page())
	}
}

func TestAppointmentsFromAKioskComeWithoutContacts(t *testing.T) {
	kiosk := keeper("b", "Kiosk")
	kiosk.Role = machines.Kiosk
	w := open(t, keeper("a", "Fresh"), kiosk, keeper("c", "Desk"))
	lost := ReplacedData{Until: noon.Add(-time.Hour), At: noon}
	for want, desk := range map[string]MachineStatus{
		"restore.line_no_contacts": {ID: "c"},
		"restore.line_returned":    {ID: "c", Reachable: true, Replaced: lost},
	} {
		w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "b", Reachable: true, Replaced: lost}, desk}}, BookingsRecovered{})
		if got := w.page().Line.Text.Key; got != want {
			t.Errorf("it says %s, want %s", got, want)
		}
	}
}

func TestTheCalendarIsBroughtBackAfterTheAppointments(t *testing.T) {
	w := open(t, keeper("a", "Fresh"), keeper("b", "Kiosk"), keeper("c", "Hall"))
	w.m.office.level = office.Level
	offered := func(bookings, entries int) section.Open {
		w.tell(Health{Known: true, Machines: []MachineStatus{
			{ID: "b", Reachable: true, Replaced: ReplacedData{Until: noon.Add(-2 * time.Hour), At: noon, Entries: 1}},
			{ID: "c", Reachable: true, Replaced: ReplacedData{Until: noon.Add(-time.Hour), At: noon, Bookings: bookings, Entries: entries}},
		}})
		return w.concern(string(machines.DataReplaced)).Remedies[0].Open
	}
	if got := offered(1, 2).Item; got != returnBookingsID {
		t.Errorf("got %s, want the appointments first", got)
	}
	w.tell(BookingsRecovered{})
	if w.last() != (ReadLostCalendar{From: "c"}) {
		t.Errorf("got %+v, want the calendar to follow by itself", w.last())
	}
	w.tell(offered(0, 2))
	if w.last() != (ReadLostCalendar{From: "c"}) {
		t.Errorf("got %+v, want ReadCalendar from c", w.last())
	}
	if w.concern(string(machines.DataReplaced)).Notice.Kind == "" {
		t.Error("the manager cannot decline the entries")
	}
	if offered(0, 0).Item == returnCalendarID {
		t.Error("an entry is offered that the newest data no longer had")
	}
}

func TestLostDataIsAskedOfAComputerThatIsOn(t *testing.T) {
	w := open(t, keeper("a", "Fresh"), keeper("b", "Cellar"), keeper("c", "Hall"))
	press := func(hallUntil queue.Moment) {
		w.tell(Health{Known: true, Machines: []MachineStatus{
			{ID: "b", Replaced: ReplacedData{Until: noon, At: noon, Entries: 1}},
			{ID: "c", Reachable: true, Replaced: ReplacedData{Until: hallUntil, At: noon, Entries: 1}},
		}}, section.Open{NavItem: section.Computers, Item: returnCalendarID})
	}
	press(noon.Add(-time.Hour))
	if w.page().Line.Text.With["Name"] != "Cellar" {
		t.Errorf("got %+v, want the name of the computer to switch on", w.page().Line)
	}
	press(noon)
	if w.last() != (ReadLostCalendar{From: "c"}) {
		t.Errorf("got %+v, want the equally new data of c", w.last())
	}
}
