package cancelform

import (
	"cmp"
	"math"
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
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
		isSubject := f.subject == "" || Key(a) == f.subject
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
		isOfChosenProgramme := f.subject == "" && a.Item.ID == f.item
		isSubject := Key(a) == f.subject || isOfChosenProgramme
		return isSubject || !f.canChange(a)
	})
}

// onSameDays returns the announcements on the days of the chosen ones, sorted by date. It looks
// only at the unit (the institution, such as a library) of the first chosen one. A poster often has
// its date only in its picture, so an undated announcement matches every day, and comes last.
// Likewise, if the first chosen one is undated, all of the unit's announcements match.
func (o Env) onSameDays(chosen []signage.Announcement) (all []signage.Announcement) {
	if len(chosen) == 0 {
		return nil
	}

	sameDay := map[string]bool{}
	for _, a := range chosen {
		for _, other := range o.Signage.SameDay(a, o.Now, o.Zone) {
			sameDay[Key(other)] = true
		}
	}

	for _, a := range o.ofUnit(chosen[0].Item.Unit) {
		if sameDay[Key(a)] || isUndated(a) || isUndated(chosen[0]) {
			all = append(all, a)
		}
	}

	slices.SortStableFunc(all, func(a, b signage.Announcement) int {
		return cmp.Compare(cmp.Or(startTime(a), math.MaxInt64), cmp.Or(startTime(b), math.MaxInt64))
	})
	return all
}

// ofUnit returns all of a unit's announcements, the newest item first.
func (o Env) ofUnit(u plan.UnitID) (all []signage.Announcement) {
	for _, i := range slices.Backward(o.Signage.Items) {
		if i.Unit == u {
			all = append(all, o.announcements(i)...)
		}
	}
	return all
}

// Build adds the form's controls, which write into f, to a page.
func (f *Form) Build(b *builder.Builder, o Env) {
	subjects := f.subjects(o)
	others := f.others(o)
	if len(subjects) == 0 {
		return
	}

	if f.subject == "" {
		b.Heading(phrase.T("calloff.which." + f.ActionID()))
		b.SmallPrint(phrase.T("calloff.effect." + f.ActionID()))
		f.list(b, "dates", builder.Map(subjects, o.listRow))
		b.UseRightColumn()
	} else {
		b.Heading(phrase.Literal(o.DatedTitle(subjects[0])))
		b.Body(phrase.T("calloff.effect." + f.ActionID()))
		if !f.restore && !isUndated(subjects[0]) {
			b.SmallPrint(phrase.T("calloff.only_moved"))
		}
	}

	if c := shownContent(subjects[0].Item); !f.restore && c.Closes {
		b.Warning(phrase.T("calloff.closure"))
	} else if !f.restore && c.Kind == signage.Outage && c.At <= o.Now {
		b.Warning(phrase.T("calloff.outage_over"))
	}

	if len(others) > 0 {
		b.Heading(phrase.T("calloff.others"))
		b.SmallPrint(phrase.T("calloff.others_how"))
		f.list(b, "others", builder.Map(others, o.candidateRow))
	} else if f.subject == "" { // the column stays, so that no row moves under the pointer
		b.SmallPrint(phrase.T("calloff.others_later"))
	}
}

// list adds a list in which announcements are ticked. The ID of each row is a [Key].
func (f *Form) list(b *builder.Builder, id string, rows []page.Row) {
	for n, row := range rows {
		rows[n].On = slices.Contains(f.ticked, row.ID)
	}
	toggle := func(i int) { f.ticked = screenform.Toggled(f.ticked, rows[i].ID) }
	b.Rows(page.Block{Kind: page.List, ID: id, Rows: rows, MultiSelect: true}, toggle)
}

func (o Env) candidateRow(c candidate) page.Row {
	row := o.listRow(c.Announcement)
	row.End = c.reason()
	return row
}

// listRow returns an announcement's row, with its title, date, place and kind.
func (o Env) listRow(a signage.Announcement) page.Row {
	c := shownContent(a.Item)
	where := phrase.T("editor.kind." + string(c.Kind))
	if a.IsRow() {
		where = phrase.T("calloff.row_of", "Title", c.MainTitle())
	}
	when := cmp.Or(o.WhenText(a), i18n.Localize(o.Lang, phrase.T("calloff.undated")))
	detail := periodtext.Join(" · ", when, cmp.Or(a.Row.Place, c.Place), i18n.Localize(o.Lang, where))
	return page.Row{ID: Key(a), Text: phrase.Literal(title(a)), Detail: phrase.Literal(detail)}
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
