package member_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/cluster/vault"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// visitDay returns a working day that is over a week ahead.
func visitDay() calendar.Date {
	day := time.Now().AddDate(0, 0, 10)
	for day.Weekday() != time.Tuesday {
		day = day.AddDate(0, 0, 1)
	}
	return calendar.DateOf(day, time.UTC)
}

// bookVisit books an appointment with a contact, at an hour of the visitDay.
func bookVisit(t *testing.T, w *clustertest.Window, hour int) (made booking.Booking) {
	t.Helper()
	token := newToken()
	sealed, err := w.SealContact(t.Context(), booking.Contact{Mail: residentMail, Phone: residentPhone, Token: token})
	if err != nil {
		t.Fatal(err)
	}

	at, _ := w.State().Bookings.Zone.Moment(visitDay(), calendar.TimeOfDay(hour*60))
	w.Must(booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: at, Lang: "en", Contact: sealed})
	w.Until("the appointment is made", func(s *office.State) (found bool) {
		made, found = s.Bookings.Booking(token.ID())
		return found
	})
	return made
}

// hasVisit returns the condition that an appointment is as its holder knows it.
func hasVisit(want booking.Booking) (string, func(*office.State) bool) {
	return "the appointment is there", func(s *office.State) bool {
		b, _ := s.Bookings.ByCode(want.Code)
		return b.ID == want.ID && b.At == want.At && b.Phase == booking.Booked && !b.Withdrawn
	}
}

// wantNoVisit checks that an appointment is missing, after the members have had time for their duties.
func wantNoVisit(t *testing.T, w *clustertest.Window, b booking.Booking) {
	t.Helper()
	time.Sleep(3 * time.Second)
	if _, found := w.State().Bookings.Booking(b.ID); found {
		t.Fatal("the appointment has returned without a person")
	}
}

// loss is an office of a manager's computer and one more member, which survives a disaster.
type loss struct {
	*formerOffice
	survivor *clustertest.Formed
	id       string // of the survivor
	backup   []byte
	visit    booking.Booking // made after the backup
}

func newLoss(o *formerOffice, role machines.Role) *loss {
	survivor := o.add("survivor", role)
	return &loss{formerOffice: o, survivor: survivor, id: survivor.Credentials().Machine}
}

// bookAndFail books an appointment, and switches both computers off once the survivor has it.
func (l *loss) bookAndFail() {
	l.visit = bookVisit(l.t, l.w, 10)
	w := l.survivor.Window()
	w.Until(hasVisit(l.visit))
	if l.survivor.Credentials().Role != string(machines.Kiosk) {
		until(l.t, "the survivor has the key", func() bool { return keysOn(l.survivor) > 0 })
	}

	w.Close()
	l.w.Close()
	l.survivor.Stop()
	l.manager.Stop()
}

// restoreAndRejoin restores the backup on a fresh computer, and lets the survivor follow it.
func (l *loss) restoreAndRejoin() (fresh *clustertest.Formed) {
	fresh = l.startRestored(l.backup, member.Restoring{})
	l.w = fresh.Window()
	l.w.Until("the office is restored", takesBookings)
	l.survivor.Start()
	follows(l.t, l.survivor)
	return fresh
}

// wantOnlyByHand checks that the appointment returns only when a person asks for it.
func (l *loss) wantOnlyByHand() {
	l.t.Helper()
	awaitHealth(l.t, l.w, "the survivor offers the appointment", lacksBookings(l.id, 1))
	wantNoVisit(l.t, l.w, l.visit)

	if err := l.w.ReturnBookings(l.t.Context(), []cluster.Member{{ID: l.id, Address: l.survivor.Address}}); err != nil {
		l.t.Fatal(err)
	}
	l.w.Until(hasVisit(l.visit))
}

func TestAppointmentsOnAKioskWaitForAPerson(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Kiosk)
		l.backup = backedUp(t, l.w)
		l.bookAndFail()
		l.restoreAndRejoin()
		l.wantOnlyByHand()
	})
}

