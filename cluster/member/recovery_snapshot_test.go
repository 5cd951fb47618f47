package member_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// outrunM3 writes entries until m1 and m2 have dropped those that m3 lacks, and then starts m3.
func outrunM3(t *testing.T, o *clustertest.Office, w *clustertest.Window, m3Ends uint64) {
	t.Helper()
	until(t, "the log is compacted", func() bool {
		w.Must(queue.PassTime{})
		return min(o.Running("m1").FirstIndex(), o.Running("m2").FirstIndex()) > m3Ends+1
	})
	o.Start("m3")
	untilWorks(t, o, "m3")
}

// savedIn returns the file in which the member with a data folder keeps what it has set aside, or "".
func savedIn(dir string) string {
	text, _ := os.ReadFile(filepath.Join(dir, "replaced.json")) // usually there is none
	return string(text)
}

// m1 is put back from an image, m2 has been off since then, and only m3 has the appointment.
func TestASnapshotDoesNotOverwriteTheLastCopyOfAnAppointment(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := threeWithAppointments(t)
		o.Drop("m2")
		o.Drop("m1")
		putBack := wholeDisk(t, o, "m1")
		o.Start("m1")
		visit := bookVisit(t, w, 10)
		w.Close()
		w = o.Window("m3")
		w.Until(hasVisit(visit))
		w.Close()

		m3Ends := o.Running("m3").LastIndex()
		o.Drop("m3")
		o.Drop("m1")
		putBack()
		for range 3 { // the new side must reach a later term, as it would within days
			for _, id := range o.Up() {
				o.Drop(id)
			}
			o.Start("m1")
			o.Start("m2")
			o.Leader("m1", "m2")
		}

		w = o.Window("m1", "m2")
		outrunM3(t, o, w, m3Ends)
		w.Until(hasVisit(visit))
		awaitHealth(t, w, "the manager is told", func(h cluster.Health) bool {
			return slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool { return m.Machine == "m3" && m.Replaced.Rescued })
		})
		until(t, "the copy is dropped", func() bool { return !strings.Contains(savedIn(o.Dir("m3")), string(visit.ID)) })
	})
}

func TestAMemberThatWasOnlyOffSetsNothingAside(t *testing.T) {
	t.Parallel()
	for name, isOffForLong := range map[string]bool{"for a moment": false, "until an appointment was erased": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				o, w := threeWithAppointments(t)
				moved := bookVisit(t, w, 10)
				cancelled := bookVisit(t, w, 11)
				w.Close()
				w = o.Window("m3")
				w.Until(hasVisit(cancelled))
				w.Close()
				m3Ends := o.Running("m3").LastIndex()
				o.Drop("m3")

				// One visit is moved from a Tuesday to the Monday of the week before. It is thus erased
				// a day before the time at which m3 has it.
				w = o.Window("m1", "m2")
				earlier := moved.At.Add(-8 * 24 * time.Hour)
				w.Must(booking.Move{Booking: moved.ID, At: earlier, ByStaff: true})
				w.Must(booking.Cancel{Booking: cancelled.ID, ByStaff: true})

				if isOffForLong {
					w.Close()
					o.Drop("m1")
					o.Drop("m2")
					time.Sleep(time.Until(earlier.Add(booking.KeepFor + time.Hour).Time()))
					o.Start("m1")
					o.Start("m2")
					w = o.Window("m1", "m2")
					w.Until("the visit is erased", func(s *office.State) bool { return len(s.Bookings.Bookings) == 1 })
				}

				outrunM3(t, o, w, m3Ends)
				if saved := savedIn(o.Dir("m3")); saved != "" {
					t.Errorf("m3 has set aside %s", saved)
				}
			})
		})
	}
}
