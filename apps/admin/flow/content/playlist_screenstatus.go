package content

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

// A playlist shows what the rules plan for a screen. Two notes above it say whether people will really
// see that: whether the screen works, and when it will next have no content (a "gap").

// screenHealth says what is known about whether the playlist's screen works.
type screenHealth int

const (
	healthUnknown screenHealth = iota // the playlist is for a later moment, or the screen may be switched off
	healthDead                        // it has stopped answering
	healthSilent                      // it has not reported yet, or this window has no contact
	healthBroken                      // it cannot show one of its items
	healthWorking
)

// healthOf returns a screen's health. reason is why it shows what it shows, by the rules.
func (sc *playlistPlayer) healthOf(display computers.Display, reason signage.Reason) screenHealth {
	switch {
	case sc.momentText != "":
		return healthUnknown
	case display.IsDead:
		return healthDead
	case reason == signage.Dark:
		return healthUnknown
	case !sc.office.env.IsConnected || !display.IsRunning || display.Status.InSetUp:
		return healthSilent
	case display.Status.Broken != "":
		return healthBroken
	}
	return healthWorking
}

// stateNote says whether the screen works, and what keeps it from simply playing the playlist.
func (pb *playlistPages) stateNote(screen signage.Screen) {
	reason, display := pb.playlist.round.why.Reason, pb.office.displays[screen.ID]
	health := pb.playlist.healthOf(display, reason)

	var contact, plan phrase.Text
	if reason != signage.ByList && reason != "" {
		plan = phrase.T("editor.reason." + string(reason))
	}
	switch health {
	case healthDead:
		contact = pb.monitor.deadText(display)
		plan = phrase.T("playlist.only_planned")
	case healthSilent:
		contact = phrase.T("playlist.silent")
	case healthBroken:
		contact = phrase.T("playlist.broken", "Title", display.Status.Broken)
	case healthWorking:
		contact = phrase.T("playlist.works")
	}
	if contact.Empty() && plan.Empty() {
		return
	}

	note := page.Block{Kind: page.Note, ID: "state", Glyph: "screen", Text: pb.office.sentences(contact, plan)}
	if health == healthDead || health == healthBroken || reason == signage.Emergency {
		note.Severity, note.Glyph = page.Warning, "warning"
	}
	pb.Add(note)
}

// gapHorizon is how far ahead the playlist looks for a time without content.
const gapHorizon = 7 * 24 * time.Hour

// nextGap returns the next period in which a screen is on but has no content, or the zero period. A
// gap that is already under way is left to stateNote. Until is zero if the gap outlasts the
// horizon.
func (ov *officeView) nextGap(q signage.Query) signage.Period {
	horizon := q.At.Add(gapHorizon)
	for _, p := range ov.signage.Timeline(q, horizon) {
		if p.Reason != signage.Nothing || p.From == q.At {
			continue
		}

		then := q
		then.At = p.From
		if ov.expectsData(then) {
			continue
		}
		if p.Until == horizon {
			p.Until = 0
		}
		return p
	}
	return signage.Period{}
}

// expectsData reports whether an item lacks data at a later time only because its source has not
// been asked yet. For example, today's weather is stale by Friday, but Friday will bring its own.
func (ov *officeView) expectsData(then signage.Query) bool {
	return slices.ContainsFunc(ov.signage.Why(then).Items, func(v signage.ItemVerdict) bool {
		if v.Verdict != signage.NoData {
			return false
		}
		item, _ := ov.signage.Item(v.Item)
		source, hasSource := ov.signage.Source(item.On(then.Screen).Live.Content.Source)
		return hasSource && source.Answered != 0 && source.Failing == 0
	})
}

// gapNote says when the screen will next be empty, and leads to that time.
func (pb *playlistPages) gapNote() {
	gap := pb.playlist.round.gap
	if gap.From == 0 {
		return
	}
	from := pb.office.momentInSentence(gap.From, exactTime)
	text := phrase.T("playlist.empty_from", "From", from)
	if gap.Until != 0 {
		text = phrase.T("playlist.empty_between", "From", from, "Until", pb.office.momentInSentence(gap.Until, exactTime))
	}

	pb.Warning(text, pb.Button("show_gap", phrase.T("attention.do_show"), func() {
		firstWholeMinute := queue.At(gap.From.Time().Add(time.Minute - time.Millisecond).Truncate(time.Minute))
		pb.playlist.momentText = pb.office.typedMoment(firstWholeMinute, exactTime)
	}))
}
