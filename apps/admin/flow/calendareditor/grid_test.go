package calendareditor

import (
	"testing"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestTodaysCellShowsWhatWasDoneAndWhatTheFormWouldDo(t *testing.T) {
	w := newManager(t, town())
	today := w.m.today()
	day, _ := queue.PlannedDay(w.m.plan, today, time.UTC)
	w.applyCommand(day)
	w.applyCommand(queue.StopService{Service: "passport"})
	w.sendState()
	const stop = " | No tickets from 10:42: Paszport"
	w.wantCell("Whole", today, "8:00–16:00"+stop)
	w.do("days=23.11; kind=Other; day_hours=8-14")
	w.wantCell("Whole", today, "8:00–14:00"+stop+" | not applied yet")
	w.do("changes")
	w.wantText("also holds for today")
	w.do("back; cancel")
	w.applyCommand(queue.Rescheduled(w.m.plan, w.office.Queue.Day, between(8, 13), time.UTC))
	w.sendState()
	w.wantCell("Whole", today, "8:00–13:00"+stop+" | changed for today")
}

func TestARestingServiceHasNoHours(t *testing.T) {
	w := newManager(t, town(func(p *plan.Plan) { p.Services[1].Resting = true }))
	w.wantCell("Paszport", december(1), english(phrase.T("offered.resting")))
}

func TestOfEndedEntriesOnlyASeasonStaysListed(t *testing.T) {
	w, past := newManager(t, town()), december(1).AddDays(-20)
	for _, what := range []plan.Effect{plan.Closed, plan.OfferedOnly} {
		w.applyCommand(queue.SaveEntry{Entry: plan.CalendarEntry{ID: plan.EntryID(what), What: what, Who: joined(subject{serviceKind, "pay"}), When: calendar.Between(past, past)}})
	}
	w.sendState()
	if len(w.block("entered").Rows) != 1 {
		t.Errorf("want one entry, got:\n%s", w.text())
	}
	w.wantText("Over, so closed now")
	w.do("entered=; remove")
	w.wantText("all its usual days again")
}

func TestAClickDoesNotMoveAnEntryThatWasOnlyLookedAt(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=1.12; kind=Closed")
	w.enter("entered=; month=2026-12-02/2026-12-02; kind=Closed")
	if len(w.entries()) != 2 {
		t.Errorf("got %+v, want two entries", w.entries())
	}
}

func TestAUnitsCalendarShowsWhatItsNoticeCloses(t *testing.T) {
	w, item := newManager(t, town()), signage.Item{}
	noon, _ := w.office.Bookings.Zone.Moment(december(1), 12*60)
	item.Unit, item.Live = "library", &signage.Edition{Content: signage.Content{Closes: true, At: noon}}
	w.office.Signage.Items = []signage.Item{item}
	w.sendState()
	w.wantCell("Biblioteka", december(1), "8:00–12:00")
}

func TestAClosureComesFirstAndContradictsNoAbsenceOrClosure(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=1.12 10-11; kind=Closed; day_reason=Zebranie")
	w.do("days=1.12; kind=Somebody; who=Desk 4")
	w.wantText("no entry is needed")
	w.enter("stand_ins=Desk 3")
	w.do("days=1.12; kind=Closed; who=Kasa")
	if w.has("meets") {
		t.Errorf("want no other entry cited, got:\n%s", w.text())
	}
	w.enter("changes")
	if got := english(w.block(monthID).Rows[8].Cells[1].Text); got != "closed: Kasa" {
		t.Errorf("got %q below the hours, want the closure", got)
	}
}

func TestADutyComesBeforeTheReasonOfItsClosedDay(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=1.12; kind=Closed; day_reason=Remont")
	w.enter("days=1.12; kind=Open; who=Paszport; day_hours=9-12")
	w.wantCell("Whole", december(1), "closed | 9–12: Paszport | Remont")
}
