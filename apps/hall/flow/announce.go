package flow

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// The times of an announcement.
const (
	holdTime        = 9 * time.Second  // minimum time in large type: 8 s to read, plus drawing
	chimeTimeout    = 4 * time.Second  // timeout for a chime to be reported done
	sentenceTimeout = 15 * time.Second // and for each sentence after it
	freshFor        = 60 * time.Second // older calls are shown without a chime
	blinkFor        = 5 * time.Second  // then the light is steady
	blinkTime       = time.Second      // one light and one dark half
)

// together is how many calls too old for a chime are shown at once. A dozen may pile up during an
// outage; showing them singly would delay new calls until those were too old as well.
const together = 5

// phase is the announcer's state.
type phase int

const (
	resting  phase = iota // nothing to announce
	chiming               // the call is on the board, its chime is playing
	speaking              // the chime is over, the call is being spoken
	holding               // the call is on the board and acknowledged
)

// announcer announces calls in sequence. A new call joins the one on screen if both remain
// legible. It handles only timing; the model holds the calls.
type announcer struct {
	phase     phase
	calls     []uint64     // which are announced, oldest first
	last      int          // size of the latest batch
	since     queue.Moment // when that batch appeared
	fresh     bool         // they are announced, not only shown
	sentences int          // spoken after the latest chime
}

// effect is the effect of a transition.
type effect struct {
	show        int      // number of waiting calls to put on the board
	chime       bool     // and play their announcement
	acknowledge []uint64 // these calls were shown
	heard       bool     // and heard
	spoken      bool     // and spoken
}

// next makes one transition; the effect is nil if none is due. The parameter most limits how many
// calls are announced together.
func (a announcer) next(now queue.Moment, waiting []call, most int, sound bool, msg Msg) (announcer, *effect) {
	done, _ := msg.(ChimeDone)
	said, _ := msg.(SpeechDone)
	onBoard := now.Since(a.since)
	switch {
	case a.phase == chiming && done.Call == a.newest():
		return a.afterChime(), &effect{acknowledge: a.latest(), heard: done.Heard}
	case a.phase == chiming && onBoard >= chimeTimeout:
		return a.afterChime(), &effect{acknowledge: a.latest()}
	case a.phase == speaking && said.Call == a.newest():
		a.phase = holding
		return a, &effect{acknowledge: slices.Compact(slices.Clone(said.Spoken)), heard: true, spoken: true}
	case a.phase == speaking && onBoard >= chimeTimeout+time.Duration(a.sentences)*sentenceTimeout:
		a.phase = holding
		return a, &effect{}
	case a.phase == holding && onBoard >= holdTime:
		a.phase = resting
		return a, &effect{}
	case a.phase == holding && a.fresh && len(a.calls) < most && len(waiting) > 0 && old(now, waiting) == 0:
		return a.with(now, awaited(waiting, most-len(a.calls)), sound)
	case a.phase == resting && len(waiting) > 0:
		return begin(now, waiting, most, sound)
	}
	return a, nil
}

// afterChime keeps the board as it is while the calls are spoken.
func (a announcer) afterChime() announcer {
	if a.phase = holding; a.sentences > 0 {
		a.phase = speaking
	}
	return a
}

// begin starts the next announcement, or shows a batch of old calls. Old calls for which no desk
// is waiting, as when catching up after a restart, do not delay later ones.
func begin(now queue.Moment, waiting []call, most int, sound bool) (announcer, *effect) {
	if n := old(now, waiting); n > 0 {
		a := announcer{phase: holding, calls: numbers(waiting[:n]), since: now}
		if !slices.ContainsFunc(waiting[:n], func(c call) bool { return c.stands }) {
			a.phase = resting
		}
		unheard := slices.DeleteFunc(slices.Clone(waiting[:n]), func(c call) bool { return c.answered })
		return a, &effect{show: n, acknowledge: numbers(unheard)}
	}
	return announcer{}.with(now, awaited(waiting, most), sound)
}

// with adds calls to the current announcement.
func (a announcer) with(now queue.Moment, further []call, sound bool) (announcer, *effect) {
	n := len(further)
	a = announcer{phase: chiming, calls: append(slices.Clone(a.calls), numbers(further)...), last: n, since: now, fresh: true}
	if sound {
		return a, &effect{show: n, chime: true}
	}
	a.phase = holding
	return a, &effect{show: n, acknowledge: a.latest()}
}

// old counts the leading calls that get no chime: they are too old, their resident is awaited no
// longer, or this display announced them before it restarted.
func old(now queue.Moment, waiting []call) int {
	n := 0
	for n < min(len(waiting), together) && (waiting[n].answered || !waiting[n].stands || now.Since(waiting[n].at) > freshFor) {
		n++
	}
	return n
}

// awaited returns at most n of the leading calls, up to the first whose resident is awaited no longer.
func awaited(waiting []call, n int) []call {
	waiting = waiting[:min(len(waiting), n)]
	if over := slices.IndexFunc(waiting, func(c call) bool { return !c.stands }); over >= 0 {
		return waiting[:over]
	}
	return waiting
}

func numbers(calls []call) []uint64 {
	list := make([]uint64, len(calls))
	for i, c := range calls {
		list[i] = c.no
	}
	return list
}

// newest returns the last call being announced.
func (a announcer) newest() uint64 { return a.calls[len(a.calls)-1] }

// latest returns the latest batch of calls.
func (a announcer) latest() []uint64 { return a.calls[len(a.calls)-a.last:] }

// invites reports whether calls are being announced. Old calls are only shown.
func (a announcer) invites() bool { return a.fresh && a.phase != resting }

// announces reports whether this call is being announced.
func (a announcer) announces(call uint64) bool { return a.invites() && slices.Contains(a.calls, call) }

// blinks reports whether the announcement is still blinking.
func (a announcer) blinks(now queue.Moment) bool {
	return a.invites() && now.Since(a.since) < blinkFor
}

// dark reports whether the light of a call is in the dark half of its blinking. It depends
// on the time alone, so ticks that come too often cannot make it faster.
func (a announcer) dark(call uint64, now queue.Moment) bool {
	return a.blinks(now) && slices.Contains(a.latest(), call) && now.Since(a.since)%blinkTime >= blinkTime/2
}
