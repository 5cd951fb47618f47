package member

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// waitingRoom is a ledOffice together with what the residents of one real day know.
type waitingRoom struct {
	*ledOffice
	given    []string // the numbers on their tickets
	uncalled []string // those of them that no clerk has called

	// mayRepeat is set once a false morning has begun that cannot be told from a real one.
	mayRepeat bool
}

// work lets some residents ask for tickets, and perhaps lets a clerk serve one.
func (r *waitingRoom) work(t *rapid.T, when string) {
	for range rapid.IntRange(0, 3).Draw(t, "tickets "+when) {
		number := r.take("id-card")
		if number == "" {
			continue
		}
		if slices.Contains(r.uncalled, number) || slices.Contains(r.given, number) && !r.mayRepeat {
			t.Fatalf("%s is given again %s, after %v", number, when, r.given)
		}
		r.given = append(r.given, number)
		r.uncalled = append(r.uncalled, number)
	}

	if r.Queue.CountWaiting() == 0 || !rapid.Bool().Draw(t, "serves "+when) {
		return
	}
	r.serveNext()
	served := r.Queue.Calls[len(r.Queue.Calls)-1].Number
	r.uncalled = slices.DeleteFunc(r.uncalled, func(number string) bool { return number == served })
}

// logFollows reports whether the log's time follows a clock that is set to the given time.
func (o *ledOffice) logFollows(to time.Time) bool {
	trial := o.Queue
	trial.JoinClockJumps(queue.At(to))
	_, isExplained := trial.AheadSince(queue.At(to))
	return isExplained || to.After(o.clock)
}

// looksLikeANight reports whether a jump ahead skips no more opening time than an office does that
// cuts its power overnight.
func (r *waitingRoom) looksLikeANight(to time.Time) bool {
	lastCommand := r.Queue.Now.Time()
	falseOpening := to.Truncate(fullDay).Add(8 * time.Hour)
	skipped := max(0, r.Queue.Day.Closes.Time().Sub(lastCommand)) + max(0, to.Sub(falseOpening))
	if len(r.uncalled) > 0 {
		return skipped <= time.Hour
	}
	return skipped <= 8*time.Hour*2/3
}

func drawMinutes(t *rapid.T, label string, from, to int) time.Duration {
	return time.Duration(rapid.IntRange(from, to).Draw(t, label)) * time.Minute
}

func TestWhoeverWaitsSurvivesADateThatIsCorrectedWithinTheHour(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		o := (&ledOffice{t: t}).start(office.Level)

		// On Monday people may be left over. The power may fail at any time, and stay off for days.
		o.setClock(november(23, 8, 0))
		leftOver := rapid.IntRange(0, 2).Draw(t, "left over")
		for range 1 + leftOver {
			o.take("id-card")
		}
		o.serveNext()
		o.runUntil(november(23, 8, 10).Add(drawMinutes(t, "the power fails", 0, 11*60)))
		mondayEnded := o.clock

		day := 24 + rapid.IntRange(0, 2).Draw(t, "days without power")
		date := november(day, 0, 0).Format(time.DateOnly)
		o.setClock(november(day, 7, 40).Add(drawMinutes(t, "the power returns", 0, 5*60)))
		o.wantQueue(date)

		room := &waitingRoom{ledOffice: o}
		lastJump := november(day, 16, 10)
		for range rapid.IntRange(1, 3).Draw(t, "jumps") {
			o.runUntil(o.clock.Add(drawMinutes(t, "until the jump", 1, 8*60) % max(time.Minute, lastJump.Sub(o.clock))))
			room.work(t, "before")
			if o.clock.After(lastJump) {
				break
			}

			offset := rapid.OneOf(
				rapid.Map(rapid.IntRange(-4, 14), func(days int) time.Duration { return time.Duration(days) * fullDay }),
				rapid.Map(rapid.IntRange(-96*4, 96*4), func(n int) time.Duration { return time.Duration(n) * 15 * time.Minute }),
				rapid.Just(mondayEnded.Add(time.Minute).Sub(o.clock)),
			).Draw(t, "offset")
			if !o.logFollows(o.clock.Add(offset)) {
				continue
			}

			room.mayRepeat = room.mayRepeat || offset > 0 && room.looksLikeANight(o.clock.Add(offset))
			correction := o.clock.Add(offset + drawMinutes(t, "until the correction", 1, 59))
			o.setClock(o.clock.Add(offset))
			room.work(t, "at the false time")
			o.runUntil(correction)
			room.work(t, "just before the correction")

			o.setClock(o.clock.Add(-offset))
			if len(room.uncalled) > 0 || o.clock.Before(november(day, 16, 0)) {
				o.wantQueue(date, room.uncalled...)
			}
		}
		room.work(t, "afterwards")

		// The next morning is an ordinary one, and each ticket ends up in the file of its real day.
		o.runUntil(november(day+1, 8, 0))
		o.wantQueue(november(day+1, 0, 0).Format(time.DateOnly))
		o.runUntil(november(day+2, 0, 0))
		want := fmt.Sprintf("23:%d", 1+leftOver)
		if len(room.given) > 0 {
			want += fmt.Sprintf(" %d:%d", day, len(room.given))
		}
		if got := o.sealedDays(); got != want {
			t.Fatalf("%q are sealed, want %q", got, want)
		}
	})
}

