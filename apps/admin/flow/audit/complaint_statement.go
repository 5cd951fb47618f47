package audit

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/account"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// statementWriter turns the account of a ticket into a statement for a resident who complains of
// having been skipped. The account is the record of what happened to the ticket: its Steps, and in
// Ahead the tickets that were called before it.
//
// The statement opens with the answer to the complaint. Tables follow with the ticket's details,
// the tickets that were called before it, and its steps. A table's Share is the part of its width
// that the labels take.
type statementWriter struct {
	account.Account
	lang    string
	zone    *time.Location
	now     queue.Moment
	office  plan.Names
	screens []machines.Machine
}

func (m Model) statementWriter(a account.Account, lang string) statementWriter {
	return statementWriter{
		Account: a,
		lang:    lang,
		zone:    m.zone,
		now:     m.now,
		office:  m.plan.Name,
		screens: m.machines,
	}
}

// display returns the name by which people know a display. A display without a name of its own
// reports its computer's ID.
func (t statementWriter) display(reported string) string {
	for _, m := range t.screens {
		if string(m.ID) == reported {
			return m.Title()
		}
	}
	return reported
}

func (t statementWriter) document() screen.Document {
	s := t.statement()
	return screen.Document{Title: phrase.T("skipped.title", "Number", t.Number), Statement: &s}
}

func (t statementWriter) statement() screen.Statement {
	sentences := append(t.gapSentences(), t.answer()...)
	s := screen.Statement{
		Office:    phrase.Literal(t.office.In(t.lang)),
		Lead:      sentences[0],
		Body:      t.join(sentences[1:]...),
		Note:      phrase.T("skipped.note"),
		Shortened: phrase.T("skipped.shortened"),
		CreatedAt: phrase.T("skipped.made", "Time", t.dateAndClock(t.now)),
		Parts:     []screen.StatementPart{t.ticketPart()},
	}
	if len(t.Ahead) > 0 {
		s.Parts = append(s.Parts, t.calledEarlierPart())
	}
	s.Parts = append(s.Parts, t.stepsPart())
	return s
}

// join joins the sentences that are not empty.
func (t statementWriter) join(sentences ...phrase.Text) phrase.Text {
	return phrase.Literal(i18n.LocalizeAll(t.lang, slices.DeleteFunc(slices.Clone(sentences), phrase.Text.Empty)))
}

func (t statementWriter) dateAndClock(at queue.Moment) string {
	local := at.Time().In(t.zone)
	return local.Format(dateLayout) + ", " + phrase.Clock(local)
}

// clock formats a time, and adds its date unless that is the day of issue.
func (t statementWriter) clock(at queue.Moment) string {
	if calendar.DateOf(at.Time(), t.zone) != calendar.DateOf(t.Issued.Time(), t.zone) {
		return phrase.Clock(at.Time().In(t.zone)) + " (" + at.Time().In(t.zone).Format(dateLayout) + ")"
	}
	return phrase.Clock(at.Time().In(t.zone))
}

// gapSentences describes the periods for which data is missing. They come first in the statement,
// since the rest may be only a part of what happened.
func (t statementWriter) gapSentences() (all []phrase.Text) {
	for _, gap := range t.Gaps {
		from, to := gapTimes(gap, t.zone)
		all = append(all, phrase.T("skipped.gap", "From", from, "To", to))
	}
	return all
}

