package signage_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/office/wire"
	"okienko/test/kit/property"
)

func pick[T any](t *rapid.T, from ...T) T { return rapid.SampledFrom(from).Draw(t, "pick") }

// soon returns a moment in the next three days, or zero.
func soon(t *rapid.T, now queue.Moment) queue.Moment {
	return pick(t, 0, now.Add(time.Duration(rapid.IntRange(1, 3*86400).Draw(t, "seconds"))*time.Second))
}

func anyEdition(t *rapid.T, now queue.Moment) signage.Edition {
	e := notice("a", priority(pick(t, 0, 0, 1)), class(pick(t, signage.Ordinary, signage.Campaign, signage.Fallback)), picture(pick(t, "a", "b", "c")))
	row := signage.Event{Title: "a", Place: pick(t, "", "b"), From: 1, Until: max(now, soon(t, now))}
	pick(t, func(*signage.Edition) {}, gallery("d"), programme(row))(&e)
	e.Often, e.Seconds = pick(t, false, true), pick(t, 0, 70)
	e.Content.Title.EN = pick(t, "", "a")
	e.Consent = pick(t, signage.Consent{}, signage.Consent{}, signage.Consent{Record: "r", Until: soon(t, now)})
	if e.SuitsWeb() {
		e.Audience.Web = pick(t, nil, townHall.All())
	}
	e.Schedule = signage.Schedule{From: pick(t, 0, soon(t, now)), Until: soon(t, now), WorkingDays: pick(t, false, false, true)}
	for range pick(t, 0, 0, 1, 2) {
		hour := func() calendar.TimeOfDay { return calendar.TimeOfDay(30 * rapid.IntRange(0, 47).Draw(t, "half hours")) }
		e.Schedule.Parts = append(e.Schedule.Parts, signage.DayPart{From: hour(), To: hour()})
	}
	return e
}

// anyCommand generates a command for the screens, valid or not. Half of them save an item.
func (s *scene) anyCommand(t *rapid.T) office.Command {
	ref := s.ref(pick(t, "a", "b", "c", "d"))
	alert := pick[signage.AlertID](t, "x", "y")
	if pick(t, true, false) {
		return signage.SaveItem{Ref: ref, Edition: anyEdition(t, s.now), Phase: pick(t, signage.Published, signage.Published, signage.Submitted, signage.Draft)}
	}

	play := signage.Play{Edition: signage.EditionID{Item: ref.Item}, Date: calendar.DateOf(s.now.Time(), warsaw), Tally: signage.Tally{Times: 1}}
	units := pick(t, culture, townHall)
	rows := s.Signage.Rows(s.stored(string(ref.Item)), s.now)
	return pick[office.Command](t,
		signage.SaveItem{Ref: ref, Edition: anyEdition(t, s.now), Phase: signage.Submitted, For: units}, signage.ApproveItem{Ref: ref, For: units},
		signage.SaveItem{Ref: ref, Edition: anyEdition(t, s.now), Phase: signage.Submitted, For: units, Retracts: true}, signage.ApproveItem{Ref: ref, For: units, Retracts: true},
		signage.WithdrawItem{Ref: ref, For: units}, signage.EndAlert{Alert: alert, AllClear: signage.AllClear{Title: signage.Text{PL: "."}}},
		signage.ApproveItem{Ref: ref}, signage.ReturnItem{Ref: ref, Note: "no"}, signage.WithdrawItem{Ref: ref}, signage.DeleteItem{Ref: ref},
		s.cancelling(string(ref.Item), rows...), s.restoring(string(ref.Item), rows...),
		signage.UndoItem{Ref: ref}, signage.EndConsent{Item: ref.Item},
		signage.SetWeb{On: pick(t, false, true)}, signage.AddToWeb{Items: []signage.Ref{ref}},
		signage.EndConsent{Item: ref.Item, Files: []signage.File{file(pick(t, "a", "d"))}},
		signage.ReportScreen{Machine: signage.ScreenID(alert), Panel: signage.UsualPanel},
		signage.RaiseAlert{Alert: alert, Title: signage.Text{PL: "!"}, Audience: signage.Audience{Everywhere: true}, Minutes: 90},
		signage.OrderRound{Screen: "foyer", Items: []signage.ItemID{ref.Item, "b", "a"}},
		signage.EndAlert{Alert: alert}, signage.AlertShown{Machine: "foyer", Alert: alert},
		signage.ReportPlays{Machine: "foyer", Batch: string(alert), Plays: []signage.Play{play}},
	)
}

