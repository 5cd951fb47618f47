package statusform

import (
	"slices"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/queue"
)

// This file has the section of the form about stepping away: when the clerk is back, what newcomers
// get in the meantime, and what kind of break it is.

// DurationRule returns the rule of Ctrl+K while the status dialog is open.
func DurationRule() part.Rule {
	return part.Rule{When: part.OnlyIf(offersDurations), Do: part.EditHandler(nextDuration)}
}

// durations holds the answers that Ctrl+K steps through.
var durations = []deskstatus.ReturnTime{deskstatus.In15, deskstatus.In30, deskstatus.AtHour, deskstatus.Unstated}

// offersDurations reports whether the office can store when the clerk is back.
func offersDurations(w part.Env) bool {
	if w.SupportsStatus() {
		return true
	}
	// An older office stores at most the end of a break. Any time but zero will do to ask whether it does.
	return !inputOf(w).IsDeparture() && w.Supports(queue.BeginBreak{Until: 1})
}

func nextDuration(w part.Env) {
	at := slices.Index(durations, inputOf(w).Back)
	setReturn(w, durations[(at+1)%len(durations)])
	w.EditInput(func(in *deskstatus.Input) { in.Hour = "" })
	if w.Dialog.Focus != remarkID {
		focusReturn(w)
	}
}

// returnOptions returns the answers to "when are you back?" that the trigger and the office allow.
func returnOptions(w part.Env) (all []deskstatus.ReturnTime) {
	if inputOf(w).Trigger == deskstatus.OnRequest {
		all = append(all, deskstatus.Serving)
	}
	if offersDurations(w) {
		all = append(all, deskstatus.In15, deskstatus.In30, deskstatus.AtHour)
	}
	return append(all, deskstatus.Unstated, deskstatus.NotToday)
}

// setReturn records when the clerk is back. A change to or from "not today" clears the policy for
// newcomers, since its options differ.
func setReturn(w part.Env, r deskstatus.ReturnTime) {
	w.EditInput(func(in *deskstatus.Input) {
		wasForDay := in.Back == deskstatus.NotToday
		isForDay := r == deskstatus.NotToday
		if isForDay != wasForDay {
			in.Newcomers = ""
		}
		in.Back = r
		in.ShowsErrors = false
	})
}

// focusReturn gives the keyboard to the field for the hour if the form has one, and otherwise to
// the choice of return times. Digits typed outside a field would select answers.
func focusReturn(w part.Env) {
	if inputOf(w).Back == deskstatus.AtHour {
		w.FocusOn(hourID)
	} else {
		w.FocusOn(backID)
	}
}

// addReturn adds the choice of return times, and the field for the hour if that is chosen.
func addReturn(w part.Env, f *part.Form) {
	in := inputOf(w)
	choose := func(r deskstatus.ReturnTime) {
		setReturn(w, r)
		focusReturn(w)
	}
	name := func(r deskstatus.ReturnTime) phrase.Text { return phrase.T("deskstatus.back." + string(r)) }
	label := "deskstatus.label_back"
	if in.Trigger == deskstatus.OnRequest { // the answers include staying
		label = "deskstatus.label_available"
	}
	f.Choice(backID, label, builder.OneOf(in.Back, choose, name, returnOptions(w)...))
	if in.Back != deskstatus.AtHour {
		return
	}

	hour := f.Field(hourID, phrase.T("deskstatus.label_hour"), in.Hour, func(text string) {
		w.EditInput(func(in *deskstatus.Input) {
			in.Hour = w.TruncateWithWarning(text, dialog.MaxNameBytes)
			in.ShowsErrors = false
		})
	})
	hour.Empty = phrase.Literal(w.FormatTime(w.BackAt(deskstatus.Absence{Back: deskstatus.AtHour})))
	if in.ShowsErrors && lacksHour(w) {
		hour.Error = phrase.T("pause.no_such_time")
	}
}

// lacksHour reports whether she has changed her absence, and its hour is unreadable or past.
func lacksHour(w part.Env) bool {
	in := inputOf(w)
	return in.IsTimed() && w.BackAt(in.Absence) == 0 && in.Absence != in.Original.Absence
}