func TestAppointmentsInDataOfAWeekAgoWaitForAPerson(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Desk)
		l.backup = backedUp(t, l.w)
		l.bookAndFail()
		time.Sleep(booking.KeepFor)
		fresh := l.restoreAndRejoin()
		awaitHealth(t, l.w, "the desk offers the appointment", lacksBookings(l.id, 1))

		l.survivor.Stop() // past the grace of a key that no booking has
		l.survivor.Tune = combine(briskly, func(c *member.Config) {
			c.Clock = func() time.Time { return time.Now().Add(2 * vault.Grace) }
		})
		l.survivor.Start()
		l.wantOnlyByHand()
		until(t, "the key is handed over", func() bool { return keysOn(fresh) == 1 })
		wantContacts(t, l.w, []booking.ID{l.visit.ID}, l.visit.ID)
	})
}

func TestAnAppointmentThatNobodyBringsBackIsErasedAfterAWeek(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Desk)
		l.backup = backedUp(t, l.w)
		l.bookAndFail()
		time.Sleep(booking.KeepFor)
		fresh := l.restoreAndRejoin()
		awaitHealth(t, l.w, "the desk offers the appointment", lacksBookings(l.id, 1))

		l.w.Close()
		for _, f := range []*clustertest.Formed{l.survivor, fresh} {
			f.Stop()
			f.Tune = combine(briskly, func(c *member.Config) {
				c.Clock = func() time.Time { return time.Now().Add(cluster.ReplacedFor + vault.Grace) }
			})
			f.Start()
		}
		until(t, "its key and its copy are erased", func() bool {
			return keysOn(l.survivor) == 0 && !strings.Contains(savedIn(l.survivor.Dir), string(l.visit.ID))
		})
	})
}

func TestAppointmentsInDataOfSixDaysAgoReturnByThemselves(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Desk)
		l.backup = backedUp(t, l.w)
		l.bookAndFail()
		time.Sleep(booking.KeepFor - time.Hour)
		l.restoreAndRejoin()
		l.w.Until(hasVisit(l.visit))
	})
}

// loseWithCalendar plays a loss whose backup has a closure on the visitDay. The closure was called off
// before the appointment was made.
func (l *loss) loseWithCalendar() {
	day := calendar.Between(visitDay(), visitDay())
	l.w.Must(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "off", What: plan.Closed, When: day, Who: plan.Subjects{Office: true}}})
	l.backup = backedUp(l.t, l.w)
	l.w.Must(queue.RemoveEntry{Entry: "off", Version: 1})
	l.bookAndFail()
}

// applyLostCalendar does what Management does when a person accepts the lost changes.
func (l *loss) applyLostCalendar() {
	var changes queue.CalendarChanges
	from := []cluster.Member{{ID: l.id, Address: l.survivor.Address}}
	if err := l.w.AskAt(l.t.Context(), from, cluster.AboutLostCalendar, nil, &changes); err != nil {
		l.t.Fatal(err)
	}
	next := changes.Applied(l.w.State().Queue.Plan)
	next.Revision++
	l.w.Must(queue.AdoptPlan{Plan: next})
}

func TestReturnedAppointmentsStandWhileTheCalendarWaitsForAPerson(t *testing.T) {
	t.Parallel()
	for name, isApplied := range map[string]bool{"the person applies it": true, "the person declines it": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				l := newLoss(foundFormer(t), machines.Desk)
				l.loseWithCalendar()
				fresh := l.restoreAndRejoin()
				l.w.Until(hasVisit(l.visit))

				// Nobody looks at Management until the next day.
				l.w.Close()
				l.survivor.Stop()
				fresh.Stop()
				time.Sleep(24 * time.Hour)
				fresh.Start()
				l.survivor.Start()
				l.w = fresh.Window()
				health := awaitHealth(t, l.w, "the survivor is back", lacksBookings(l.id, 0))
				l.w.Until("it is the next day", func(s *office.State) bool { return time.Since(s.Queue.Now.Time()) < time.Hour })
				l.w.Until(hasVisit(l.visit))
				if len(l.w.State().Queue.Plan.Calendar) != 1 {
					t.Fatal("the calendar has changed without a person")
				}

				if isApplied {
					l.applyLostCalendar()
				} else {
					i := slices.IndexFunc(health.Machines, func(m cluster.MachineHealth) bool { return m.Replaced.At != 0 })
					notice := machines.Notice{Kind: machines.DataReplaced, At: health.Machines[i].Replaced.Until + 1}
					l.w.Must(machines.AcknowledgeNotice{Notice: notice})
				}
				l.w.Until("the appointment is reviewed", func(s *office.State) bool {
					b, _ := s.Bookings.Booking(l.visit.ID)
					return s.Bookings.CalendarWait.Decided && b.ReviewFrom == 0 && b.Withdrawn != isApplied
				})
			})
		})
	}
}

