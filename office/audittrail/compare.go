package audittrail

import (
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A fact is one audited value, with the path that says what it is about. Each command has a Rule
// that returns the facts which it may change. A member is one of the computers that replicate the
// log.

// Before holds the audited values from before a command. The office records every command like
// this:
//
//	before := audittrail.Look(o, command)
//	// apply the command
//	entries := before.Compare(o, command, at)
type Before struct {
	rule       Rule
	facts      []Fact
	plan       plan.Plan // set only for the commands that can change the plan
	by         queue.Actor
	previousAt queue.Moment // the time of the previous command
}

// Look captures the values that c may change. Call it before c is applied, and Compare afterwards.
func Look(o Office, c namedCommand) Before {
	b := Before{rule: ruleOf[c.Kind()], by: o.Queue.By, previousAt: o.Queue.Now}
	switch c.(type) {
	case queue.AdoptPlan, people.SetPINWithKey, people.SetFirstPIN:
		b.plan = o.Queue.Plan
	}
	if b.rule.facts != nil {
		b.facts = b.rule.facts(o, c)
	}
	return b
}

// Compare returns the audit entries for the changes that an accepted command made since Look.
func (b Before) Compare(o Office, c namedCommand, at queue.Moment) []queue.Traced {
	if b.rule.facts == nil { // the command is not audited
		return nil
	}

	entry := queue.Traced{At: at, Machine: b.by.Machine, Person: b.by.Person, What: c.Kind()}
	var entries []queue.Traced

	// add appends a copy of entry as it is at that time. The switch below may first change whom entry names.
	add := func(about, from, to string) {
		limit := maxValueLength
		if strings.HasPrefix(about, AboutCalendar) {
			limit = maxCalendarValue
		}

		entry.About = truncate(about, maxValueLength)
		entry.From = truncate(from, limit)
		entry.To = truncate(to, limit)
		entries = append(entries, entry)
	}

	// A few commands have further entries, or an author other than their sender.
	switch c := c.(type) {
	case queue.AdoptPlan:
		comparePlans(b.plan, o.Queue.Plan, o.Queue.AtLevel(feature.AuditByDate), add)
	case people.SetPINWithKey: // it may appoint a manager, by the recovery key and not as the signed-in person
		entry.Person = ""
		comparePlans(b.plan, o.Queue.Plan, o.Queue.AtLevel(feature.AuditByDate), add)
	case people.SetFirstPIN: // it may appoint a manager, who is its author
		entry.Person = string(c.Person)
		comparePlans(b.plan, o.Queue.Plan, o.Queue.AtLevel(feature.AuditByDate), add)
	case machines.InviteMachine: // sent by a member on behalf of a window's user
		entry.Machine = string(c.Invitation.By)
		entry.Person = c.Invitation.Person
	case machines.AdmitMachine: // sent by a member, for whoever made the invitation
		invitation, _ := o.Machines.Invitation(c.Invitation)
		if invitation.By != "" && o.Queue.AtLevel(feature.DetailedAudit) {
			entry.Machine = string(invitation.By)
			entry.Person = invitation.Person
		}
	case machines.BeginIncarnation:
		// The office starts anew after a restore, or a rescue from the loss of most members. Whatever
		// happened since the previous command may be lost, so that period is recorded as a gap.
		if b.previousAt < at && o.Queue.AtLevel(feature.DetailedAudit) {
			add(AboutGap, "", formatGap(queue.Interval{From: b.previousAt, To: at}))
		}
	case people.SignIn: // the author is the person who has just signed in, if the attempt succeeded
		entry.Person = o.signedIn(c)
	}

	// Record the facts that have changed or appeared.
	after := b.rule.facts(o, c)
	for _, f := range after {
		from := factValue(b.facts, f.About)
		switch {
		case from != f.Value:
			add(f.About, from, f.Value)
		case b.rule.always && !sawWeekToday(o, f.About, b.by, at):
			// Some commands are recorded even if nothing changed. The exception is a person's second
			// look at the same week of the appointment diary on one day.
			add(f.About, "", f.Value)
		}
	}

	// Record the facts that have disappeared.
	for _, f := range b.facts {
		if f.Value != "" && !hasFact(after, f.About) {
			add(f.About, f.Value, "")
		}
	}
	return entries
}

// factValue returns the value of a fact, or "" if there is none.
func factValue(facts []Fact, about string) string {
	for _, f := range facts {
		if f.About == about {
			return f.Value
		}
	}
	return ""
}

func hasFact(facts []Fact, about string) bool {
	return slices.ContainsFunc(facts, func(f Fact) bool { return f.About == about })
}

// signedIn returns the person who signed in, or "" if the attempt failed.
func (o Office) signedIn(c people.SignIn) string {
	if signInFacts(o, c)[0].Value == SignedIn {
		return string(c.Person)
	}
	return ""
}

// maxValueLength is the maximum length of a value in an entry, in bytes.
const maxValueLength = 300

// truncate cuts a text that is longer than limit bytes at a character boundary, and appends an
// ellipsis.
func truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}

	end := limit
	for !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + "…"
}
