// Package pause is the part of the desk that pauses new tickets, shows that they are stopped, and
// resumes them.
//
// A stop ends the issuing of tickets for a service. A pause is a stop that keeps the service's
// appointments, while any other stop withdraws them.
package pause

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// Rule returns the rule of an action that pauses or resumes tickets.
func Rule(a action.Action) part.Rule {
	switch a {
	case action.PauseTickets:
		return part.Rule{When: part.WhileWorking(mayPause), Command: samplePause, Do: part.EditHandler(openForm)}
	case action.ResumeTickets:
		return part.Rule{When: part.WhileWorking(part.OnlyIf(mayResume)), Command: sampleResume, Do: resume}
	}
	return part.Rule{}
}

// Prompt returns the prompt of the dialog that pauses tickets.
func Prompt(kind dialog.Kind) part.Prompt {
	if kind != dialog.Pause {
		return part.Prompt{}
	}
	return part.Prompt{Form: form, Choices: choices, Move: move, Accept: accept}
}

// FillScreen adds the notices of stopped tickets. If only the clerk's own break stops them, her
// panel already says so, and she gets just the key that resumes them.
func FillScreen(w part.Env, s *viewmodel.Screen) {
	isExplicit := func(stop queue.Stop) bool { return !stop.ByDesks } // not merely the result of clerks' stepping away
	switch {
	case w.Dialog.Kind == dialog.Pause: // no notice beside the open form
	case w.BreakStopsTickets() && !slices.ContainsFunc(ownStops(w), isExplicit):
		s.Items = append(s.Items, w.Button(action.ResumeTickets))
	default:
		s.Notices = append(s.Notices, notice(w)...)
	}
	s.Notices = append(s.Notices, helpedStopNotices(w)...)
}

// StatusButtons returns the button that resumes tickets, while the status line says that Next has
// skipped those who wait.
func StatusButtons(w part.Env) []screen.Item {
	if w.Status.Text.Key != part.OnlyInterrupted || !mayResume(w) {
		return nil
	}
	return []screen.Item{w.Button(action.ResumeTickets)}
}

func mayPause(w part.Env) (phrase.Text, bool) {
	switch {
	case !w.SupportsPause():
		return phrase.T("pause.needs_upgrade"), false
	case len(pausable(w)) > 0:
		return phrase.Text{}, true
	}
	// Nothing can be paused here. The reason depends on whether any of her services still issues tickets.
	for _, id := range w.Desk().Services {
		if w.Office.Refuses(id, w.Now) == nil {
			return phrase.T("refusal." + string(queue.ServedElsewhere)), false
		}
	}
	return phrase.T("pause.none_issued"), false
}

// samplePause returns a command that serves only to check the right.
func samplePause(w part.Env) office.Command {
	return queue.StopService{Desk: w.Seat.Desk, Pause: true}
}

// ownStops returns the stops of this clerk's services.
func ownStops(w part.Env) (stops []queue.Stop) {
	for _, id := range w.Desk().Services {
		if stop, stopped := w.Office.Stopped(id, w.Now); stopped && w.Office.Day.Open && w.Office.Serves(w.Seat.Desk, id, w.Now) {
			stops = append(stops, stop)
		}
	}
	return stops
}

// resumable returns the stops that a desk may end. An office without pauses does not know whose a stop is, so there
// the clerk's rights alone decide.
func resumable(w part.Env) []queue.Stop {
	return slices.DeleteFunc(ownStops(w), func(stop queue.Stop) bool { return w.SupportsPause() && !stop.IsByClerk() })
}

func mayResume(w part.Env) bool { return len(resumable(w)) > 0 }

func resumeCommands(w part.Env) (commands []office.Command) {
	for _, stop := range resumable(w) {
		c := queue.ResumeService{Service: stop.Service}
		if stop.IsByClerk() {
			c.Desk = w.Seat.Desk
		}
		commands = append(commands, c)
	}
	return commands
}

// sampleResume returns a command that serves only to check the right.
func sampleResume(w part.Env) office.Command {
	if commands := resumeCommands(w); len(commands) > 0 {
		return commands[0]
	}
	return nil
}

func resume(w part.Env) []part.Intent { return w.Send(resumeCommands(w)...) }

// notice returns the notice of this desk's stopped services, if there are any. It appears at every
// desk of a stopped service, so that a clerk who returns, or her stand-in, does not wait in vain.
func notice(w part.Env) []viewmodel.Notice {
	n := viewmodel.Notice{Glyph: "pause"}
	stops := resumable(w)
	canResume := len(stops) > 0
	if canResume {
		n.Button = w.Button(action.ResumeTickets)
		n.AlwaysVisible = true       // or a small window would have no way to resume
		if len(w.CallOrder()) == 0 { // only then, since on the bar a warning would hide who waits
			n.Severity = viewmodel.Warning
		}
	} else {
		stops = ownStops(w)
	}
	if len(stops) == 0 {
		return nil
	}

	first := stops[0]
	what := w.ServiceName(first.Service).Literal
	if len(stops) > 1 {
		what = w.JoinTexts(phrase.Plural("kiosk.matters", len(stops))).Literal
	}
	switch {
	case slices.ContainsFunc(stops, func(stop queue.Stop) bool { return stop.NoEnd || stop.Until != first.Until }):
		n.Text = phrase.T("pause.notice", "What", what)
	case first.Until == 0:
		n.Text = phrase.T("pause.notice_today", "What", what)
	default:
		n.Text = phrase.T("pause.notice_until", "What", what, "Time", w.FormatTime(first.Until))
	}

	n.Detail = phrase.Literal(first.Reason.In(w.Lang))

	// A stop that is not a pause has also withdrawn the service's appointments.
	withdraws := func(stop queue.Stop) bool { return !stop.Pause && len(w.Office.Plan.OffersOf(stop.Service)) > 0 }
	if canResume && slices.ContainsFunc(stops, withdraws) {
		n.Detail = phrase.T("pause.restores")
	}
	return []viewmodel.Notice{n}
}
