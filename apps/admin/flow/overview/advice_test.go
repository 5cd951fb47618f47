package overview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// adviser is a supervisor whose window also asks for advice.
type adviser struct {
	*supervisor
	tries int
}

// crowded has a long queue for identity cards at desk 1. The tax desk is busy.
func crowded(t *testing.T, lines ...string) *adviser {
	w := &adviser{supervisor: watch(t, slices.Concat(slices.Repeat([]string{"kiosk issues id-card"}, 9), []string{"desk 1 calls next"}, lines)...)}
	w.office.State.Machines.Level = office.Level
	w.sendState()
	w.wait(0)
	return w
}

// wait lets time pass without news, and answers what the window asks.
func (w *adviser) wait(d time.Duration) {
	w.update(feed.Tick{Now: w.m.now.Add(d)})
	m, intents := w.m.RequestAdvice(true)
	for w.m = m; len(intents) > 0; w.tries++ {
		w.update(intents[0].(SimulateAdvice).Run())
		w.m, intents = w.m.RequestAdvice(true)
	}
}

func (w *adviser) happens(c office.Command) {
	w.office.Do(c)
	w.sendState()
	w.wait(0)
}

func (w *adviser) wantOnPage(want string) {
	w.t.Helper()
	if text := w.pageText(); !strings.Contains(text, want) {
		w.t.Errorf("want %q on the page, got:\n%s", want, text)
	}
}

func (w *adviser) lacks(unwanted string) {
	w.t.Helper()
	if text := w.pageText(); strings.Contains(text, unwanted) {
		w.t.Errorf("want no %q on the page, got:\n%s", unwanted, text)
	}
}

var oneDesk = []string{"desk 2 works without residents", "desk 3 finishes", "desk 3 is left", "desk 4 is left"}

func TestOneClickAsksADeskAndTheOverviewTellsTheRest(t *testing.T) {
	w := crowded(t, oneDesk...)
	w.wantOnPage("Sprawy obywatelskie: 11 people are waiting. Open desk 2.\nThat would save about")
	w.press(whyID)
	w.wantOnPage("Nobody would wait noticeably longer")
	for _, d := range w.queue().Desks {
		if d.Taken() {
			w.lacks(d.Clerk)
		}
	}
	w.press(followID)
	w.wait(0)
	w.lacks("would save")
	w.wantOnPage("The request to desk 2 has been sent")
	w.wait(requestShownTimeout)
	w.wantOnPage("Its computer or its program is off")
	w.happens(queue.RequestShown{Desk: "d2"})
	w.wantOnPage("on the screen of desk 2")
	w.happens(queue.AnswerRequest{Desk: "d2", Yes: true})
	w.wantOnPage("Desk 2 has agreed")
	w.happens(queue.EndBreak{Desk: "d2"})
	w.wantOnPage("Desk 2 opened at")
	w.wait(requestEndedDuration)
	w.lacks("Desk 2 opened at")
}

func TestTheExplainedSavingIsThatOfItsTable(t *testing.T) {
	w := crowded(t, oneDesk...)
	a := &w.m.advisor.Advice
	a.Minutes, a.Effects = 45, []forecast.Effect{{Department: a.Department, Waiting: 11, Without: 57 * time.Minute, With: 16 * time.Minute}}
	w.press(whyID)
	w.wantOnPage("about 41 minutes")
}

func TestARequestCanEndWithoutADesk(t *testing.T) {
	for want, end := range map[string]func(*adviser){
		"Desk 2 cannot open now":             func(w *adviser) { w.happens(queue.AnswerRequest{Desk: "d2"}) },
		"The request expired at":             func(w *adviser) { w.wait(queue.RequestStands) },
		"The request to desk 2 is withdrawn": func(w *adviser) { w.press("withdraw:d2") },
	} {
		w := crowded(t, oneDesk...)
		w.press(followID)
		end(w)
		w.wantOnPage(want)
		if _, offered := w.m.Page(window).Item("withdraw:d2"); offered {
			t.Errorf("after %q, the request can still be withdrawn", want)
		}
	}
}

func TestOneClickTurnsHelpOnAndOff(t *testing.T) {
	w := crowded(t, "desk 2 calls next")
	w.lacks("can help")
	marked := officetest.Plan(func(p *plan.Plan) { p.Revision, p.Departments[2].CanHelp = 2, []plan.DepartmentID{"civil"} })
	w.happens(queue.AdoptPlan{Plan: marked})
	w.wantOnPage("“Kasa” can help.\nThat would save about")
	w.press(followID)
	w.wantOnPage("“Kasa” is helping “Sprawy obywatelskie”. Ordered")
	w.press("end_help:cash/civil")
	if len(w.sent) != 2 || len(w.queue().Overflows) != 0 {
		t.Errorf("got commands %v and overflows %v, want two commands and no overflow", w.sent, w.queue().Overflows)
	}
}

