package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// twoHalls is a desk of an office with another hall.
func twoHalls() *desktest.Desk {
	d := deskStates()["waiting"]()
	p := desktest.Plan()
	p.Revision = 2
	p.Halls = append(p.Halls, plan.Hall{ID: "up", Site: "s", Name: plan.Names{PL: "Piętro"}})
	d.Do(queue.AdoptPlan{Plan: p})
	return d
}

func TestAMessageToTheHall(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	if c := d.Screen().Choices; len(c) != 2 || !c[0].On || c[1].On || c[0].Detail.Key != "desk.shows_nothing" {
		t.Fatalf("the halls are %+v, want two without a message, the first ticked", c)
	}
	typeText(d, "Kasa czynna do 14")
	d.Press(Accept)
	m, shown := d.Office.Queue.Message("h", d.Now)
	if len(d.Refusals) > 0 || !shown || m.Text.PL != "Kasa czynna do 14" || m.Until.Since(d.Now) != 30*time.Minute {
		t.Fatalf("refused %v: %+v, want the message shown for 30 minutes", d.Refusals, m)
	}
	if _, shown := d.Office.Queue.Message("up", d.Now); shown {
		t.Error("another hall shows it, too")
	}
	d.Press(HallMessage)
	if c := d.Screen().Choices; c[0].Detail.Literal != "Kasa czynna do 14" || c[0].End.With["Time"] != "11:12" {
		t.Errorf("shown now is %+v, want the message until 11:12", c[0])
	}
	d.Press(ClearMessage)
	if _, shown := d.Office.Queue.Message("h", d.Now); shown || len(d.Refusals) > 0 {
		t.Errorf("the message stays, refused %v, want it cleared", d.Refusals)
	}
}

func TestAMessageToBothHallsForTheRestOfTheDay(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	typeText(d, "Winda nie działa")
	for range 3 {
		d.Press(Duration)
	}
	if got := controlOf(d, "duration").Rows[4]; !got.On || english(got.Text) != "rest of the day" {
		t.Errorf("the choice is %+v, want the rest of the day", got)
	}
	d.Send(SelectionMoved{1})
	d.Send(SelectionMoved{1})
	d.Press(Accept) // the other hall, too
	d.Press(Accept)
	for _, hall := range []plan.HallID{"h", "up"} {
		if m, shown := d.Office.Queue.Message(hall, d.Now); !shown || m.Until != desktest.At(1, 0, 0) {
			t.Errorf("%s, refused %v: %+v, want the message shown until midnight", hall, d.Refusals, m)
		}
	}
	d.Press(HallMessage)
	if got := d.Screen().Choices[0].End; got.Key != "desk.message_today" {
		t.Errorf("its end reads %+v, want the rest of the day", got)
	}
}

// A refused message is restored and the reason is shown.
func TestARefusedMessageIsNotLost(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	typeText(d, "Kasa czynna do 14")
	d.DefersAnswers = true
	d.Press(Accept)
	refusal := &queue.Refusal{Code: queue.UnknownHall, Facts: map[string]string{"hall": "h"}}
	d.Send(feed.Answered{Tag: d.InFlight[0].Tag, Answer: office.Answer{Refusal: refusal}})
	if f := fieldInUse(d); f.Text != "Kasa czynna do 14" || f.Label.Key != "refusal.unknown_hall" {
		t.Errorf("the question is %+v, want the text below the refusal", f)
	}
	d.Press(Cancel)
	if !d.Screen().StatusLine.IsHint {
		t.Error("Esc does not close the question")
	}
}

func TestAMessageNeedsWordsAndAHall(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	d.Press(Accept)
	if l := d.Screen().StatusLine; l.Text.Key != "deskforms.no_text" || len(d.Sent) > 1 {
		t.Errorf("an empty message is sent, or the question is gone: %+v", l)
	}
	typeText(d, strings.Repeat("ą", 200))
	d.Press(Accept)
	if f := fieldInUse(d); len([]rune(f.Text)) != 200 || f.Label.N != 60 || len(d.Sent) > 1 {
		t.Errorf("got %+v, want the whole text, 60 characters too many, and nothing sent", f)
	}
	typeText(d, strings.Repeat("ą", 140))
	d.Press(Accept)
	if len(d.Office.Queue.Messages) != 1 {
		t.Errorf("the longest message is not shown: %v", d.Refusals)
	}
}