// answer returns the sentences that reply to the complaint, the most important first. Some may be
// empty.
func (t statementWriter) answer() []phrase.Text {
	order := phrase.T("skipped.nobody_first", "Number", t.Number)
	if len(t.Ahead) > 0 {
		order = phrase.Plural("skipped.went_first", len(t.Ahead), "Number", t.Number)
	}

	// These sentences come last, since they mention other tickets, and "it" would then be ambiguous.
	circumstances := t.join(append(t.disruptionSentences(), t.putFirstSentence(), t.byHandSentence())...)

	calls := t.Calls()
	missed := t.Unanswered()

	// silent is the index of the first step in which the resident was served without a call, or -1.
	silent := slices.IndexFunc(t.Steps, func(s account.Step) bool { return s.What == account.CameToDesk || s.What == account.NoTicket })

	switch {
	case len(calls) == 0 && silent >= 0:
		withoutCall := phrase.T("skipped.without_call", "Time", t.clock(t.Steps[silent].At))
		return []phrase.Text{order, withoutCall, t.endSentence(), circumstances}
	case len(calls) == 0:
		return []phrase.Text{order, phrase.T("skipped.never_called"), t.endSentence(), circumstances}
	case len(missed) > 0:
		lead := phrase.Plural("skipped.unanswered", len(missed), "Number", t.Number, "Time", t.clock(missed[0].At), "Desk", deskNumber(missed[0]))
		var earlier phrase.Text // a call that she answered, as before a transfer
		if calls[0].At < missed[0].At {
			earlier = phrase.T("skipped.called_earlier", "Time", t.clock(calls[0].At), "Desk", deskNumber(calls[0]))
		}
		lastMissed := missed[len(missed)-1]
		var again phrase.Text
		if i := slices.IndexFunc(calls, func(c account.Step) bool { return c.At > lastMissed.At }); i >= 0 {
			again = phrase.T("skipped.called_again", "Time", t.clock(calls[i].At))
		}
		return []phrase.Text{lead, t.displaysSummary(missed), earlier, again, t.endSentence(), order, circumstances}
	}

	called := phrase.T("skipped.was_called", "Time", t.clock(calls[0].At))
	return []phrase.Text{order, called, t.displaysSummary(calls), t.endSentence(), circumstances}
}

// disruptionSentences names each interruption, pause and alert of the ticket's wait.
func (t statementWriter) disruptionSentences() (all []phrase.Text) {
	for _, d := range t.Disruptions {
		when := phrase.T("skipped.since", "From", t.clock(d.From))
		if d.To != 0 && d.To <= t.now { // a later end is only announced
			when = phrase.T("skipped.between", "From", t.clock(d.From), "To", t.clock(d.To))
		}
		all = append(all, phrase.T("skipped.disruption."+d.Kind, "When", i18n.Localize(t.lang, when), "Service", d.Service.In(t.lang)))
	}
	return all
}

// putFirstSentence says how many of the tickets called earlier had been moved to the front by
// staff. It is empty if none had.
func (t statementWriter) putFirstSentence() (sentence phrase.Text) {
	if n := len(t.aheadFor(account.PutFirst)); n > 0 {
		return phrase.Plural("skipped.put_first", n)
	}
	return sentence
}

// byHandSentence says how many of the tickets called earlier were chosen by staff, so that their
// choice is not attributed to the rules. It is empty if none were.
func (t statementWriter) byHandSentence() (sentence phrase.Text) {
	if n := len(t.aheadFor(account.ByHand)) + len(t.aheadFor(account.AtDesk)); n > 0 {
		return phrase.Plural("skipped.by_hand", n)
	}
	return sentence
}

// aheadFor returns the tickets that went first for a reason. A reason that this release does not
// know, as from a member of another release, counts as none.
func (t statementWriter) aheadFor(why account.Why) (tickets []account.Ahead) {
	known := account.Whys()
	for _, a := range t.Ahead {
		if !slices.Contains(known, a.Why) {
			a.Why = account.Unexplained
		}
		if a.Why == why {
			tickets = append(tickets, a)
		}
	}
	return tickets
}

// displaysSummary sums up what the displays reported about the calls. A call without a report may
// still have been shown, so it never says "not shown".
func (t statementWriter) displaysSummary(calls []account.Step) phrase.Text {
	shown := 0
	spoken := 0
	for _, c := range calls {
		switch {
		case c.What == account.CalledAloud:
			return phrase.T("skipped.displays.aloud")
		case !c.Recorded: // the displays' reports were not kept
			return phrase.T("skipped.displays.not_recorded")
		case slices.ContainsFunc(c.Shown, func(s queue.Shown) bool { return s.Spoken }):
			spoken++
		}
		shown += min(1, len(c.Shown)) // a call counts once, however many displays showed it
	}

	switch {
	case shown == 0:
		return phrase.T("skipped.displays.none")
	case len(calls) > 1:
		return phrase.T("skipped.displays.several", "All", itoa(len(calls)), "Shown", itoa(shown), "Spoken", itoa(spoken))
	case spoken > 0:
		return phrase.T("skipped.displays.spoken")
	}
	return phrase.T("skipped.displays.shown")
}

// endSentence says how the ticket ended, or that it is still open.
func (t statementWriter) endSentence() phrase.Text {
	if t.Phase.Live() {
		return phrase.T("skipped.end.open")
	}

	for _, s := range slices.Backward(t.Steps) {
		switch s.What {
		case account.Served, account.Ended, account.Missed, account.Cancelled, account.GivenUp, account.Closed:
			return phrase.T("skipped.end."+string(s.What), "Time", t.clock(s.At))
		}
	}
	return phrase.Text{}
}