// afterADayWithoutPower returns an office that lost its power on Thursday at 10:00 while A001 waited.
// It is now Friday at 10:00.
func afterADayWithoutPower(t *testing.T, level int) *ledOffice {
	o := (&ledOffice{t: t}).start(level)
	o.setClock(november(26, 10, 0))
	o.take("id-card")
	o.must(queue.StopService{Service: "tax"})
	o.must(queue.ShowMessage{Hall: o.Queue.Plan.Halls[0].ID, Text: o.Queue.Plan.Name})
	o.setClock(november(27, 10, 0))
	return o
}

func TestYesterdaysDateAfterADayWithoutPower(t *testing.T) {
	o := afterADayWithoutPower(t, office.Level)
	for range 3 {
		o.take("id-card")
	}

	o.setClock(o.clock.Add(-fullDay))
	o.take("id-card")
	o.setClock(o.clock.Add(time.Minute + fullDay))
	o.take("id-card")
	o.wantQueue("2026-11-27", "A002", "A003", "A004", "A005", "A006")
	if len(o.Queue.Stops)+len(o.Queue.Messages) > 0 {
		t.Errorf("Friday has Thursday's %+v and %+v", o.Queue.Stops, o.Queue.Messages)
	}

	o.runUntil(november(30, 9, 0))
	if number, sealed := o.take("id-card"), o.sealedDays(); number != "A001" || sealed != "26:1 27:5" {
		t.Errorf("Monday begins with %q, and %q are sealed", number, sealed)
	}
}

// On Thursday the date is wrong for a minute, and is then set back rightly. Later the power goes off
// while somebody waits.
func TestAMorningAfterACorrectedDateBeginsEmpty(t *testing.T) {
	for name, c := range map[string]struct {
		jump    time.Time
		offset  time.Duration
		off, on time.Time
	}{
		"the power is cut for the night":       {november(26, 15, 10), fullDay, november(26, 15, 55), november(27, 8, 0)},
		"it fails for a day, two hours later":  {november(26, 10, 0), fullDay, november(26, 12, 0), november(27, 12, 5)},
		"it fails at once, until the morning":  {november(26, 10, 0), fullDay, november(26, 10, 5), november(27, 8, 0)},
		"it fails at once, over the weekend":   {november(26, 10, 0), fullDay, november(26, 10, 5), november(30, 10, 10)},
		"the false time was the next morning":  {november(26, 15, 0), 17 * time.Hour, november(26, 15, 55), november(27, 8, 0)},
		"the day runs on until it is over":     {november(26, 15, 20), 17 * time.Hour, november(26, 19, 0), november(27, 13, 0)},
		"the false date was a fortnight ahead": {november(26, 15, 30), 14 * fullDay, november(26, 15, 55), november(27, 8, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			o := newLedOffice(t)
			o.setClock(c.jump)
			o.take("id-card")
			o.setClock(o.clock.Add(c.offset))
			o.take("id-card")
			o.setClock(o.clock.Add(time.Minute - c.offset))
			o.wantQueue("2026-11-26", "A001", "A002")

			o.runUntil(c.off)
			o.setClock(c.on)
			o.wantQueue(c.on.Format(time.DateOnly))
		})
	}
}

func TestADayThatStaffCloseAfterItsHoursStaysClosed(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 15, 0))
	o.take("id-card")
	o.runUntil(november(23, 16, 20))
	o.must(queue.CloseDay{})

	o.setClock(november(23, 16, 21))
	if o.Queue.Day.Open {
		t.Error("the leader has reopened the day")
	}
}
