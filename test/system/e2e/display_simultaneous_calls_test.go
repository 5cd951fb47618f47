package e2e

import (
	"image"
	"slices"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// rush is an office with a display of the queue, which speaks, and one that has content beside it.
type rush struct {
	*town
	foyer *lab.Display
}

// rushDesks call into one hall.
var rushDesks = []plan.DeskID{"desk-1", "desk-3", "desk-4", "desk-6"}

func TestFourCallsAtOnce(t *testing.T) {
	t.Parallel()
	o := &rush{town: prepare(t)}
	var err error
	for _, m := range o.Machines() {
		o.members[m.ID], err = o.Member(m)
		o.check(err)
	}
	o.begin()
	o.sound, err = o.Sound(o.ctx)
	o.check(err)
	o.hall, err = o.Display("hall", hallWidth, hallHeight)
	o.check(err)
	_, err = o.Window("hall", o.Hall, o.hall.Env(), o.sound.Env())
	o.check(err)
	o.foyer = o.window("hall", "foyer", hallWidth, hallHeight, "hall: {hall: main, layout: mixed}\n")
	o.until("the foyer's report", foyerIsListed)
	o.check(o.Observer.Do(o.ctx, hang("poster", signage.Edition{Content: poster(t, o.Observer.Client(), posterGreen)})))
	o.eventually("the poster", o.posterHangs)

	desks, numbers := rushDesks, []string(nil)
	state, err := o.Observer.State(o.ctx)
	o.check(err)
	for i, id := range desks {
		desk, _ := state.Queue.Plan.Desk(id)
		o.check(o.Observer.Do(o.ctx, queue.TakeDesk{Desk: id, Clerk: string(id)}))
		o.check(o.Observer.Do(o.ctx, queue.IssueTicket{
			Ticket: officetest.ID(1 + i), Service: desk.Services[0], Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", NoPaper: true,
		}))
	}
	o.shows(o.hall, "hall", label.Of("hall.waiting"))
	for i, id := range desks {
		o.check(o.Observer.Do(o.ctx, queue.CallTicket{Desk: id, Ticket: officetest.ID(1 + i)}))
	}
	called := time.Now()
	o.until("four calls", func(s *office.State) bool {
		numbers = nil
		for _, c := range slices.Backward(s.Queue.Calls) {
			numbers = append(numbers, c.Number)
		}
		return len(numbers) == 4
	})

	o.lists(o.hall, "four", numbers)
	t.Logf("all four were read off the screen %v after the last call", time.Since(called).Round(time.Millisecond))
	o.lists(o.foyer, "four-beside", numbers)
	state, err = o.Observer.State(o.ctx)
	o.check(err)
	if wasSpoken(state.Queue.Calls[3]) || !o.posterHangs() {
		t.Errorf("the screens have waited for the voice, or the poster is gone: %+v", state.Queue.Calls)
	}
	o.until("the voice to get to the last call", func(s *office.State) bool { return wasSpoken(s.Queue.Calls[3]) })

	for _, id := range desks[1:] {
		o.check(o.Observer.Do(o.ctx, queue.FinishServing{Desk: id}))
	}
	o.lists(o.hall, "unanswered", numbers[3:])
	o.lists(o.foyer, "unanswered-beside", numbers[3:])
}

func wasSpoken(c queue.Call) bool {
	return slices.ContainsFunc(c.Shown, func(s queue.Shown) bool { return s.Spoken })
}

// lists waits until one picture of a screen has just these calls.
func (o *rush) lists(d *lab.Display, name string, numbers []string) {
	o.t.Helper()
	o.eventually("the rows of "+name, func() bool {
		picture, err := d.Screenshot(o.ctx, name)
		o.check(err)
		return slices.Equal(calledNumbers(o.t, picture), numbers)
	})
}

func (o *rush) posterHangs() bool {
	picture, err := o.foyer.Screenshot(o.ctx, "poster")
	return err == nil && hasPoster(picture)
}

func hasPoster(picture *image.RGBA) bool { return picture.RGBAAt(1350, 450) == posterGreen }