// asksNewcomerPolicy reports whether the form asks what newcomers get. It does if some of her services would have no
// open desk, or if she has answered already.
func asksNewcomerPolicy(w part.Env) bool {
	switch in := inputOf(w); {
	case in.Back == deskstatus.NotToday:
		return in.Newcomers != "" || len(w.EndingWithShift()) > 0
	case in.IsTimed() && w.SupportsStatus():
		return in.Newcomers != "" || len(w.Office.StoppableAt(w.Seat.Desk, w.Now)) > 0
	}
	return false
}

// lacksNewcomerPolicy reports whether a clerk who will not be back today has yet to say what
// newcomers get. There is no default, since only she knows whether a colleague will come.
func lacksNewcomerPolicy(w part.Env) bool {
	in := inputOf(w)
	return in.Back == deskstatus.NotToday && in.Newcomers == "" && asksNewcomerPolicy(w)
}

func addNewcomerPolicy(w part.Env, f *part.Form) {
	if !asksNewcomerPolicy(w) {
		return
	}

	in := inputOf(w)
	label := "deskstatus.label_meanwhile"
	goesOn := deskstatus.PeopleWait // the option under which tickets are still issued
	chosen := in.Newcomers
	if in.Back == deskstatus.NotToday {
		label = "deskstatus.label_then"
		goesOn = deskstatus.TakenOver
	} else if chosen == "" {
		chosen = goesOn
	}

	name := func(m deskstatus.NewcomerPolicy) phrase.Text { return phrase.T("deskstatus.meanwhile." + string(m)) }
	set := w.InputSetter(func(in *deskstatus.Input, m deskstatus.NewcomerPolicy) { in.Newcomers = m })
	choice := f.Choice(newcomersID, label, builder.OneOf(chosen, set, name, goesOn, deskstatus.NoTickets))
	if in.ShowsErrors && lacksNewcomerPolicy(w) {
		choice.Error = phrase.T("deskstatus.choose_then")
	}
}

// breakKinds returns the two generic kinds, and then the plan's reasons.
func breakKinds(w part.Env) (all []builder.Option) {
	in := inputOf(w)
	add := func(b queue.Break, label, detail phrase.Text) {
		all = append(all, builder.Option{
			ID: string(b.What) + "/" + string(b.Why), Label: label, Detail: detail, On: in.BreakKind == b.What && in.BreakReason == b.Why,
			Choose: func() {
				w.EditInput(func(in *deskstatus.Input) {
					in.BreakKind = b.What
					in.BreakReason = b.Why
				})
			},
		})
	}

	name := func(kind queue.BreakKind) phrase.Text { return phrase.T("desk.break." + string(kind)) }
	for _, kind := range []queue.BreakKind{queue.Rest, queue.BackOffice} {
		add(queue.Break{What: kind}, name(kind), phrase.Text{})
	}

	for _, r := range w.Office.Plan.BreakReasons {
		b := queue.Break{What: queue.Rest, Why: r.ID}
		if r.Work {
			b.What = queue.BackOffice
		}
		add(b, phrase.Literal(r.Name.In(w.Lang)), name(b.What))
	}
	return all
}

// addBreak adds the kind of break and the remark.
func addBreak(w part.Env, f *part.Form) {
	in := inputOf(w)
	f.Select(kindID, "deskstatus.label_kind", breakKinds(w))
	remark := f.Field(remarkID, phrase.T("deskstatus.label_remark"), in.Remark, func(text string) {
		w.EditInput(func(in *deskstatus.Input) { in.Remark = w.TruncateWithWarning(text, dialog.MaxNameBytes) })
	})
	remark.KeepsTextOnFocus = true
}

// move lets the arrows choose the kind of break while the remark has the keyboard.
func move(w part.Env, by int) {
	if takesBreak(inputOf(w)) && w.Dialog.Focus == remarkID {
		all := breakKinds(w)
		at := slices.IndexFunc(all, func(o builder.Option) bool { return o.On })
		all[max(0, min(at+by, len(all)-1))].Choose()
	}
}

// claimsLetter sends what is typed to the remark, if the form has one. It claims the letter either way, so that
// no search begins.
func claimsLetter(w part.Env) bool {
	if takesBreak(inputOf(w)) {
		w.FocusOn(remarkID)
	}
	return true
}
