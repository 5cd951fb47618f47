package cancelform

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Form asks which announcements to mark as cancelled, or to restore. A concert, for example, may
// have both a poster and a row in a programme. Only the editor knows which belong together, so the
// form ticks just its subject: the announcement for which it was opened. For restoring, it also
// ticks what was cancelled at the same moment.
type Form struct {
	Remark string // as typed

	IsForOneDay bool   // the ticked items that have no end are cancelled only for Day
	Day         string // as typed

	item    signage.ItemID
	subject string   // the Key of the subject; empty for a whole programme
	restore bool     // the form restores instead of cancelling
	ticked  []string // the Keys of the ticked announcements
}

// New returns the form for an item. For a programme, row is the [Key] of a row, or "" to choose
// among all rows. The second result reports whether there is anything to cancel or restore.
func New(o Env, i signage.Item, row string, restore bool) (Form, bool) {
	f := Form{item: i.ID, subject: row, restore: restore}
	if shownContent(i).Kind != signage.Events { // only a programme has rows
		f.subject = Key(signage.Announcement{Item: i})
	}
	f.ticked = []string{f.subject}

	subjects := f.subjects(o)
	if restore && len(subjects) > 0 {
		for _, a := range f.others(o) {
			if at := cancelledAt(a.Announcement); at != 0 && at == cancelledAt(subjects[0]) {
				f.ticked = append(f.ticked, Key(a.Announcement))
			}
		}
	}
	return f, len(subjects) > 0
}

// cancelledAt returns when an announcement was marked as cancelled, or zero if that is not known.
// No time is stored for a row without a remark. If the programme's last change altered only
// cancellations, and the row was not cancelled before that change, then that change cancelled it,
// and its time is returned.
func cancelledAt(a signage.Announcement) queue.Moment {
	if at := a.Remark().At; at != 0 {
		return at
	}

	i := a.Item
	if !a.IsRow() {
		return i.Cancelled.At
	}
	if i.Before == nil || !i.DiffersOnlyInMarks(*i.Before) {
		return 0
	}
	beforeLastChange := a
	beforeLastChange.Item.Version = *i.Before
	if beforeLastChange.IsCancelled() {
		return 0
	}
	return i.Changed
}

// IsOutdated reports whether the form's subject has changed, ended, or been cancelled or restored
// by somebody else.
func (f Form) IsOutdated(o Env) bool { return len(f.subjects(o)) == 0 }

// isForProgramme reports whether the editor chooses among all the rows of a programme.
func (f Form) isForProgramme() bool { return f.subject == "" }

// Restores reports whether the form restores announcements, rather than cancelling them.
func (f Form) Restores() bool { return f.restore }

// ActionID names the form's action: "call_off" or "reinstate".
func (f Form) ActionID() string {
	if f.restore {
		return "reinstate"
	}
	return "call_off"
}

// Label returns the title of the page, which is also the label of the buttons that open and send
// the form.
func (f Form) Label() phrase.Text { return phrase.T("calloff.do." + f.ActionID()) }

// canChange reports whether the form's action applies to a. Only what is cancelled, wholly or for
// one day, can be restored. Only what is not cancelled can be cancelled, and a floor plan never
// can.
func (f Form) canChange(a signage.Announcement) bool {
	if f.restore {
		return a.IsCancelled() || a.HasCancelledDay()
	}
	isFloorPlan := shownContent(a.Item).Kind == signage.Map && isUndated(a) // a map with a date may be of a fair or a race
	return !a.IsCancelled() && !isFloorPlan
}

// subjects returns the announcements for which the form was opened, as far as its action applies to
// them: an item, one row, or the rows of a whole programme.
func (f Form) subjects(o Env) []signage.Announcement {
	item, _ := o.Signage.Item(f.item)
	return slices.DeleteFunc(o.announcements(item), func(a signage.Announcement) bool {
		isSubject := f.isForProgramme() || Key(a) == f.subject
		return !isSubject || !f.canChange(a)
	})
}

func (f Form) isTicked(a signage.Announcement) bool { return slices.Contains(f.ticked, Key(a)) }

// tickedOf returns the ticked announcements among all, which it modifies.
func (f Form) tickedOf(all []signage.Announcement) []signage.Announcement {
	return slices.DeleteFunc(all, func(a signage.Announcement) bool { return !f.isTicked(a) })
}

// Ticked returns all the announcements that the form would change.
func (f Form) Ticked(o Env) []signage.Announcement {
	all := f.subjects(o)
	for _, other := range f.others(o) {
		all = append(all, other.Announcement)
	}
	return f.tickedOf(all)
}

// others returns the announcements that may be of the same event as the ticked subjects, the
// likeliest first.
func (f Form) others(o Env) []candidate {
	ticked := f.tickedOf(f.subjects(o))
	return slices.DeleteFunc(o.candidates(ticked), func(other candidate) bool {
		a := other.Announcement
		isOfChosenProgramme := f.isForProgramme() && a.Item.ID == f.item
		isSubject := Key(a) == f.subject || isOfChosenProgramme
		return isSubject || !f.canChange(a)
	})
}

// Command returns the command for the ticked announcements, and the notice to show after it has
// succeeded. If nothing is ticked, ok is false and the text says so.
func (f Form) Command(o Env) (c signage.CancelItems, text phrase.Text, ok bool) {
	all := f.Ticked(o)
	if len(all) == 0 {
		return c, phrase.T("calloff.none_ticked"), false
	}
	c = signage.Cancelling(all...)
	c.Restore = f.restore

	what := phrase.T("calloff.quoted", "Title", title(all[0]))
	if len(all) > 1 {
		what = phrase.Plural("calloff.and_others", len(all)-1, "Title", title(all[0]))
	}
	return c, phrase.T("calloff.done."+f.ActionID(), "What", i18n.Localize(o.Lang, what)), true
}
