package answers

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// told is what a reader takes from some words. The test reads words, so that it knows nothing of how they are made.
type told struct{ people, pause, wait string }

var (
	people = regexp.MustCompile(`(\d+) os[oó]b`)
	pause  = regexp.MustCompile(`przerwa( do \d+:\d\d| \d+:\d\d–\d+:\d\d)?|nie przyjmuje|się opóźnia`)
	limit  = regexp.MustCompile(`do (\d+)(½| i pół)? (godz|min)|od razu`)
	where  = regexp.MustCompile(`pokój \d+(, i piętro|, parter)?(, stanowisko \d+)?`)
)

func read(text string) (t told) {
	text = strings.NewReplacer("\u00a0", " ", "zaraz cię wezwiemy", "od razu").Replace(strings.ToLower(text))
	if m := people.FindStringSubmatch(text); m != nil {
		t.people = m[1]
	}
	t.pause = pause.FindString(text)
	if t.pause == "nie przyjmuje" || t.pause == "się opóźnia" { // a holder is told only where to ask
		t.people = ""
	}
	if m := limit.FindStringSubmatch(text); m != nil {
		t.wait = readLimit(m[1], m[2] != "", m[3] == "godz")
	}
	return t
}

// readLimit returns the end of a wait in minutes. It does not round.
func readLimit(number string, half, inHours bool) string {
	minutes, _ := strconv.Atoi(number) // "at once" has none
	if inHours {
		minutes *= 60
	}
	if half {
		minutes += 30
	}
	if inHours {
		return fmt.Sprint(minutes, " min, in hours")
	}
	return fmt.Sprint(minutes, " min")
}

// lasting returns the part of t that paper has.
func (t told) lasting() told {
	t.people = ""
	if !strings.Contains(t.pause, ":") {
		t.pause = ""
	}
	if t.wait == "0 min" {
		t.wait = ""
	}
	return t
}

// follows reports whether t may be said a second after earlier: the end of the wait may have moved by one step.
func (t told) follows(earlier told) bool {
	var to, toThen int
	_, err := fmt.Sscan(t.wait, &to)
	_, errThen := fmt.Sscan(earlier.wait, &toThen)
	step := 5
	if max(to, toThen) > 90 {
		step = 30
	}
	if err == nil && errThen == nil && max(to-toThen, toThen-to) <= step {
		t.wait = earlier.wait
	}
	return t == earlier
}

func TestOneAnswerEverywhere(t *testing.T) {
	seen := make(map[string]int)
	for seed := range suite.Count[uint64](4, 60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := morning(t, rand.New(rand.NewPCG(seed, 32)))
			o.compareQueue(seen)
			o.compareCall(o.compareTicket(seen), seen)
		})
	}
	for _, kind := range []string{"break", "break with its end", "nobody serves", "hours", "priority", "call", "transfer", "shared room"} {
		if seen[kind] == 0 && suite.Whole() {
			t.Errorf("no seed has: %s", kind)
		}
	}
}

// morning lets people come and clerks work, rest and leave at random.
func morning(t *testing.T, r *rand.Rand) *town {
	o := newTown(t, r)

	for range r.IntN(4) * r.IntN(12) {
		class := queue.Ordinary
		if o.favours && r.IntN(4) == 0 {
			class = queue.Preferential
		}
		o.issue(class)
		o.Now = o.Now.Add(time.Duration(r.IntN(60)) * time.Second)
	}

	for _, desk := range o.desks {
		for range r.IntN(3) {
			o.Do(queue.CallNext{Desk: desk})
			o.Do(queue.StartServing{Desk: desk})
			o.Now = o.Now.Add(time.Duration(1+r.IntN(12)) * time.Minute)
			o.Do(queue.FinishServing{Desk: desk})
		}
	}

	for _, desk := range o.desks {
		switch r.IntN(6) {
		case 0:
			o.Do(queue.BeginBreak{Desk: desk, What: queue.Rest})
		case 1, 2:
			o.Do(queue.BeginBreak{Desk: desk, What: queue.Rest, Until: o.Now.Add(time.Duration(5+r.IntN(40)) * time.Minute)})
		case 3:
			o.Do(queue.LeaveDesk{Desk: desk})
		case 4:
			o.Do(queue.CallNext{Desk: desk})
		}
	}

	o.pass(time.Duration(2+r.IntN(400)) * time.Second)
	return o
}

// agree checks that all screens say what the first one does. The uncounted ones may differ in the people.
// The hall must give no wait, which would read as the wait of the numbers beside it.
func (o *town) agree(what string, screens [][2]string, uncounted ...string) told {
	o.t.Helper()
	want := read(screens[0][1])
	for _, s := range screens[1:] {
		got := read(s[1])
		for _, name := range uncounted {
			if s[0] == name {
				got.people = want.people
			}
		}
		if s[0] == "the hall" {
			if got.wait != "" {
				o.t.Errorf("%s: the hall says %q, want no wait", what, s[1])
			}
			got.wait = want.wait
		}
		if got != want {
			o.t.Errorf("%s: %s says %q, and %s %q", what, screens[0][0], screens[0][1], s[0], s[1])
		}
	}
	return want
}

