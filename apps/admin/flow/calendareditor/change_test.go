package calendareditor

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/calendartext"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func (w *manager) wantLost(ids ...string) {
	w.Helper()
	if got := builder.Map(w.block(displaced.TableID).Rows, func(r page.Row) string { return r.ID }); !slices.Equal(got, ids) {
		w.Fatalf("got the appointments of the days %v, want %v", got, ids)
	}
}

func TestSheSeesWhoLosesATimeThroughThisEntry(t *testing.T) {
	w := newManager(t, town())
	w.book(1, 2)
	w.enter("days=1.12; kind=Closed")
	w.do("days=1-4.12; kind=Somebody; who=Desk 3; stand_ins=Desk 4; changes")
	w.wantText("Nobody loses")
	w.do("back; stand_ins=Desk 4; changes")
	w.wantLost("2")
	w.book(3)
	w.do("apply")
	w.wantText("has just booked")
	w.wantLost("2", "3")
	w.enter("changes")

	w.enter("days=5.12; kind=Open; who=Podatek; day_hours=9-13; access=appointments")
	w.book(5)
	w.do("days=5.12; entered=; remove")
	w.wantLost("5")
}

func TestAClosureWithoutAnEndAsksHowFarToWithdrawAndStaysInSight(t *testing.T) {
	w := newManager(t, town())
	w.book(2, 15)
	w.enter("days=23.11; kind=Closed; who=Kasa")
	w.enter("days=from 23.11; kind=Other; day_hours=from 9; end=For good")
	w.do("days=until further notice; kind=Closed; who=Podatki; changes")
	if w.m.Page(window).Focus != withdrawID {
		t.Fatalf("want the question, got:\n%s", w.text())
	}
	w.do("withdraw_week")
	w.wantText("29.11.2026")
	w.do("withdraw_until=4.12; changes")
	w.wantLost("2")
	w.do("keep=we withdraw them; apply")
	warnings := w.m.Warnings(window)
	if len(warnings) != 1 {
		t.Fatalf("got %+v, want one warning", warnings)
	}
	w.update(warnings[0].Remedies[0].Open)
	w.enter("days=23-27.11")
	if w.m.Warnings(window) != nil || len(w.entries()) != 3 {
		t.Errorf("got %+v, want the closure to have an end", w.entries())
	}
}

func TestEachChangeCanBeUndone(t *testing.T) {
	for _, steps := range []string{"days=2.12; kind=Closed", "entered=; days=2.12", "entered=; remove"} {
		for _, isOld := range []bool{false, true} {
			p := town()
			if isOld {
				p.Hours.Closures = []calendar.Closure{{Date: december(1), Reason: "Remont"}}
			}
			w := newManager(t, p)
			if !isOld {
				w.enter("days=1.12; kind=Closed; day_reason=Remont")
			}
			w.enter(steps)
			if strings.HasPrefix(steps, "entered") {
				w.wantCell("Whole", december(1), "8:00–16:00")
			}
			w.enter("undo")
			w.wantCell("Whole", december(1), "closed | Remont")
			w.wantCell("Whole", december(2), "8:00–16:00")
		}
	}
}

func TestAColleaguesChangeLosesNothingThatWasTyped(t *testing.T) {
	for want, command := range map[string]func(plan.CalendarEntry) office.Command{
		"just removed this entry": func(e plan.CalendarEntry) office.Command { return queue.RemoveEntry{Entry: e.ID, Version: e.Version} },
		"just changed this entry": func(e plan.CalendarEntry) office.Command {
			e.When = calendar.Between(december(8), december(8))
			return queue.SaveEntry{Entry: e}
		},
	} {
		for _, isHeard := range []bool{true, false} {
			w := newManager(t, town())
			w.enter("days=1.12; kind=Closed")
			w.do("entered=; day_reason=Remont; changes")
			w.applyCommand(command(w.entries()[0]))
			if isHeard {
				w.sendState()
			}
			theirs := w.office.Queue.Plan.Version()
			w.do("apply")
			w.wantText(want, "Remont")
			w.do("undo; apply")
			if w.office.Queue.Plan.Version() != theirs {
				t.Fatalf("%s: got %+v, want the colleague's change to stand", want, w.entries())
			}
			w.enter("changes")
			w.wantCell("Whole", december(1), "closed | Remont")
		}
	}
}

func TestAnotherEntryInterruptsOnlyIfItRaisesAQuestion(t *testing.T) {
	for day, interrupts := range map[int]bool{5: true, 12: false} {
		w := newManager(t, town())
		w.do("days=1-8.12; kind=Closed; changes")
		w.applyCommand(queue.SaveEntry{Entry: plan.CalendarEntry{
			ID: "duty", What: plan.OnDuty, Who: joined(subject{serviceKind, "pay"}), When: calendar.Between(december(day), december(day)), Hours: between(9, 12),
		}})
		w.sendState()
		if w.m.AtHome() != interrupts {
			t.Errorf("a duty on the %dth: back at the form: got %t, want %t", day, !interrupts, interrupts)
		}
	}
}

