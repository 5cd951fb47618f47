package site

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// takingUpTo waits until the site knows that limit of people.
func (w *town) takingUpTo(people int) *town {
	w.Until("the site knows the limit", func() bool {
		s, _ := w.site.latest.Load().office.Service(onlineoffice.Service)
		return max(1, s.People) == people
	})
	return w
}

// timesFor returns the page of times after its button for that many people was pressed.
func (r *resident) timesFor(people int) seen {
	return r.open(cardPath).send("people", fmt.Sprint(people))
}

func TestAFamilyBooksMovesAndCancelsOnce(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().takingUpTo(5)
		r := w.resident()
		lastForOne := fmt.Sprint(int64(novemberAt("24 15:15")))
		r.open(cardPath).says(200, "How many people?", lastForOne)
		times := r.timesFor(4).says(200, `value="4" aria-pressed="true"`, "lang=uk&people=4", "from=2026-12-02&lang=en&people=4")
		times.lacks(lastForOne)
		waiting := times.pick(novemberAt("24 09:00")).says(200, "4 people, about 60 minutes").send("mail", "family@example.org")
		booked := w.confirm(waiting).says(200, isBooked, "4 people")
		booked.below("/visit.ics").says(200, "DTEND:20261124T090000Z", "(4 people)")

		booked.below("/move?people=1").says(200).lacks("How many people?", lastForOne)
		booked.moveTo(novemberAt("25 09:00")).says(200, "We moved", "4 people, about 60 minutes")
		booked.below("/cancel").says(200, "4 people").send()
		w.calendarIs("25 09:00 cancelled")
		r.timesFor(5).pick(novemberAt("25 11:00")).send().says(200, isBooked, "5 people")
		r.open(cardPath).pickFirst().says(429, "your network")
	})
}

func TestAFamilyReducesItsSizeAndKeepsItsTime(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).takingUpTo(5)
		booked := w.resident().timesFor(4).pick(novemberAt("24 09:00")).send().says(200, isBooked, "Fewer people will come")
		booked.below("/cancel").says(200, "keep your time", "/people")

		question := booked.below("/people").says(200, "How many people will come?", `value="3"`)
		question.lacks(`value="4"`)
		for range 2 { // a double click
			question.send("people", "2").says(200, "We changed the number", "2 people, about 30 minutes")
		}
		for _, wrong := range []string{"3", "0", "-1", "two"} {
			question.send("people", wrong).says(200, "2 people, about 30 minutes").lacks("We changed the number")
		}

		question.send("people", "1").says(200, "1 person, about 15 minutes").lacks("Fewer people will come")
		booked.below("/people").says(200, isBooked)
		w.calendarIs("24 09:00 booked")
	})
}

func TestAFamilyThatCountsAgainKeepsOneHold(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).takingUpTo(5)
		times := w.resident().timesFor(3)
		forThree := times.pick(novemberAt("24 09:00"))
		times.send("people", "5").suggests(novemberAt("24 09:00")).pickFirst().says(200, "5 people") // after the back button
		w.calendarIs("24 09:00 held")
		forFive := forThree.send().says(200, "changed in another window", "5 people")
		w.pass(booking.HoldFor)
		w.calendarIs()
		forFive.send().says(200, "ran out").pickFirst().says(200, "5 people").
			below("/time").send("people", "1").pickFirst().send().says(200, isBooked, "1 person, about 15 minutes")
	})
}

func TestTheManagerLowersTheLimitOfPeople(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).takingUpTo(5)
		r := w.resident()
		booked, times := w.resident().timesFor(4).pickFirst().send(), r.timesFor(4)
		w.Change(func(p *plan.Plan) { p.Appointments[0].People = 2 })
		w.takingUpTo(2)
		times.pickFirst().says(409, "too many people", `value="2" aria-pressed="true"`).lacks(`value="3"`)
		booked.moveTo(novemberAt("25 09:00")).says(200, "We moved", "4 people")
		for _, odd := range []string{"", "0", "-3", "many", "99999999999999999999"} {
			r.open(cardPath+"?people="+odd).says(200, `value="1" aria-pressed="true"`)
		}
		w.Change(func(p *plan.Plan) { p.Appointments[0].People = 1 })
		w.takingUpTo(1)
		r.open(cardPath).says(200).lacks("How many people?")
		r.book("26 09:00").says(200, isBooked).lacks("1 person")
	})
}

func TestACoupleBooksOneVisitForTheirWedding(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).takingUpTo(5).resident()
		r.open(cardPath).says(200, "count companions")
		for _, path := range []string{"/book/marriage", "/book/birth"} {
			r.open(path).says(200).lacks("How many people", "that many people together")
		}
		r.open("/book/marriage").pickFirst().says(200, "about 30 min").lacks("1 person")
	})
}

