package cluster

import (
	"context"
	"time"

	"okienko/office/booking"
	"okienko/office/queue"
)

// After a restore or rescue, a member may turn up with newer data than the recovered office has.
// The member sets that data aside, and reports it in its [MachineHealth]. A trusted member returns
// recent appointments by itself. The manager can bring back the others, and the calendar entries.

// Replaced describes a member's data that a restore or rescue set aside, because it was newer than the data from
// which the office went on.
type Replaced struct {
	Backup queue.Moment `json:"backup"` // when the backup was made, or up to when the rescued data reach
	Until  queue.Moment `json:"until"`  // the time of the member's last command
	At     queue.Moment `json:"at"`     // when the data was set aside
	Folder string       `json:"folder"` // where the data is now, within the data folder; empty if a snapshot has replaced it

	Bookings int `json:"bookings,omitempty"` // appointments in it that the office lacks, or has only in an earlier form
	Entries  int `json:"entries,omitempty"`  // likewise for entries of the calendar

	// Rescued means that the data gave way to a rescue or to a leader's snapshot, not to a restore. Its
	// log may have forked long before Backup.
	Rescued bool `json:"rescued,omitempty"`
}

// ReplacedFor is how long the manager can bring back the appointments and entries of [Replaced]
// data. The member keeps the keys of the holders' contacts that long.
const ReplacedFor = 7 * 24 * time.Hour

// AboutReplaced asks one member for the appointments that Replaced.Bookings counts, as a []booking.Returned.
const AboutReplaced = "replaced"

// ReturnBookings brings the appointments in a member's [Replaced] data back into the office. from
// lists that member once for each address. After an error, ReturnBookings can be called again.
func (c *Client) ReturnBookings(ctx context.Context, from []Member) error {
	var all []booking.Returned
	if err := c.AskAt(ctx, from, AboutReplaced, nil, &all); err != nil {
		return err
	}

	for _, command := range booking.ReturnCommands(all) {
		answer, err := c.Do(ctx, command)
		switch {
		case err != nil:
			return err
		case answer.Refusal != nil:
			return answer.Refusal
		}
	}
	return nil
}

// AboutLostCalendar asks one member for the changes of the calendar that its replaced data had, as queue.CalendarChanges.
const AboutLostCalendar = "lost_calendar"

// Lost describes commands that a member had answered, and that no computer has any more.
type Lost struct {
	Since queue.Moment `json:"since"` // the time of the last command that is left
	Found queue.Moment `json:"found"` // when the member gave up looking for them
}