// A message to two halls is two commands. It is restored if the second is refused.
func TestAMessageThatTheSecondHallRefusesIsNotLost(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	d.Send(ChoiceTaken{ID: "up"})
	typeText(d, "Winda nie działa")
	d.DefersAnswers = true
	d.Press(Accept)
	answerOne(d)
	refusal := &queue.Refusal{Code: queue.UnknownHall, Facts: map[string]string{"hall": "up"}}
	d.Send(feed.Answered{Tag: d.InFlight[0].Tag, Answer: office.Answer{Refusal: refusal}})
	if f := fieldInUse(d); f.Text != "Winda nie działa" || f.Label.Key != "refusal.unknown_hall" {
		t.Errorf("the question is %+v, want the text below the refusal", f)
	}
}

// Translations are optional.
func TestAMessageInOtherLanguages(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	typeText(d, "Kasa do 14")
	d.Press(MessageLanguage)
	typeText(d, "Cash desk until 14")
	for _, want := range []string{"", "Kasa do 14"} {
		d.Press(MessageLanguage)
		if fieldInUse(d).Text != want {
			t.Errorf("the key leads to %q, want %q", fieldInUse(d).Text, want)
		}
	}
	d.Press(MessageLanguage)
	d.Press(Note) // the draft and its language are kept
	d.Press(HallMessage)
	if f := fieldInUse(d); f.Text != "Cash desk until 14" {
		t.Errorf("got %+v, want the English text", f)
	}
	d.Press(Accept)
	m, _ := d.Office.Queue.Message("h", d.Now)
	if want := (plan.Names{PL: "Kasa do 14", EN: "Cash desk until 14"}); m.Text != want || len(d.Refusals) > 0 {
		t.Errorf("refused %v: %+v, want %+v", d.Refusals, m, want)
	}
}

// Polish is the fallback for all other languages.
func TestAMessageNeedsPolish(t *testing.T) {
	d := twoHalls()
	d.Press(HallMessage)
	d.Press(MessageLanguage)
	typeText(d, "No lift")
	d.Press(Accept)
	if f := fieldInUse(d); f.Label.Key != "deskforms.no_text" || f.Text != "" {
		t.Fatalf("got %+v, want an empty field below deskforms.no_text", f)
	}
	typeText(d, "Winda stoi")
	d.Press(Accept)
	m, _ := d.Office.Queue.Message("h", d.Now)
	if want := (plan.Names{PL: "Winda stoi", EN: "No lift"}); m.Text != want || len(d.Refusals) > 0 {
		t.Errorf("refused %v: %+v, want %+v", d.Refusals, m, want)
	}
}

func TestADeskShowsTheMessageOfItsOwnHall(t *testing.T) {
	d := twoHalls()
	shown := func() (texts []string) {
		for _, n := range d.Screen().Notices {
			if n.Glyph == "screen" {
				texts = append(texts, english(n.Text))
			}
		}
		return texts
	}

	d.ApplyUnchecked(queue.ShowMessage{Hall: "up", Text: plan.Names{PL: "Winda nie działa"}})
	d.ApplyUnchecked(queue.ShowMessage{Hall: "h", Text: plan.Names{PL: "Prosimy wyjść"}, Until: d.Now.Add(time.Minute)})
	if got := shown(); len(got) != 1 || got[0] != "Message in the hall: Prosimy wyjść" {
		t.Errorf("got the notices %q, want only the message of the desk's hall", got)
	}

	d.WaitInTicks(time.Minute)
	if got := shown(); got != nil {
		t.Errorf("got the notices %q after the message has ended, want none", got)
	}
}
