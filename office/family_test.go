package office_test

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/order"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// withBookings plays the lines of a scenario, divided by semicolons, in an office where only desk 1 gives identity cards.
func withBookings(t *testing.T, lines string) *queue.State {
	t.Helper()
	s := officetest.NewScript()
	told, err := s.Run(strings.ReplaceAll("the office opens;identity cards can be booked;desk 2 is left;at 9:00;"+lines+";time passes", ";", "\n"))
	if err != nil || strings.Contains(told, "refused") {
		t.Fatal(told, err)
	}
	return &s.State.Queue
}

func newcomersWait(q *queue.State) time.Duration {
	f := forecast.Of(q, q.Now)
	v, _ := f.Service("id-card")
	return v.Ordinary.Middle
}

func TestTheForecastKnowsAFamilysLength(t *testing.T) {
	for stage, lines := range map[string]string{
		"expected": "at 10:00",
		"waiting":  "at 10:00;ola checks in",
		"called":   "at 10:00;ola checks in;desk 1 calls next",
		"served":   "at 10:00;ola checks in;desk 1 calls next;desk 1 starts;at 10:02",
	} {
		one := newcomersWait(withBookings(t, "ola books 10:00 today for 1;"+lines))
		four := newcomersWait(withBookings(t, "ola books 10:00 today for 4;"+lines))
		if more := (four - one).Minutes(); more < 18 || more > 35 {
			t.Errorf("%s: three more people of ten minutes each add %.0f minutes", stage, more)
		}
	}
}

func TestAFamilyCanTakeTheRestOfTheDay(t *testing.T) {
	for people, want := range map[string]bool{"1": false, "5": true} {
		q := withBookings(t, "ola books 13:30 today for "+people+";at 15:25;ola checks in")
		if got := forecast.TooLate(q, "id-card", queue.Ordinary, q.Now); got != want {
			t.Errorf("behind %s people: too late is %v, want %v", people, got, want)
		}
	}
}

func TestAFamilysVisitTeachesTheTimeOfOnePerson(t *testing.T) {
	visit := func(people, from, rest string) *queue.State {
		return withBookings(t, "ola books 10:00 today for "+people+";at "+from+";ola checks in;desk 1 calls next;desk 1 starts;at 10:40;desk 1 finishes;"+rest)
	}
	const today, tomorrow = "kiosk issues id-card;kiosk issues id-card", "close the day;open 2026-11-24"
	if one, four := newcomersWait(visit("1", "10:30", today)), newcomersWait(visit("4", "10:00", today)); one != four {
		t.Errorf("today's pace gives %v after a family, want %v", four, one)
	}
	one, four := visit("1", "10:30", tomorrow).Learned.Service("id-card").Visits, visit("4", "10:00", tomorrow).Learned.Service("id-card").Visits
	if len(one) == 0 || len(one) != len(four) {
		t.Errorf("got the visits %v, want %v", four, one)
	}
}

func TestAnEarlyArrivalIsNotPromisedACall(t *testing.T) {
	q := withBookings(t, "ola books 12:00 today for 4;ola checks in")
	f := forecast.Of(q, q.Now)
	if wait, _ := f.Ticket(q.Tickets[0].ID); wait.From < 170 || newcomersWait(q) > time.Minute {
		t.Errorf("the family is told %v and a newcomer %v, want nearly three hours and nothing", wait.Range, newcomersWait(q))
	}
}

func TestAnEarlyArrivalKeepsItsTimeWhenTheClockIsPutRight(t *testing.T) {
	q := withBookings(t, "ola books 15:00 today for 1;ola checks in;at 13:00;time passes;at 9:01")
	if got := q.Tickets[0]; got.Reference != got.Booked || q.Now.Since(got.Issued) > time.Hour {
		t.Errorf("at %v it waits from %v, want 9:01 and 15:00", q.Now.Time(), got.Reference.Time())
	}
}

func figuresOf(t *testing.T, q *queue.State) stats.Figures {
	file, _ := history.Of(q.Today()).Encode()
	day, err := history.Decode(file)
	var summary stats.Summary
	if err != nil || summary.Decode(stats.Summarize(day, time.UTC, q.Now).Encode()) != nil {
		t.Fatalf("the day cannot be read back: %v", err)
	}
	fold := stats.NewFold(stats.Query{From: day.Date, To: day.Date, By: stats.ByService})
	fold.Add(&summary)
	return fold.Report().All
}

func TestFiguresOfAFamilyThatCameEarly(t *testing.T) {
	const served = "desk 1 calls next;desk 1 starts;"
	for lines, want := range map[string][4]int{ // the longest wait, serving, stay, and idle desks, in minutes
		"at 9:30;" + served + "at 10:10;desk 1 finishes":                                                  {0, 10, 40, 0},
		"at 12:05;" + served + "at 12:45;desk 1 finishes":                                                 {5, 10, 45, 5},
		"desk 1 calls next;desk 1 reports absent;at 12:05;" + served + "at 12:45;desk 1 finishes":         {5, 10, 45, 5},
		served + "at 9:40;desk 1 transfers A001 to pay;at 9:43;desk 4 calls next;at 9:45;desk 4 finishes": {3, 10, 45, 6},
	} {
		f := figuresOf(t, withBookings(t, "ola books 12:00 today for 4;ola checks in;"+lines+";close the day"))
		if got := [4]int{f.Wait.Longest / 60, f.Serving.Longest / 60, f.Stay.Longest / 60, f.Desks.Idle / 60}; got != want {
			t.Errorf("%s: got %v, want %v", lines, got, want)
		}
		if f.People != 4 || f.Issued != 1 || f.OnTime != 1 || f.NoShows != 0 {
			t.Errorf("%s: got %+v, want four people with one ticket, on time", lines, f.Counts)
		}
	}
}

func TestOnlyADayThatNeedsItHasTheFormatOfFamilies(t *testing.T) {
	for lines, want := range map[string]string{
		"1;at 10:00;ola checks in": "1", "1;at 16:00": "1", "1;ola checks in": "4", "2;at 10:00;ola checks in": "4", "2;at 16:00": "4",
	} {
		_, file, _ := history.File(withBookings(t, "ola books 10:00 today for "+lines+";close the day"))
		if !strings.HasPrefix(string(file), "okienko day "+want) {
			t.Errorf("%s: got %.13q, want format %s", lines, file, want)
		}
	}
}

func TestComingEarlyNeitherGainsNorLoses(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		run(walk(t), func(s *office.State, _ office.Envelope, _ office.Step) {
			q := &s.Queue
			for _, ticket := range q.Tickets {
				if !ticket.IsEarly(q.Now) {
					continue
				}
				last := ticket.Moves[len(ticket.Moves)-1]
				if why := last.Why; why != nil && len(why.PassedOver) > 0 && q.LongBefore(ticket.Booked, last.At) && why.Rail != order.ByHand && why.Rail != order.Sent {
					t.Fatalf("%s overtakes by %s", ticket.Number(), why.Rail)
				}
				if ticket.Phase == queue.Missed && !ticket.AtClose || q.WaitsTooLong(ticket, q.Now) || q.CallableSince(&ticket, q.Now) < ticket.Booked {
					t.Fatalf("before its time: %+v", ticket)
				}
			}
		})
	})
}
