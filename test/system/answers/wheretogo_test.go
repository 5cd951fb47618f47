package answers

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// This test plays mornings that mix needs, appointments, walk-ins, transfers, stops, help, breaks and
// calendar entries. After each step it asks every channel where a resident is to go. It reads only
// the words, so it knows nothing of how they were chosen. wheretogo_town_test.go has the steps.

// way is what a reader takes from directions.
type way struct {
	stays    bool     // the clerk comes, or serves on the ground floor
	rooms    []string // sorted
	upstairs bool     // a room or floor above the ground floor is named
}

var (
	stayWords  = regexp.MustCompile(`po ciebie przyjdzie|do ciebie przyjdzie|obsłużymy cię na parterze|zostań na miejscu|podchodzimy|czeka na (miejscu|parterze)|wyjdź po tę osobę|zejdź na parter`)
	roomLists  = regexp.MustCompile(`pok(?:ój|oje):? (\d+(?:, \d+)*)`)
	upperFloor = regexp.MustCompile(`piętro|pok(ój|oje):? (\d, )*\d\d`) // rooms upstairs have two digits
)

func readWay(text string) way {
	text = strings.Join(strings.Fields(strings.ToLower(text)), " ")
	w := way{stays: stayWords.MatchString(text), upstairs: upperFloor.MatchString(text)}
	for _, list := range roomLists.FindAllStringSubmatch(text, -1) {
		w.rooms = append(w.rooms, strings.Split(list[1], ", ")...)
	}
	slices.Sort(w.rooms)
	w.rooms = slices.Compact(w.rooms)
	return w
}

func TestEveryChannelSendsAResidentToTheSamePlace(t *testing.T) {
	t.Parallel()
	seen := make(map[string]int)
	suite.EachSeed(t, suite.Count(3, 40), func(seed uint64) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newMixedTown(t, seed, seen)
			for step := 0; step < 30 && !t.Failed(); step++ {
				o.step()
				o.compareSomebodyWaiting()
			}
			if t.Failed() {
				t.Log("the morning:\n" + strings.Join(o.story, "\n"))
			}
		})
	})

	t.Log(seen)
	for _, event := range []string{
		"walk-in stays", "check-in stays", "check-in goes", "offline ticket", "waits and stays", "waits and goes", "at another address",
		"called and stays", "called and goes", "clerk is told to go", "called by a helper", "transfer stays", "transfer goes", "mail with the note",
	} {
		if seen[event] == 0 && suite.Whole() {
			t.Errorf("no morning had the event %q, so it was not tried", event)
		}
	}
}

// agreeOnWay checks that all channels say what the one named first does, and returns that.
func (o *mixedTown) agreeOnWay(number, first string, said channels) way {
	o.t.Helper()
	want := readWay(said[first])
	for name, text := range said {
		got := readWay(text)
		hasSameRooms := slices.Equal(got.rooms, want.rooms)
		if name == "phone" { // it names one place, which is only a floor or a department if there are several rooms
			hasSameRooms = !slices.ContainsFunc(got.rooms, func(room string) bool { return !slices.Contains(want.rooms, room) })
		}
		if got.stays != want.stays || !hasSameRooms {
			o.t.Errorf("%s: the %s says %q, and the %s %q", number, first, said[first], name, text)
		}
	}
	return want
}

// checkNeedsAreMet checks what the channels say against the needs that a resident has stated.
func (o *mixedTown) checkNeedsAreMet(t queue.Ticket, said channels) {
	o.t.Helper()
	for name, text := range said {
		w := readWay(text)
		switch {
		case w.stays && !t.Needing(queue.FetchMe) && !t.Needing(queue.GroundFloor):
			o.t.Errorf("%s has not asked to stay, and the %s says %q", t.Number(), name, text)
		case w.stays && len(w.rooms) > 0:
			o.t.Errorf("%s is to stay, and the %s names a room: %q", t.Number(), name, text)
		case o.movedOut[t.Service]:
			o.seen["at another address"]++
			if w.stays {
				o.t.Errorf("no clerk would come to %s from the other address, and the %s says %q", t.Number(), name, text)
			}
		case t.Needing(queue.GroundFloor) && w.upstairs:
			o.t.Errorf("%s has asked for the ground floor, and the %s says %q", t.Number(), name, text)
		case t.Needing(queue.FetchMe) && !w.stays:
			o.t.Errorf("%s has asked to be fetched, and the %s says %q", t.Number(), name, text)
		}
	}
}

// compareWaiting compares the channels of a waiting ticket with each other, and with any that have
// just spoken of it. It returns false if the holder is only told where to ask, or has no ticket.
func (o *mixedTown) compareWaiting(id queue.TicketID, fresh channels) (way, bool) {
	o.t.Helper()
	t, _ := o.Office.Queue.Ticket(id)
	if t.Phase != queue.Waiting || !o.simplyWaits(t) {
		return way{}, false
	}

	said := channels{"scanner": o.scanTicket(id), "phone": o.phonePage(id), "copy": o.paperCopy(t)}
	// A clerk who may not see the needs reads neither a room nor the hint.
	if card := o.ticketCard(id); readWay(card).stays || len(readWay(card).rooms) > 0 {
		said["ticket's card"] = card
	}
	maps.Copy(said, fresh)
	o.checkNeedsAreMet(t, said)
	return o.agreeOnWay(t.Number(), "scanner", said), true
}

func (o *mixedTown) compareSomebodyWaiting() {
	if t, found := o.somebodyWaiting(); found {
		if w, isTold := o.compareWaiting(t.ID, nil); isTold {
			o.count("waits and", w)
		}
	}
}

// compareCalled compares the channels of a ticket that a desk has just called.
func (o *mixedTown) compareCalled(id queue.TicketID, at plan.DeskID, hallShows, hallSays string) {
	o.t.Helper()
	t, _ := o.Office.Queue.Ticket(id)
	said := channels{"scanner": o.scanTicket(id), "phone": o.phonePage(id), "hall": hallShows}
	o.checkNeedsAreMet(t, said)
	w := o.agreeOnWay(t.Number(), "scanner", said)
	o.count("called and", w)

	voiceNamesRoom := len(w.rooms) == 1 && strings.Contains(hallSays, forTheEar("pokój "+w.rooms[0]))
	if w.stays == strings.Contains(hallSays, "pokój") || len(w.rooms) > 0 && !voiceNamesRoom {
		o.t.Errorf("%s: the scanner says %q, and the voice %q", t.Number(), said["scanner"], hallSays)
	}
	if at == o.window {
		o.compareClerk(t, w)
	}
}

// compareClerk checks that the clerk reads first that she must go to the resident, if and only if
// the resident was told to stay.
func (o *mixedTown) compareClerk(t queue.Ticket, resident way) {
	o.t.Helper()
	var marks []string
	for _, mark := range o.Screen().Current.Badges {
		marks = append(marks, words(mark.Text))
	}
	all := strings.Join(marks, " ")

	switch {
	case readWay(all).stays != resident.stays:
		o.t.Errorf("%s stays: %t, and the clerk reads %q", t.Number(), resident.stays, marks)
	case !resident.stays:
	case !readWay(marks[0]).stays || strings.Contains(all, "poczekaj"):
		o.t.Errorf("%s stays, and the clerk reads %q", t.Number(), marks)
	default:
		o.seen["clerk is told to go"]++
	}
}

// count records that somebody was told to stay or to go.
func (o *mixedTown) count(event string, w way) {
	if w.stays {
		o.seen[event+" stays"]++
	} else {
		o.seen[event+" goes"]++
	}
}
