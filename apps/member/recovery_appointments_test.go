package main

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/suite"
)

// bookLastDay makes an appointment on the last day that has room, and returns it with its code.
func bookLastDay(w *clustertest.Window) booking.Changed {
	search := booking.Search{Service: "residence", ByStaff: booking.ByStaff}
	var days []booking.Day
	w.Until("a time is free", func(s *office.State) bool {
		days = s.Bookings.FreeDays(&s.Queue, search, s.Queue.Now)
		return len(s.Bookings.Zone.Offsets) > 0 && len(days) > 0
	})

	c := booking.BookByStaff{Booking: booking.Token("resident").ID(), Service: search.Service, At: days[len(days)-1].Free[0], Lang: "pl"}
	return w.Must(c)[0].(booking.Changed)
}

// awaitAppointment waits until the office, as this computer sees it, has an appointment.
func (c *computer) awaitAppointment(want booking.Changed) {
	c.t.Helper()
	w := c.window()
	defer w.Close()
	w.Until("the appointment is there, with its code", func(s *office.State) bool {
		b, _ := s.Bookings.ByCode(want.Code)
		return b.ID == want.Booking && b.At == want.At && b.Phase == booking.Booked
	})
}

// The manager's computer is killed with an appointment that nobody else has. The office goes on
// without it. When that computer is switched on again, nobody has to press anything.
func TestAnAppointmentReturnsByItself(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	for _, way := range []string{"restore", "recover"} {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			old, next := newComputer(t, "back office"), newComputer(t, "front")
			officeFile, err := os.ReadFile("../../examples/lesznowola/office.yaml")
			old.noError(err)
			old.noError(os.WriteFile(filepath.Join(old.dir, "office.yaml"), officeFile, 0o600))
			key := filepath.Join(t.TempDir(), "recovery.txt")
			old.must("new", "-anyway", "-name", old.name, "-recovery-file", key)
			voter := old.start("run")
			old.says(voter, "running")
			w := old.window()
			w.Until("the plan is there", func(s *office.State) bool { return s.Bookings.Zone.Name != "" })

			flags := []string{"-key", key, "-yes"}
			if way == "restore" {
				stick := t.TempDir()
				old.must("backup", "-to", stick)
				backups, err := filepath.Glob(filepath.Join(stick, "*.backup"))
				old.noError(err)
				flags = []string{"-key", key, "-from", backups[0], "-name", next.name}
			} else {
				standby := old.letIn(next, "desk")
				next.works()
				next.end(standby)
			}

			appointment := bookLastDay(w)
			w.Close()
			_ = voter.Process.Kill() // it is running
			<-voter.ended

			next.must(way, flags...)
			next.says(next.start("run"), "running")
			next.works()
			w = next.window()
			w.Until("the office goes on without the appointment", func(s *office.State) bool {
				return s.Machines.Incarnation > 0 && len(s.Bookings.Bookings) == 0
			})
			w.Close()

			// The old computer exits when it learns of the new incarnation, and is started again.
			late := old.start("run")
			old.says(late, "has begun incarnation")
			<-late.ended
			old.says(old.start("run"), "running")
			next.awaitAppointment(appointment)
		})
	}
}