func TestAFamilyThatFitsNowhereIsToldWhatToDo(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-09:30", 3)).takingUpTo(5)
		none := w.resident().timesFor(3).says(200, "that many people together", "Choose fewer people", "22 000 00 00", "Check whether you can come")
		none.lacks("Nothing is free")
		none.send("people", "2").pickFirst().says(200, "2 people")
		w.resident().timesFor(3).says(200, "There are no free times now").lacks("fewer people", "How many people?")
	})
}

func TestAFamilyThatIsToldToSplitComesOnOneDay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-13:00", 3), func(p *plan.Plan) {
			o := &p.Appointments[0]
			o.Desks, o.WalkIn = o.Desks[:1], 0
		}).takingUpTo(5)
		r := w.resident()
		r.timesFor(4).suggests(novemberAt("24 09:30"))
		r.timesFor(5).says(200, "Choose fewer people")
		r.timesFor(3).pickFirst().send().says(200, isBooked)
		r.timesFor(2).pickFirst().says(200, asksForDetails).send().says(200, isBooked, "24 November")
	})
}

func TestAHouseholdBooksTwiceOnADayWithRoom(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).takingUpTo(5).resident()
		r.proves = true
		r.timesFor(4).pick(novemberAt("24 09:00")).send().says(200, isBooked)
		r.book("24 10:00").says(200, isBooked)
		third := r.timesFor(3).pick(novemberAt("24 12:00")).says(429, asksForAnotherDay, "22 000 00 00").
			suggests(novemberAt("25 08:30")).pickFirst().send().says(200, isBooked, "3 people")
		third.moveTo(novemberAt("24 12:00")).says(429, asksForAnotherDay)
	})
}

func TestTheFormerPageForCheckingStillBooks(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		form := r.hold("24 09:00").below("/check").says(200, asksForDetails)
		r.request(http.MethodPost, form.Request.URL.Path, url.Values{"at": {fmt.Sprint(int64(novemberAt("24 09:00")))}}).says(200, isBooked)
	})
}

// A first appointment may fill a very short day, like anybody's.
func TestOneVisitorCannotUseUpADay(t *testing.T) {
	t.Parallel()
	suite.EachSeed(t, suite.Count(2, 5), func(seed uint64) {
		virtual.Test(t, func(t *testing.T) {
			dice := rand.New(rand.NewPCG(seed, 0))
			w := newTown(t, 1, onlyOn(time.Tuesday, fmt.Sprintf("09:00-%d:00", 11+dice.IntN(5)), 8), func(p *plan.Plan) {
				o := &p.Appointments[0]
				o.Minutes, o.Desks = []int{15, 20, 30}[dice.IntN(3)], o.Desks[:1+dice.IntN(2)]
			}).takingUpTo(5)
			r := w.resident()
			var own []seen
			var token, proof string // kept until they get a place, since a proof takes long
			for range 16 {
				times := r.open(fmt.Sprint(cardPath, "?people=", max(1, dice.IntN(8)-2)))
				offered := offeredTime.FindAllStringSubmatch(times.body, -1)
				if len(offered) == 0 {
					continue
				}
				if next := strings.Repeat("A", 26+len(own)); next != token {
					token, proof = next, abuse.Solve(w.site.booker.challenger.Challenge(next, w.site.booker.office.Now().Time()))
				}
				at := offered[dice.IntN(len(offered))][1]
				if len(own) > 0 && dice.IntN(3) == 0 {
					r.request(http.MethodPost, "/"+own[dice.IntN(len(own))].token().Page()+"/move", url.Values{"at": {at}})
				} else if form := times.send("at", at, "token", token, "proof", proof); form.StatusCode == http.StatusOK || len(own) == 0 {
					own = append(own, form.says(200, asksForDetails).send().says(200, isBooked)) // no limit comes after the form
				}
				w.checkOthersHaveRoom(own)
			}
		})
	})
}

// checkOthersHaveRoom is given the pages of all bookings of one visitor.
func (w *town) checkOthersHaveRoom(own []seen) {
	w.t.Helper()
	places, onDay := 0, make(map[string][]queue.Moment)
	for _, p := range own {
		view := w.site.booker.shown.get(p.token().ID())
		date := view.At.Time().UTC().Format(time.DateOnly)
		places, onDay[date] = places+max(1, view.People), append(onDay[date], view.At)
	}
	if most := abuse.PerAddress - 1 + plan.MaxPeople; places > most {
		w.t.Fatalf("one visitor has %d places, want at most %d", places, most)
	}
	for date, times := range onDay {
		if len(times) > 1 && !w.resident().open(cardPath+"/"+date).has(asksForTime) {
			w.t.Fatalf("one visitor has used up %s, with appointments at %v", date, times)
		}
	}
}
