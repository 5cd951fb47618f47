package member

import (
	"context"
	"encoding/json"
	"log/slog"
	"path/filepath"
	"slices"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/store"
	"okienko/internal/sys/statefile"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A restore or rescue begins a new incarnation: the office goes on from a backup or from one member's
// log. The old members then quarantine their stores and follow it. Such a store may have newer data
// than the office now has. So its member saves the future appointments and the calendar, and reports
// what is missing to the manager, who can bring it back for a week (cluster.ReplacedFor). Most
// appointments return without the manager; see recovery_return.go.

// replacedData is what a member remembers of data that a restore, a rescue or a snapshot has replaced.
type replacedData struct {
	cluster.Replaced
	Coming   []booking.Returned `json:"coming,omitempty"` // its future appointments
	Calendar queue.LostCalendar `json:"calendar,omitzero"`

	// Automatic has, for the appointments in Coming that may return by themselves, the time of the data
	// that they came from. The time is zero or missing for the others.
	Automatic map[booking.ID]queue.Moment `json:"automatic,omitempty"`

	Removed []machines.ID `json:"removed,omitempty"` // the machines that were removed in its register

	// Older means that the store ends before the data from which the office went on. If its log had forked, it may
	// still have something that the office lacks.
	Older  bool           `json:"older,omitempty"`
	Ticket queue.TicketID `json:"ticket,omitempty"` // its last ticket
	Date   string         `json:"date,omitempty"`   // of that ticket

	Undated bool `json:"undated,omitempty"` // At is by this computer's clock, which may be wrong after a repair

	snapshotIndex uint64 // of the snapshot that replaces the data; until it is installed, nothing seems lost
}

// replacedFile returns the file that stores a member's replacedData.
func replacedFile(dir string) *statefile.File[replacedData] {
	return statefile.Open[replacedData](dir, "replaced")
}

// hasExpired reports whether the time for bringing anything back is over.
func (r replacedData) hasExpired(now queue.Moment) bool {
	return !r.Undated && now.Since(r.At) >= cluster.ReplacedFor
}

// lacking returns the saved appointments that the bookings s lack, for as long as the manager may bring them back.
func (r replacedData) lacking(s *booking.State, now queue.Moment) []booking.Returned {
	if r.hasExpired(now) {
		return nil
	}
	return s.Lacking(r.Coming, now)
}

// recordReplaced saves the replacedData of a quarantined store, if a newer incarnation is the
// reason for the quarantine. A store that cannot be read has nothing to report.
func recordReplaced(dir string, aside Aside) error {
	// known is the newest incarnation that this machine has heard of.
	known, err := joining.Known(dir)
	if err != nil || store.CheckIncarnation(dir) == nil { // nil means that no newer incarnation supersedes the store
		return nil
	}

	// old is the quarantined store, and old.At the time of its last command. Keeps returns the time
	// up to which the new incarnation has the old data. A rescue records that time as known.Until,
	// and a restore as known.Backup.
	old, err := Inspect(Config{Dir: aside.Where, ID: aside.Member, Log: slog.New(slog.DiscardHandler)})
	keptUntil := queue.At(known.Keeps())
	if err != nil {
		return nil
	}

	// A store that ends on Monday has nothing that Tuesday's backup lacks. After a rescue even an
	// older store may have something, since its log may have forked.
	isOlder := old.At <= keptUntil
	isRescue := !known.Until.IsZero()
	if isOlder && !isRescue {
		return nil
	}

	return replacedFile(dir).Update(func(r *replacedData) {
		// This computer's clock may be wrong, so no time after the store's last command is taken to have passed.
		now := min(queue.At(aside.When), old.At)
		bookings := &old.State.Bookings

		// The office may be restored twice. What r has saved from the first time stays, if this store lacks it.
		r.addComing(r.lacking(bookings, now), bookings.Returnable(now), old.State, aside.Member)

		if r.hasExpired(now) {
			r.Calendar = queue.LostCalendar{}
		}
		r.Calendar = old.State.Queue.LostCalendar(r.Calendar, now)

		// A backup brings back the machines that were removed after it was made. removalDuties removes them again.
		for _, entry := range old.State.Machines.Machines {
			if !entry.Belongs() && !known.Backup.IsZero() && !slices.Contains(r.Removed, entry.ID) {
				r.Removed = append(r.Removed, entry.ID)
			}
		}

		r.Older = isOlder
		r.Ticket = old.State.Queue.LastTicket()
		r.Date = old.State.Queue.Day.Date
		r.Replaced = cluster.Replaced{
			Backup:  min(keptUntil, old.At),
			Until:   old.At,
			At:      queue.At(aside.When),
			Folder:  filepath.Base(aside.Where),
			Rescued: isRescue,
		}
		r.Undated = true // until setDateOnce
	})
}

// replacedReporter compares a member's replacedData with the office's state, and reports and hands
// out what the office lacks. It goes by queue.State.Certain, the time that is known to have passed, so
// that a clock that jumps ahead does not end the week early.
type replacedReporter struct{ m *Member }

// lostBookings returns the appointments that the manager can bring back from this member.
func (k replacedReporter) lostBookings() (list []booking.Returned) {
	now := queue.At(k.m.officeTime())
	k.m.fsm.withState(func(s *office.State) {
		list = k.m.replaced.Load().lacking(&s.Bookings, s.Queue.Certain(now))
	})
	return list
}

// lostChanges is like lostBookings, for the calendar.
func (k replacedReporter) lostChanges() (changes queue.CalendarChanges) {
	r := k.m.replaced.Load()
	now := queue.At(k.m.officeTime())
	k.m.fsm.withState(func(s *office.State) {
		certain := s.Queue.Certain(now)
		if !r.hasExpired(certain) && s.Queue.AtLevel(feature.CalendarEntries) {
			changes = s.Queue.LostChanges(r.Calendar, certain)
		}
	})
	return changes
}

// eraseLostCalendar erases the saved calendar once its week is over, since it reveals people's
// absences.
func (k replacedReporter) eraseLostCalendar() {
	r := k.m.replaced.Load()
	var hasExpired bool
	k.m.fsm.withState(func(s *office.State) { hasExpired = r.hasExpired(s.Queue.Certain(s.Queue.Now)) })
	if hasExpired {
		k.update(r, func(r *replacedData) { r.Calendar = queue.LostCalendar{} })
	}
}

// setDateOnce sets the record's At by the office's time, once this member has caught up. The week in which
// appointments can be brought back starts then.
func (k replacedReporter) setDateOnce() {
	r := k.m.replaced.Load()
	if !r.Undated || !k.m.isCurrent() {
		return
	}

	_, now := k.m.fsm.applied()
	k.update(r, func(r *replacedData) {
		r.At = now
		r.Undated = false
	})
}

// update saves a changed copy of the record seen, unless another goroutine has replaced that record.
// Nothing changes then or after a failure, so the caller's next round tries again.
func (k replacedReporter) update(seen *replacedData, change func(*replacedData)) {
	k.m.replacedMu.Lock()
	defer k.m.replacedMu.Unlock()

	if k.m.replaced.Load() == seen {
		r := *seen
		change(&r)
		_ = k.save(r)
	}
}

// save stores r on disk and then in memory. The caller holds replacedMu.
func (k replacedReporter) save(r replacedData) error {
	err := replacedFile(k.m.cfg.Dir).Update(func(stored *replacedData) { *stored = r })
	if err == nil {
		k.m.replaced.Store(&r)
	}
	return err
}

// report returns the record for the health report. It counts what was lost only once this member has caught up. On the way it
// dates a new record, and erases a calendar whose week is over.
func (k replacedReporter) report() cluster.Replaced {
	k.setDateOnce()

	data := k.m.replaced.Load()
	r := data.Replaced
	if len(data.Coming) > 0 && k.m.isCurrent() {
		r.Bookings = len(k.lostBookings())
	}
	if !data.Calendar.IsZero() && k.m.isCurrent() {
		r.Entries = k.lostChanges().Count()
		k.eraseLostCalendar()
	}

	// An older store is worth reporting only if it has something that the office lacks.
	if data.Older && r.Bookings+r.Entries == 0 && !k.lacksTicketOf(data) {
		return cluster.Replaced{}
	}
	return r
}

// lacksTicketOf reports whether the office's present day lacks the last ticket of the replaced store.
func (k replacedReporter) lacksTicketOf(r *replacedData) (lacks bool) {
	k.m.fsm.withState(func(s *office.State) { lacks = s.LacksTicket(r.Ticket, r.Date) })
	return lacks && k.m.isCurrent()
}

// answerReplaced answers cluster.AboutReplaced with the lost appointments.
func (k replacedReporter) answerReplaced(_ context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	if _, err := k.m.permit(from, booking.ReturnBookings{}); err != nil {
		return nil, err
	}
	return k.lostBookings(), nil
}

// answerLostCalendar answers cluster.AboutLostCalendar with the lost changes to the calendar.
func (k replacedReporter) answerLostCalendar(_ context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	// The command is not sent. It only tests whether the asker may change the whole office's calendar.
	if _, err := k.m.permit(from, queue.SaveEntry{Entry: plan.CalendarEntry{Who: plan.Subjects{Office: true}}}); err != nil {
		return nil, err
	}
	return k.lostChanges(), nil
}

// awaitsRestored reports whether the office waits for the computer on which it was restored. A member
// that lacks data then needs no repair, only that computer.
func (m *Member) awaitsRestored() bool {
	restored := m.cfg.Identity.Incarnation().Name
	return restored != "" && m.awaitedMachine().name == restored
}