func (t statementWriter) ticketPart() screen.StatementPart {
	part := screen.StatementPart{Title: phrase.T("skipped.part_ticket"), Share: 0.4}
	add := func(label string, value phrase.Text) {
		part.Rows = append(part.Rows, [2]phrase.Text{phrase.T("skipped.fact." + label), value})
	}

	add("service", phrase.Literal(t.Service.In(t.lang)))
	add("issued", phrase.Literal(t.dateAndClock(t.Issued)))
	if t.Booked != 0 {
		add("booked", phrase.Literal(t.clock(t.Booked)))
	}
	if t.Told != nil {
		add("told", phrase.Wait(t.Told.From, t.Told.To))
	} else if t.Booked == 0 {
		add("told", phrase.T("skipped.fact.not_told"))
	}
	if calls := t.Calls(); len(calls) > 0 {
		add("waited", minutes(calls[0].At.Since(t.Issued)))
	}
	if t.Others > 0 {
		add("others", phrase.Plural("skipped.fact.others_called", t.Others))
	}
	return part
}

func minutes(d time.Duration) phrase.Text {
	if d < time.Minute {
		return phrase.T("skipped.fact.under_a_minute")
	}
	return phrase.Plural("common.minutes", int(d/time.Minute))
}

// calledEarlierPart has a row for each reason, so that sixty tickets take a few lines.
func (t statementWriter) calledEarlierPart() screen.StatementPart {
	part := screen.StatementPart{Title: phrase.T("skipped.part_first"), Share: 0.4}
	for _, why := range account.Whys() {
		var numbers []string
		for _, a := range t.aheadFor(why) {
			numbers = append(numbers, a.Number+"\u00a0("+phrase.Clock(a.At.Time().In(t.zone))+")")
		}
		if len(numbers) > 0 {
			reason := phrase.T("skipped.why."+string(why), "Number", t.Number)
			part.Rows = append(part.Rows, [2]phrase.Text{reason, phrase.Literal(strings.Join(numbers, ", "))})
		}
	}
	return part
}

// stepsPart has a row for the ticket's issue and for each later step.
func (t statementWriter) stepsPart() screen.StatementPart {
	part := screen.StatementPart{Title: phrase.T("skipped.part_course"), Share: 0.1}
	part.Rows = [][2]phrase.Text{{phrase.Literal(t.clock(t.Issued)), phrase.T("skipped.step.issued")}}
	for _, step := range t.Steps {
		texts := []phrase.Text{phrase.T("skipped.step."+string(step.What), "Desk", deskNumber(step), "Service", step.Service.In(t.lang))}
		if step.What == account.Called || step.What == account.Recalled {
			texts = append(texts, t.reports(step)...)
		}
		if step.Withdrawn {
			texts = append(texts, phrase.T("skipped.step.withdrawn"))
		}
		part.Rows = append(part.Rows, [2]phrase.Text{phrase.Literal(t.clock(step.At)), t.join(texts...)})
	}
	return part
}

// deskNumber returns the number of a step's desk, or a question mark if it is unknown.
func deskNumber(step account.Step) string {
	if step.Desk == 0 {
		return "?"
	}
	return itoa(step.Desk)
}

// minLateReportDelay is the delay from which a display's report is given with its own time.
const minLateReportDelay = time.Minute

// reports says what each display did with a call.
func (t statementWriter) reports(call account.Step) (all []phrase.Text) {
	switch {
	case !call.Recorded:
		return []phrase.Text{phrase.T("skipped.shown.not_recorded")}
	case len(call.Shown) == 0:
		return []phrase.Text{phrase.T("skipped.shown.none")}
	}

	names := map[string][]string{}
	for _, s := range call.Shown {
		how := "silently"
		name := t.display(s.Display)
		if s.Spoken {
			how = "spoken"
		} else if s.Sounded {
			how = "chimed"
		}
		if s.At.Since(call.At) >= minLateReportDelay {
			name = i18n.Localize(t.lang, phrase.T("skipped.shown.late", "Name", name, "Time", t.clock(s.At)))
		}
		names[how] = append(names[how], name)
	}

	for _, how := range []string{"spoken", "chimed", "silently"} {
		if len(names[how]) > 0 {
			all = append(all, phrase.T("skipped.shown."+how, "Names", strings.Join(names[how], ", ")))
		}
	}
	return all
}
