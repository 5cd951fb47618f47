package calendareditor

import (
	"slices"

	"okienko/office/plan"
)

// An entry has an effect, such as a closure, and subjects: the buildings, services or desks to which it
// applies. Not every effect suits every subject, and exceptions must lie within the subjects. This file
// keeps the form's choices consistent when the user changes one of them. The scope is the subject whose
// calendar is shown, from which a new entry's subject is proposed.

// chooseEffect sets the form's effect, and drops the subjects to which that effect cannot apply. If
// none of the chosen subjects is left, the user has to choose again.
func (m *Model) chooseEffect(what plan.Effect) {
	f := &m.form
	isStillDefault := f.what != "" && slices.Equal(f.who, m.defaultWho(f.what))
	if f.who == nil || isStillDefault {
		f.who = m.defaultWho(what)
	}

	if f.what != what && f.what != "" { // the access that was chosen for one effect does not carry over
		f.set(accessID, "")
	}
	f.what = what
	m.setWho(filter(f.who, func(s subject) bool { return canApplyTo(what, s) }))

	if f.givesHours() && f.text(hoursID) == "" {
		f.set(hoursID, f.text(duringID))
	}
}

// toggleWho adds or removes one of the entry's subjects. An added subject replaces the subjects
// that contain it, and the subjects that it contains.
func (m *Model) toggleWho(ticked subject) {
	list := toggled(m.form.who, ticked)
	if slices.Contains(list, ticked) {
		list = filter(list, func(s subject) bool {
			// A building may stay ticked beside the whole office: the entry's hours then replace that building's own week.
			isBeside := ticked.is(officeKind) && s.is(siteKind) && m.form.givesHours()
			isUnrelated := !s.is(officeKind) && !s.isWithin(m.plan, ticked) && !ticked.isWithin(m.plan, s)
			return s == ticked || isBeside || isUnrelated
		})
	}
	m.setWho(list)
}

// setWho sets the entry's subjects, and drops the exceptions and stand-ins that no longer fit them.
func (m *Model) setWho(list []subject) {
	f := &m.form
	f.who = list
	f.except = filter(f.except, among(m.possibleExceptions()))
	f.standIns = filter(f.standIns, func(s subject) bool { return !slices.Contains(list, s) })
}

// chooseScope shows another subject's calendar. If a new entry still has the subject that was
// proposed for the previous scope, it gets the subject proposed for s.
func (m *Model) chooseScope(s subject) {
	f := &m.form
	isNewEntry := f.what != "" && f.old.ID == ""
	follows := isNewEntry && f.except == nil && slices.Equal(f.who, m.defaultWho(f.what))

	m.scope = s
	if follows {
		m.setWho(m.defaultWho(f.what))
		m.compose()
	}
}