func TestAdviceWithALossCountsThePeople(t *testing.T) {
	w := crowded(t, oneDesk...)
	w.m.advisor.Advice.Effects = []forecast.Effect{
		{Department: "civil", Waiting: 7, Coming: 9, Without: 35 * time.Minute, With: 28 * time.Minute},
		{Department: "cash", Coming: 2, Without: 12 * time.Minute, With: 27 * time.Minute},
	}
	w.wantOnPage("People who would gain: 16; who would lose: 2.")
}

func TestAdviceDoesNotTakeThePlaceOfAnotherButton(t *testing.T) {
	w := crowded(t, oneDesk...)
	w.happens(queue.AskDesk{Desk: "d3"})
	if top := w.m.Page(window).Top; len(top) != 2 || top[1].ID != "advice" {
		t.Errorf("got notes %+v, want two with the advice last", top)
	}
}

func TestAdviceIsPutOffOrGoesFromUnderItsExplanation(t *testing.T) {
	w := crowded(t, oneDesk...)
	w.press(notNowID)
	w.wait(59 * time.Minute)
	w.lacks("Open desk 2")
	w.wait(time.Minute)
	w.press(whyID)
	w.happens(queue.BeginBreak{Desk: "d2", What: queue.Rest})
	w.wantOnPage("no longer holds")
}

func TestTrialsAreMadeOnlyForNewsAndSeldom(t *testing.T) {
	w := crowded(t, oneDesk...)
	for range 10 {
		w.happens(queue.PassTime{})
	}
	for range 10 {
		w.wait(SimulationInterval)
	}
	w.m = w.m.WithVisibility(false)
	w.happens(queue.PassTime{})
	w.wait(SimulationInterval)
	if w.tries != 2 {
		t.Errorf("got %d rounds of trials, want 2", w.tries)
	}
}

func TestAdviceIsThereOnReturn(t *testing.T) {
	for name, meanwhile := range map[string][]office.Command{
		"nothing happens":         nil,
		"time passes":             {queue.PassTime{}},
		"it goes, and comes back": {queue.BeginBreak{Desk: "d2", What: queue.Rest}, queue.EndBreak{Desk: "d2"}, queue.LeaveDesk{Desk: "d2"}},
	} {
		w := crowded(t, oneDesk...)
		w.m = w.m.WithVisibility(false)
		w.wait(time.Second)
		for _, c := range meanwhile {
			w.happens(c)
		}
		w.m = w.m.WithVisibility(true)
		w.wait(0)
		if !strings.Contains(w.pageText(), "Open desk 2") {
			t.Errorf("if %s while another page is shown, got no advice, want desk 2", name)
		}
	}
}

func TestAdviceIsAwayOnlyWhileTheConnectionIs(t *testing.T) {
	w := crowded(t, oneDesk...)
	w.m, _ = w.m.RequestAdvice(false)
	w.lacks("Open desk 2")
	w.wait(time.Second)
	w.wantOnPage("Open desk 2")
}

func TestAdviceThatSavesUnderAMinutePromisesNone(t *testing.T) {
	for _, saves := range []time.Duration{20 * time.Second, 0, -20 * time.Second} {
		w := crowded(t, oneDesk...)
		trial := w.m.advisor.Advice.Trial
		trial.Effects = []forecast.Effect{{Department: "civil", Waiting: 11, Without: time.Hour, With: time.Hour - saves}}
		w.update(AdviceSimulated{trial})
		w.wantOnPage("Open desk 2.\nThe program expects little gain from it.")
		w.lacks("would save")
	}
}

func TestHelpIsOfferedBesideAdviceToAskAnEmptyDesk(t *testing.T) {
	const insteadID = "help_instead"
	w := crowded(t, "desk 2 is left")
	w.press(insteadID)
	w.pick(helpersID, "cash")
	w.press(doID)
	w.wantCashCalls("id-card", "passport", "pay")
	for name, w := range map[string]*adviser{
		"a clerk sits at the desk": crowded(t, "desk 2 works without residents"),
		"nobody else is at work":   crowded(t, "desk 2 is left", "desk 3 finishes", "desk 3 is left", "desk 4 is left"),
		"help is on":               crowded(t, "desk 2 is left", "staff let cash help civil"),
	} {
		w.wantOnPage("Open desk 2.")
		if _, isOffered := w.m.Page(window).Item(insteadID); isOffered {
			t.Errorf("help is offered although %s", name)
		}
	}
}