// anyScene returns an office after random commands, shortly before the clocks change or an ordinary day.
func anyScene(t *rapid.T, check func(*scene, office.Command)) *scene {
	s := newScene(t)
	s.must(signage.SetWeb{On: true})
	s.wait(pick(t, "23 07:00", "2027-03-27 07:00", "2027-10-30 07:00"))
	for range rapid.IntRange(1, 15).Draw(t, "commands") {
		s.now = s.now.Add(pick(t, 0, 7*time.Second, 2*time.Hour))
		check(s, s.anyCommand(t))
	}
	return s
}

func text(v any) string {
	b, _ := json.Marshal(v)
	return string(b)
}

func TestWhatIsShownHoldsUntilItsEndAndHasNotExpired(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := anyScene(t, func(s *scene, c office.Command) { s.do(c) })
		periods := s.Signage.Timeline(s.query("foyer", s.now), s.now.Add(80*time.Hour))
		for i, p := range periods {
			if i > 0 && p.From != periods[i-1].Until {
				t.Fatalf("a gap before %+v", p)
			}
			for _, m := range []queue.Moment{p.From, (p.From + p.Until) / 2, p.Until - 1} {
				s.checkMoment(m, p)
			}
		}
	})
}

// checkMoment checks that What, Why and the period p of the timeline agree about the foyer at m.
func (s *scene) checkMoment(m queue.Moment, p signage.Period) {
	q := s.query("foyer", m)
	now := s.Signage.What(q)
	last := s.Signage.What(s.query("foyer", now.Until-1))
	switch {
	case now.Until <= m || text(last.Slide) != text(now.Slide) || last.Reason != now.Reason:
		s.t.Fatalf("at %v: %s changes before its end, to %s", m.Time(), text(now), text(last))
	case now.Reason != p.Reason || (now.Slide == nil) != (len(p.Items) == 0):
		s.t.Fatalf("at %v: %s, but the calendar has %+v", m.Time(), text(now), p)
	}

	for _, item := range s.Signage.Items {
		item = item.On(q.Screen)
		shown := slices.Contains(p.Items, item.ID)
		if shown != (s.verdict(q, string(item.ID)) == signage.Shown) || !shown && now.Slide != nil && now.Slide.Edition.Item == item.ID {
			s.t.Fatalf("at %v: the calendar, the screen and the explanation differ on %s", m.Time(), item.ID)
		}
		if !shown {
			continue
		}
		for _, end := range []queue.Moment{item.Live.Schedule.Until, item.Live.Consent.Until} {
			if end != 0 && now.Until > end || m < item.Live.Schedule.From {
				s.t.Fatalf("at %v: %s is shown outside its time", m.Time(), item.ID)
			}
		}
	}
}

func TestSnapshotsAndCopiesStayTrue(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		anyScene(t, func(s *scene, c office.Command) {
			var snapshot bytes.Buffer
			if err := wire.WriteState(&snapshot, s.State); err != nil {
				t.Fatal(err)
			}
			restored, err := wire.ReadState(&snapshot)
			if err != nil {
				t.Fatal(err)
			}
			kept, was := s.Signage, text(s.Signage)
			s.do(c)
			restored.Apply(s.log[len(s.log)-1])
			if text(kept) != was {
				t.Fatalf("%s changed a copy of the state", c.Kind())
			}
			if text(restored.Signage) != text(s.Signage) || text(restored.Queue.Traced) != text(s.Queue.Traced) {
				t.Fatalf("%s does something else after a snapshot", c.Kind())
			}
		})
	})
}
