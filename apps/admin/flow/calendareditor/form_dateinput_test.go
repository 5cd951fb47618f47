package calendareditor

import (
	"testing"

	"okienko/office/calendar"
	"okienko/test/kit/dayphrases"
)

func TestAnEntryTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		w := newManager(t, town())
		w.enter("days=" + p.Text + "; kind=Closed")
		if got := w.entries()[0].When.Bounds(); got != (calendar.Range{From: p.Ahead, To: p.Ahead}) {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}

func TestTheLastDayOfWithdrawingTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		w := newManager(t, town())
		w.book(15)
		w.do("days=until further notice; kind=Closed; who=Podatki; withdraw_until=" + p.Text + "; changes; keep=we withdraw them; apply")
		if got := w.entries()[0].WithdrawUntil; got != p.Ahead {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}

func TestTuesdayMorningClosesUntilNoon(t *testing.T) {
	w := newManager(t, town())
	w.do("days=wtorek rano; kind=Closed")
	if got := w.m.draft.entry; got.During != between(0, 12) || got.When.Bounds().To != w.m.today().AddDays(1) {
		t.Errorf("got %+v, want tomorrow until noon", got)
	}
	w.wantText("12:00")
}