// compareQueue compares what is said to somebody who has no ticket yet.
func (o *town) compareQueue(seen map[string]int) {
	screens, uncounted := [][2]string{{"the web page", o.webQueue()}}, []string{"the desk", "the hall"}
	if row := o.hallQueue(); row != "" || o.Office.Queue.AheadOfNew(o.service.ID, queue.Ordinary, o.Now) > 0 {
		screens = append(screens, [2]string{"the hall", row})
	}
	if o.seated() {
		screens = append(screens, [2]string{"the desk", o.deskQueue()})
	}
	if said, offered := o.kioskQueue(); offered {
		screens = append(screens, [2]string{"the kiosk", said})
	}
	switch t := o.agree("before a ticket", screens, uncounted...); {
	case strings.Contains(t.pause, " do "):
		seen["break with its end"]++
	case t.pause == "przerwa":
		seen["break"]++
	case t.pause != "":
		seen["nobody serves"]++
	case strings.Contains(t.wait, "hours"):
		seen["hours"]++
	}
}

// compareTicket takes a ticket at the kiosk and one at the desk, and returns one that waits.
func (o *town) compareTicket(seen map[string]int) queue.TicketID {
	favour := o.favours && o.random.IntN(2) == 0
	id, screen, paper := o.kioskTicket(favour)
	if id == "" {
		return o.issue(queue.Preferential)
	}
	if favour {
		seen["priority"]++
	}

	issued := read(screen)
	if read(paper) != issued.lasting() {
		o.t.Errorf("the paper says %q, and the kiosk %q", paper, screen)
	}
	if shown := o.agree("a second later", [][2]string{{"the phone", o.phone(id)}, {"the scanner", o.scan(id)}}); !shown.follows(issued) {
		o.t.Errorf("the kiosk says %+v, and the phone %+v", issued, shown)
	}

	if o.seated() {
		given, said := o.deskTicket()
		o.agree("a ticket of the desk", [][2]string{{"the phone", o.phone(given)}, {"the desk", said}})
	}

	o.pass(time.Duration(o.random.IntN(20)) * time.Minute)
	o.agree("later", [][2]string{{"the phone", o.phone(id)}, {"the scanner", o.scan(id)}})
	return id
}

// compareCall calls a ticket, at times after a transfer upstairs.
func (o *town) compareCall(id queue.TicketID, seen map[string]int) {
	desk := o.desks[len(o.desks)-1]
	moved := o.random.IntN(3) == 0
	if moved {
		desk = upstairs
		o.must(queue.TransferTicket{Ticket: id, Service: "drogi"})
		seen["transfer"]++
	}

	o.free(desk)
	hall := o.hall()
	o.must(queue.CallTicket{Desk: desk, Ticket: id})
	seen["call"]++

	place, _ := o.Office.Queue.Plan.Desk(desk)
	want := "pokój " + place.Room
	if moved {
		want += ", I piętro"
	} else if len(o.desks) > 1 {
		want += fmt.Sprint(", stanowisko ", place.Number)
		seen["shared room"]++
	}

	shown, spoken := o.hallCall(hall, id)
	onDisplay := want
	if !moved && !place.OnGroundFloor() { // a room reads the same in every row, whatever the ticket
		onDisplay = strings.Replace(want, place.Room, place.Room+", I piętro", 1)
	}

	onPhone := want
	if !moved { // its holder may have no paper that shows the floor
		onPhone = strings.Replace(want, place.Room, place.Room+", "+place.Floor.Main(), 1)
	}

	for _, s := range [][3]string{{"the phone", o.phone(id), onPhone}, {"the scanner", o.scan(id), want}, {"the hall", shown, onDisplay}} {
		if where.FindString(strings.ToLower(s[1])) != strings.ToLower(s[2]) {
			o.t.Errorf("%s says %q, not %q", s[0], s[1], s[2])
		}
	}
	if !strings.Contains(spoken, forTheEar(want)+".") {
		o.t.Errorf("the voice says %q, not %q", spoken, want)
	}
	if !moved && o.printed != "" && !strings.Contains(o.printed, place.Room) {
		o.t.Errorf("the paper says %q, and the call %q", o.printed, want)
	}
}

// free makes a desk ready to call.
func (o *town) free(desk plan.DeskID) {
	if d, _ := o.Office.Queue.Desk(desk); !d.Taken() {
		o.must(queue.TakeDesk{Desk: desk, Clerk: "Ewa"})
	}
	o.Do(queue.EndBreak{Desk: desk})
	o.Do(queue.StartServing{Desk: desk})
	o.Do(queue.FinishServing{Desk: desk})
}