func TestEditingADesksBlockTakesItOverAndKeepsItsReason(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=1.12 10-12; kind=Somebody; who=Desk 3")
	e := w.entries()[0]
	e.ByDesk, e.Reason = true, "Szkolenie"
	w.applyCommand(queue.SaveEntry{Entry: e})
	w.sendState()
	w.do("entered=")
	w.wantText("Szkolenie")
	for _, steps := range []string{"days=2.12", "undo"} {
		w.enter(steps)
		if got := w.entries()[0]; got.ByDesk != (steps == "undo") || got.Reason != e.Reason {
			t.Errorf("%s: got %+v, want the reason, and ByDesk only after the undo", steps, got)
		}
	}
}

func TestAnAbsenceCanEndEarly(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=16.11-4.12; kind=Somebody; who=Desk 3")
	w.enter("entered=; days=16-20.11")
	w.wantCell("Whole", december(1), "8:00–16:00")
}

func TestAStoredSurpriseIsAskedAboutOnce(t *testing.T) {
	for _, c := range []struct {
		special, off, scope string
		day                 int // 0 if nothing is asked
	}{
		{special: "1-11.12", scope: "house", day: 6}, {off: "3-4.12", scope: "annex", day: 4},
		{special: "6.12"}, {special: "5-6.12"}, {special: "7-12.12"}, {special: "1-20.06.2026"}, {off: "7.12"}, {off: "5.11.2026"},
	} {
		p := town(withAnnex)
		for _, d := range calendartext.ParseDays(c.special, december(1)) {
			p.Hours.Special = append(p.Hours.Special, calendar.Special{Date: d, Hours: between(7, 13)})
		}
		for _, d := range calendartext.ParseDays(c.off, december(1)) {
			p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: d})
		}
		for button, want := range map[string]bool{"keep_open": true, "close_days": false} {
			w := newManager(t, p)
			if c.day > 0 {
				w.enter(button)
				if w.m.plan.On(december(c.day)).Site(plan.SiteID(c.scope)).Open != want {
					t.Errorf("%+v, %s: got it open: %t, want %t", c, button, !want, want)
				}
			}
			if got := w.m.UnexpectedOpeningWarning(window); !got.Empty() || w.has("surprise") {
				t.Errorf("%+v, %s: got %v, want no warning", c, button, got)
			}
		}
	}
}

func TestTheReviewSaysWhoGetsATimeBack(t *testing.T) {
	w := newManager(t, town())
	w.book(1, 2, 3, 4)
	w.enter("days=1-3.12; kind=Closed")
	w.office.Bookings.Bookings[0].Texted = true
	w.sendState()
	w.do("entered=; day_reason=Remont; changes")
	if w.has("restored") {
		t.Errorf("want nobody restored by a rewording, got:\n%s", w.text())
	}
	w.do("back; remove")
	w.wantText("stand again: 3.", "10:00 · restored")
	w.wantLost("2", "3")
	w.do("back; days=3-4.12; changes")
	w.wantText("stand again: 2.")
	w.wantLost("4", "2")
}

func TestAnEditorsComputerListsNoAppointments(t *testing.T) {
	w := newManager(t, town())
	w.book(1)
	w.do("days=1.12; kind=Closed; changes")
	w.wantLost("1")
	editors := window
	editors.IsEditorComputer = true
	if table, isShown := w.m.Page(editors).Block(displaced.TableID); isShown {
		t.Errorf("got the appointments %+v, want no list", table.Rows)
	}
}

func TestARefusalHalfwayLeavesNothingThatCannotBeUndone(t *testing.T) {
	for refused, left := range map[plan.Effect]int{plan.OtherHours: 1, plan.Closed: 2} {
		w := newManager(t, town())
		w.enter("days=5.12; kind=Open; who=Kasa; day_hours=9-13")
		w.do("days=1-15.12; kind=Other; by_weekday; day_hours 1=9-15; day_hours 6=closed; duty=No; changes")
		w.refuses = refused
		w.do("apply")
		if got := w.entries(); len(got) != left {
			t.Fatalf("%s is refused: got %+v, want %d entries", refused, got, left)
		}
		if refused == plan.Closed {
			w.wantText("The hours are saved, but")
			w.enter("undo")
		}
		if got := w.entries(); len(got) != 1 || got[0].What != plan.OnDuty {
			t.Errorf("%s is refused: got %+v, want only the duty", refused, got)
		}
	}
}

// A preview seats only the appointments on the dates that the change may affect.
func TestASeasonTakesAppointmentsOnDaysThatItDoesNotName(t *testing.T) {
	w := newManager(t, town())
	w.book(1, 2)
	for what, want := range map[plan.Effect]booking.ID{plan.Closed: "2", plan.OfferedOnly: "1"} {
		entry := plan.CalendarEntry{ID: "new", What: what, Who: joined(subject{serviceKind, "tax"}), When: calendar.Between(december(2), december(2))}
		w.m.env.Forbids = func(interface{ Kind() string }) *queue.Refusal { return nil }
		if lost := w.m.previewOf(change{to: entry}, quickPreview).lost; len(lost) != 1 || lost[0].ID != want {
			t.Errorf("%s: got the lost appointments %+v, want that of %s December", what, lost, want)
		}
	}
}
