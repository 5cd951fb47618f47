package nav

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/queue"
)

type state = State[string, int]

func after(s *state, d time.Duration) { s.Update(feed.Tick{Now: s.now.Add(d)}) }

func tagOf(intents []any) string { return intents[0].(feed.Send).Tag }

// sending returns a state with the first of two commands on its way.
func sending() (s state, tag string) {
	s = New[string, int]("test", "home")
	tag = tagOf(s.Send(7, queue.CallNext{}, queue.CallNext{}))
	return s, tag
}

func says(t *testing.T, s state, key string) {
	t.Helper()
	if got := s.StatusLine().Text.Key; got != key {
		t.Errorf("it says %q, want %q", got, key)
	}
}

func TestPages(t *testing.T) {
	s := New[string, int]("test", "home")
	s.Open("a")
	s.Open("b")
	other := s
	other.Replace("c")
	p := s.CompletePage(page.Page{}, phrase.Literal)
	if depth, _ := Depth(p.Breadcrumbs[1].ID); p.Name != "b" || len(p.Breadcrumbs) != 2 || p.Breadcrumbs[1].Label.Literal != "a" || depth != 1 {
		t.Errorf("got the page %s under %v, want b under home and a", p.Name, p.Breadcrumbs)
	}
	other.Open("a")
	other.Back()
	if !other.AtHome() {
		t.Errorf("got the trail %v, want it empty", other.stack)
	}
}

func TestOnlyGoodNewsPasses(t *testing.T) {
	var s state
	s.Inform(phrase.T("good"))
	after(&s, time.Second)
	says(t, s, "good")
	after(&s, noticeDuration)
	says(t, s, "")
	s.Warn(phrase.T("bad"))
	after(&s, time.Hour)
	says(t, s, "bad")
}

func TestAJobGoesOnAfterALateAnswer(t *testing.T) {
	s, tag := sending()
	s.Update(feed.Answered{Tag: tag, TimedOut: true})
	s.Open("elsewhere")
	after(&s, time.Minute)
	says(t, s, "sending.late")
	if s.Send(8, queue.CallNext{}) != nil {
		t.Error("a second job was sent during the first, want it refused")
	}
	_, next := s.Update(feed.Answered{Tag: tag})
	if o, _ := s.Update(feed.Answered{Tag: tagOf(next)}); !o.Done || o.Job != 7 || len(o.Answers) != 2 || s.Busy() {
		t.Errorf("got the outcome %+v, want job 7 done with two answers", o)
	}
	says(t, s, "")
}

func TestAnAnswerThatNeverComesBlocksNothing(t *testing.T) {
	s, tag := sending()
	s.Update(feed.Answered{Tag: tag, TimedOut: true})
	after(&s, CommandTimeout)
	says(t, s, "sending.lost")
	if other := s; other.Send(8, queue.CallNext{}) == nil {
		t.Error("the next job was refused after the timeout, want it sent")
	}
	if o, next := s.Update(feed.Answered{Tag: tag}); o.Done || next != nil {
		t.Error("the rest is sent after the user was told to repeat it")
	}
	says(t, s, "sending.partly")
}

func TestARefusalEndsTheJob(t *testing.T) {
	s, tag := sending()
	o, next := s.Update(feed.Answered{Tag: tag, Answer: office.Answer{Refusal: &queue.Refusal{Code: queue.TooOld}}})
	if o.Done || next != nil || s.Busy() {
		t.Errorf("got the outcome %+v and the intents %v, want a job that has ended undone", o, next)
	}
	says(t, s, "refusal."+string(queue.TooOld))
}

func TestNothingIsSentWithoutContact(t *testing.T) {
	var s state
	s.Update(feed.Contact{})
	if s.Send(1, queue.CallNext{}) != nil {
		t.Error("a job was sent without contact, want it refused")
	}
	says(t, s, "sending.offline")
	s.Update(feed.Contact{Current: true})
	says(t, s, "")
}

func TestATopicLastsAsLongAsItsNotice(t *testing.T) {
	const question Topic = "question"
	for name, c := range map[string]struct {
		next func(*State[string, int])
		want bool
	}{
		"contact is back":      {func(s *State[string, int]) { s.Update(feed.Contact{Current: true}) }, true},
		"another notice":       {func(s *State[string, int]) { s.Inform(phrase.Literal("Done")) }, false},
		"another page":         {func(s *State[string, int]) { s.Open("inner") }, false},
		"its topic is cleared": {func(s *State[string, int]) { s.ClearNoticeAbout(question) }, false},
	} {
		s := New[string, int]("test", "home")
		s.SetNoticeAbout(question, page.Warn("place.line_sure"))
		c.next(&s)
		if got := s.HasNoticeAbout(question); got != c.want {
			t.Errorf("%s: got the question %v, want %v", name, got, c.want)
		}
	}
}
