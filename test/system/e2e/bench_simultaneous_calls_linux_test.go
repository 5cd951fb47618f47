package e2e

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/widgets"
)

// BenchmarkFourCalls measures from four calls that are sent at once until all four are lit on a display
// that speaks: one that has only the queue, and one with content beside it. A second is too long.
func BenchmarkFourCalls(b *testing.B) {
	b.Run("alone", func(b *testing.B) {
		o := newBenchOffice(b)
		o.timeFourCalls(o.speakingHall(o.Hall), false)
	})
	b.Run("beside", func(b *testing.B) {
		o := newBenchOffice(b)
		foyer, err := o.Guest("foyer", "hall: {hall: main, layout: mixed}\n")
		o.check(err)
		d := o.speakingHall(foyer)
		o.check(o.Observer.Until(o.ctx, "the foyer's report", foyerIsListed))
		o.check(o.Observer.Do(o.ctx, hang("poster", signage.Edition{Content: poster(b, o.Observer.Client(), posterGreen)})))
		o.timeFourCalls(d, true)
	})
}

func (o *benchOffice) speakingHall(m *lab.Machine) *lab.Display {
	o.check(o.Watch())
	sound, err := o.Sound(o.ctx)
	o.check(err)
	d, _ := o.window("hall", m, hallWidth, hallHeight, sound.Env())
	return d
}

func (o *benchOffice) timeFourCalls(d *lab.Display, withPoster bool) {
	state, err := o.Observer.State(o.ctx)
	o.check(err)
	o.Observer.Close() // its work is no part of an office

	o.do(queue.LeaveDesk{Desk: "desk-3"})
	for _, id := range rushDesks {
		o.do(queue.TakeDesk{Desk: id, Clerk: string(id)})
	}
	if !withPoster {
		o.check(d.WaitForText(o.ctx, "hall", label.Of("hall.welcome")))
	}

	watch := o.stopwatch(d)
	took := times{}
	for o.b.Loop() {
		for _, id := range rushDesks {
			desk, _ := state.Queue.Plan.Desk(id)
			o.issue(desk.Services[0])
		}
		o.awaitCalls(d, nil, withPoster)
		letPictureShift()
		numbers := make([]string, len(rushDesks))
		// The lights blink for some seconds, so the last change has them as they stay.
		changes, err := watch.Time(func() error { return o.callAtOnce(numbers) }, 2*time.Second)
		o.check(err)
		o.awaitCalls(d, numbers, withPoster)
		took.add("picture", o.lit(changes, widgets.Board[widgets.Call]))
		for _, id := range rushDesks {
			o.do(queue.FinishServing{Desk: id})
		}
	}

	took.report(o.b)
	if slices.Max(took["picture"]) >= time.Second {
		o.b.Errorf("four calls took %v to appear, want under a second", took["picture"])
	}
}

// letPictureShift waits if the display is about to move its picture, as it does every five minutes
// against burn-in. That changes the count of lit pixels, so the calls would seem to appear only then.
func letPictureShift() {
	const (
		period = 5 * time.Minute
		round  = 10 * time.Second // the blinking, and the quiet after it
	)

	next := time.Now().Add(-time.Second).Truncate(period).Add(period)
	if time.Until(next) < round {
		time.Sleep(time.Until(next) + time.Second)
	}
}

// callAtOnce lets all of rushDesks call, and fills in their numbers.
func (o *benchOffice) callAtOnce(numbers []string) error {
	var calls sync.WaitGroup
	failed := make([]error, len(rushDesks))
	for i, id := range rushDesks {
		calls.Go(func() {
			a, err := o.near.Do(o.ctx, queue.CallNext{Desk: id})
			failed[i] = err
			if a.Refusal != nil {
				failed[i] = a.Refusal
			} else if err == nil {
				numbers[i] = a.Events[0].(queue.TicketCalled).Number
			}
		})
	}
	calls.Wait()
	return errors.Join(failed...)
}

// awaitCalls waits until just these numbers are lit, in any order.
func (o *benchOffice) awaitCalls(d *lab.Display, numbers []string, withPoster bool) {
	slices.Sort(numbers)
	for began := time.Now(); ; time.Sleep(settles) {
		picture, err := d.Screenshot(o.ctx, "hall")
		o.check(err)
		read := calledNumbers(o.b, picture)
		slices.Sort(read)
		if slices.Equal(read, numbers) && hasPoster(picture) == withPoster {
			return
		}
		if time.Since(began) > timeout {
			o.b.Fatalf("the display has %v, not %v; the poster: %v", read, numbers, hasPoster(picture))
		}
	}
}
