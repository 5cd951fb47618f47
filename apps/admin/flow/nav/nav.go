// Package nav holds the state that every section of a window needs: its stack of pages, the notice
// in its status line, and the commands that await an answer from the office. The commands of one
// user action are called a job.
package nav

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/queue"
)

// State is a section's page stack, notice and pending job. It is a value: changing a copy leaves
// the original as it was. P names the pages, and J is whatever the section must remember about a
// job until the office has answered.
type State[P ~string, J any] struct {
	name      string // begins the tags of the commands
	home      P      // the first page
	stack     []P    // the pages above home; the last one is shown
	notice    page.StatusLine
	noticeAt  queue.Moment
	topic     Topic // of the notice
	now       queue.Moment
	isOffline bool
	sent      int // how many commands were sent; it numbers their tags
	pending   pendingJob[J]
}

// New returns a state at its first page. The name begins the tags of its commands, and must be
// unique in the window.
func New[P ~string, J any](name string, home P) State[P, J] {
	return State[P, J]{name: name, home: home}
}

// Current returns the page that is shown.
func (s State[P, J]) Current() P {
	if s.AtHome() {
		return s.home
	}
	return s.stack[len(s.stack)-1]
}

// AtHome reports whether the first page is shown.
func (s State[P, J]) AtHome() bool { return len(s.stack) == 0 }

// Contains reports whether p is the current page or one of the pages below it.
func (s State[P, J]) Contains(p P) bool { return p == s.home || slices.Contains(s.stack, p) }

// Open shows p above the current page. If p is already in the stack, Open returns to it instead.
// Like every change of page, it clears the notice.
func (s *State[P, J]) Open(p P) {
	if s.Contains(p) {
		s.setStack(s.stack[:slices.Index(s.stack, p)+1])
		return
	}
	s.setStack(append(slices.Clip(s.stack), p))
}

// Replace shows p instead of the current page, as the next step of a task.
func (s *State[P, J]) Replace(p P) {
	s.Back()
	s.Open(p)
}

// Back returns to the page below.
func (s *State[P, J]) Back() { s.setStack(s.stack[:max(0, len(s.stack)-1)]) }

// GoHome returns to the first page.
func (s *State[P, J]) GoHome() { s.setStack(nil) }

func (s *State[P, J]) setStack(stack []P) {
	s.stack = stack
	s.ClearNotice()
}

// noticeDuration is how long a notice that is not a warning is shown.
const noticeDuration = 12 * time.Second

// Inform shows a notice that disappears after a few seconds.
func (s *State[P, J]) Inform(t phrase.Text) { s.SetNotice(page.StatusLine{Text: t}) }

// Warn shows a notice that stays until the page changes or [State.ClearNotice] is called.
func (s *State[P, J]) Warn(t phrase.Text) {
	s.SetNotice(page.StatusLine{Severity: page.Warning, Text: t})
}

// SetNotice acts like [State.Inform] or [State.Warn], depending on the line's severity.
func (s *State[P, J]) SetNotice(l page.StatusLine) { s.SetNoticeAbout("", l) }

// Topic says what a notice is about, so that a section can recognise the notice later. For example,
// a button that must be pressed twice acts only while its own question is shown. Most notices have
// no topic.
type Topic string

// NoContact is the topic of a notice that the office is out of reach. Such a notice disappears once
// contact is back.
const NoContact Topic = "no_contact"

// SetNoticeAbout is like [State.SetNotice], and gives the notice a topic.
func (s *State[P, J]) SetNoticeAbout(topic Topic, l page.StatusLine) {
	s.notice = l
	s.noticeAt = s.now
	s.topic = topic
}

// HasNoticeAbout reports whether a notice with this topic is shown.
func (s State[P, J]) HasNoticeAbout(topic Topic) bool { return s.topic == topic }

// ClearNoticeAbout removes the notice if it has this topic.
func (s *State[P, J]) ClearNoticeAbout(topic Topic) {
	if s.HasNoticeAbout(topic) {
		s.ClearNotice()
	}
}

// ClearNotice removes the notice.
func (s *State[P, J]) ClearNotice() {
	s.notice = page.StatusLine{}
	s.topic = ""
}

// StatusLine returns the notice, or else the progress of the pending job. It is empty if there is
// neither.
func (s State[P, J]) StatusLine() page.StatusLine {
	switch {
	case !s.notice.Text.Empty() || !s.Busy():
		return s.notice
	case s.pending.state == commandLate:
		return page.Warn("sending.late")
	}
	return page.StatusLine{Text: phrase.T("sending.running")}
}

// CompletePage adds the breadcrumbs to a page, and fills in its name, title and status line where
// they are empty.
func (s State[P, J]) CompletePage(p page.Page, title func(P) phrase.Text) page.Page {
	if p.Name == "" {
		p.Name = string(s.Current())
	}
	if p.Title.Empty() {
		p.Title = title(s.Current())
	}
	if p.Line.Text.Empty() {
		p.Line = s.StatusLine()
	}
	pages := append([]P{s.home}, s.stack...)
	for i, below := range pages[:len(pages)-1] {
		p.Breadcrumbs = append(p.Breadcrumbs, page.Button(breadcrumbPrefix+strconv.Itoa(i), title(below), ""))
	}
	return p
}

// breadcrumbPrefix begins the ID of a breadcrumb. The page's position in the stack follows, as in
// "path:0" for the first page.
const breadcrumbPrefix = "path:"

// Depth returns how many pages lie below the page of the breadcrumb with this ID, or false if the
// ID is not a breadcrumb's. The window goes there by pressing Back, so that each page can clean up
// or ask for confirmation.
func Depth(id string) (int, bool) {
	digits, found := strings.CutPrefix(id, breadcrumbPrefix)
	n, err := strconv.Atoi(digits)
	return n, found && err == nil
}
