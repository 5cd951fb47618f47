package signage_test

import (
	"strings"
	"time"
	_ "time/tzdata"

	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// tester is what the helpers need of testing.T and rapid.T.
type tester interface {
	Helper()
	Fatalf(format string, args ...any)
}

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// at reads a local time, which may have seconds and a zone. One of November 2026 may begin with its
// day: "23 09:00".
func at(text string) queue.Moment {
	if text[2] == ' ' {
		text = "2026-11-" + text
	}
	for _, layout := range []string{"2006-01-02 15:04", "2006-01-02 15:04:05", "2006-01-02 15:04 -07"} {
		if t, err := time.ParseInLocation(layout, text, warsaw); err == nil {
			return queue.At(t)
		}
	}
	panic(text)
}

// scene is an office on Monday, 23 November 2026, at 7:00. It has the screen "hall" of its own, and
// "foyer" in the unit "culture".
type scene struct {
	*office.State
	t   tester
	now queue.Moment
	log []office.Envelope

	level int
}

func town() plan.Plan {
	p := officetest.Plan()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}, {ID: "sport", Name: plan.Names{PL: "Hala"}}}
	return p
}

func newScene(t tester) *scene {
	s := &scene{State: office.New(), t: t, now: at("23 07:00"), level: office.Level}
	s.must(queue.AdoptPlan{Plan: town()})
	s.must(signage.ReportScreen{Machine: "hall", Panel: signage.UsualPanel, Layout: signage.Beside})
	s.must(signage.ReportScreen{Machine: "foyer", Panel: signage.UsualPanel, Layout: signage.ContentAlone, Unit: "culture"})
	return s
}

// do sends a command from the machine that it speaks for.
func (s *scene) do(c office.Command) *queue.Refusal {
	s.t.Helper()
	e := office.Envelope{At: s.now, Origin: "m1", Client: "test", Seq: uint64(len(s.log) + 1), Level: s.level, Command: c}
	if own, is := c.(interface{ From() string }); is {
		e.Origin = own.From()
	}
	s.log = append(s.log, e)
	step := s.Apply(e)
	if step.Fault != "" {
		s.t.Fatalf("got %s, want none", step.Fault)
	}
	return step.Answer.Refusal
}

// must sends a command, and fails the test if it is refused.
func (s *scene) must(c office.Command) {
	s.t.Helper()
	if r := s.do(c); r != nil {
		s.t.Fatalf("%s was refused: %v", c.Kind(), *r)
	}
}

// refused sends a command, and fails the test unless it is refused with this code.
func (s *scene) refused(c office.Command, code queue.Code) {
	s.t.Helper()
	if r := s.do(c); r == nil || r.Code != code {
		s.t.Fatalf("%s: the answer is %v, want %s", c.Kind(), r, code)
	}
}

// wait advances the clock to a time in the format of [at], and fires the due timers.
func (s *scene) wait(until string) {
	s.now = at(until)
	s.must(queue.PassTime{})
	if s.Queue.Doubted() { // as the leader does once two clocks agree
		s.must(queue.ConfirmTime{})
		s.must(queue.PassTime{})
	}
}

// change modifies the edition that a test publishes.
type change func(*signage.Edition)

// notice returns a notice for all screens, with the changes applied.
func notice(title string, changes ...change) signage.Edition {
	e := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}}, Audience: signage.Audience{Everywhere: true}}
	for _, c := range changes {
		c(&e)
	}
	return e
}

func when(s signage.Schedule) change { return func(e *signage.Edition) { e.Schedule = s } }
func class(c signage.Class) change   { return func(e *signage.Edition) { e.Class = c } }
func priority(n int) change          { return func(e *signage.Edition) { e.Priority = n } }

func file(digit string) signage.File { return signage.File{Sum: strings.Repeat(digit, 64), Size: 100} }

func picture(digit string) change {
	return func(e *signage.Edition) {
		e.Content.Media = append(e.Content.Media, signage.Media{File: file(digit), Width: 800, Height: 600})
	}
}

// ref returns the reference to an item as it is, or to a new one.
func (s *scene) ref(id string) signage.Ref {
	item, _ := s.Signage.Item(signage.ItemID(id))
	return signage.Ref{Item: signage.ItemID(id), Revision: item.Revision}
}

// publish publishes a notice of the unit "culture", whose ID is its title.
func (s *scene) publish(title string, changes ...change) {
	s.t.Helper()
	s.must(signage.SaveItem{Ref: s.ref(title), Unit: "culture", Edition: notice(title, changes...), Phase: signage.Published})
}

func (s *scene) query(screen signage.ScreenID, m queue.Moment) signage.Query {
	found, _ := s.Signage.Screen(screen)
	return signage.Query{Screen: found, At: m, Zone: warsaw}
}

// shows checks the title in the foyer at a moment, or the reason if there is no slide.
func (s *scene) shows(moment, want string) signage.Showing {
	s.t.Helper()
	showing := s.Signage.What(s.query("foyer", at(moment)))
	got := string(showing.Reason)
	if showing.Slide != nil {
		got = showing.Slide.Content.Title.PL
	}
	if got != want {
		s.t.Fatalf("at %s the foyer shows %q, want %q", moment, got, want)
	}
	return showing
}

func (s *scene) verdict(q signage.Query, id string) signage.Verdict {
	for _, v := range s.Signage.Why(q).Items {
		if v.Item == signage.ItemID(id) {
			return v.Verdict
		}
	}
	return ""
}