func TestTheCalendarOnAKioskKeepsReturnedAppointmentsToo(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Kiosk)
		l.loseWithCalendar()
		l.restoreAndRejoin()
		l.wantOnlyByHand()
		l.w.Until("its review is put off for days", func(s *office.State) bool {
			b, _ := s.Bookings.Booking(l.visit.ID)
			return b.ReviewFrom.Since(s.Queue.Now) > 24*time.Hour
		})
	})
}

// foundBeforeAutomaticReturns is like foundFormer, but a computer with an older release holds the level back.
func foundBeforeAutomaticReturns(t *testing.T) *formerOffice {
	const level = feature.AutomaticReturns - 1
	older := machines.Machine{
		ID: "older", Name: "older", Role: machines.Desk, Key: strings.Repeat("0", 64), Level: level,
		Processes: []machines.Process{{Place: "desk-1", Life: strings.Repeat("0", 16), Count: 1}},
	}

	o := &formerOffice{t: t}
	o.manager, o.key = clustertest.FoundTuned(t, officetest.Plan(withOffer), combine(briskly, func(c *member.Config) {
		c.Found.Level = level
		c.Found.Machines = append(c.Found.Machines, older)
	}))
	o.w = o.manager.Window()
	o.w.Until("appointments can be booked", takesBookings)
	return o
}

func TestAtAnOlderLevelAppointmentsReturnUnlessTheCalendarWaits(t *testing.T) {
	t.Parallel()
	for name, calendarWaits := range map[string]bool{"the calendar is the same": false, "the calendar waits": true} {
		t.Run(name, func(t *testing.T) {
			if !calendarWaits {
				suite.Long(t)
			}
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				l := newLoss(foundBeforeAutomaticReturns(t), machines.Desk)
				if calendarWaits {
					l.loseWithCalendar()
				} else {
					l.backup = backedUp(t, l.w)
					l.bookAndFail()
				}
				l.restoreAndRejoin()

				if calendarWaits {
					awaitHealth(t, l.w, "the survivor offers the appointment", lacksBookings(l.id, 1))
					wantNoVisit(t, l.w, l.visit)
					l.applyLostCalendar()
				}
				l.w.Until(hasVisit(l.visit))
				if level := l.w.State().Machines.Level; level >= feature.AutomaticReturns {
					t.Errorf("the office is at level %d", level)
				}
			})
		})
	}
}

// threeWithAppointments returns three voters that take appointments and compact their logs early.
// m3 leads.
func threeWithAppointments(t *testing.T) (*clustertest.Office, *clustertest.Window) {
	o := clustertest.Prepare(t, 3, officetest.Plan(withOffer))
	for _, m := range o.Members {
		o.Tune(m.ID, combine(hasten, func(c *member.Config) {
			c.Voters.Silent = 30 * 24 * time.Hour
			c.Control = time.Second / 4
			c.Raft.SnapshotAfter = 16
			c.Raft.TrailingLogs = 4
			c.Raft.SnapshotEvery = time.Second / 4
		}))
		o.Start(m.ID)
	}

	w := o.Window()
	w.Until("appointments can be booked", func(s *office.State) bool { return takesBookings(s) && s.Machines.Level == office.Level })
	o.Lead("m3")
	awaitHealth(t, w, "three have settled", settledOn("m1", "m2", "m3"))
	return o, w
}

func TestAppointmentsReturnByThemselvesAfterARescue(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := threeWithAppointments(t)
		o.Drop("m1")
		visit := bookVisit(t, w, 10)
		o.Drop("m2")
		o.Drop("m3")

		recoverOn(t, o, "m1")
		o.Start("m1")
		w.Until("the office goes on", incarnation(1))
		wantNoVisit(t, w, visit)

		o.Start("m3")
		restartsAfterARescue(t, o, "m3")
		w.Until(hasVisit(visit))
	})
}
