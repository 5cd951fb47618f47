package content

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An event that is called off is not simply removed from the screens: it is marked as cancelled, so
// that people who saw the invitation find out. This file has the buttons, notes and pages for that.
// The form itself is in package cancelform.

// cancelButton returns the button that leads to cancelling the list's selection or, if restore is
// true, to taking its cancellation back. It returns nil if the user cannot do that.
func (pb *itemPages) cancelButton(item signage.Item, restore bool) []screen.Item {
	f, ok := cancelform.New(pb.office.announced, item, pb.list.chosenRow.key, restore)
	if !ok || !pb.office.may(plan.PublishContent, item.Unit) {
		return nil
	}
	return []screen.Item{pb.Button(f.ActionID(), f.Label(), func() {
		pb.list.cancelForm = f
		pb.route.open(pageCancel)
	})}
}

// cancelledPart says how much of an item is cancelled.
type cancelledPart int

const (
	nothingCancelled cancelledPart = iota
	rowsCancelled                  // some events of a programme
	dayCancelled                   // one day of an item that goes on
	shownCancelled                 // the whole item, which the screens still show with the mark
	justCancelled                  // the row that was asked about, or an item that is not shown
)

// cancellationOf returns how much of an item is cancelled, and its cancelled rows. If row is the key
// of a programme's row, the other rows do not count.
func (ov *officeView) cancellationOf(item signage.Item, row string) (cancelledPart, []signage.Announcement) {
	rows := slices.DeleteFunc(ov.announced.Rows(item), func(a signage.Announcement) bool {
		return !a.IsCancelled() || row != "" && cancelform.Key(a) != row
	})

	e := cmp.Or(item.Live, item.Draft)
	switch {
	case len(rows) > 0 && row == "":
		return rowsCancelled, rows
	case item.HasCancelledDay(e):
		return dayCancelled, rows
	case item.IsCancelled(item.Live) && item.End(e) > ov.now:
		return shownCancelled, rows
	case item.IsCancelled(e) || len(rows) > 0:
		return justCancelled, rows
	}
	return nothingCancelled, nil
}

// cancelledNote adds a warning that says which parts of an item are cancelled, or whether one row is.
func (pb *itemPages) cancelledNote(id signage.ItemID, row string, buttons ...screen.Item) {
	item, known := pb.office.signage.Item(id)
	if !known {
		return
	}

	switch part, rows := pb.office.cancellationOf(item, row); part {
	case rowsCancelled:
		names := pb.office.joinFew(builder.Map(rows, pb.office.announced.DatedTitle))
		pb.Warning(phrase.T("calloff.rows", "Names", names), buttons...)
	case dayCancelled:
		pb.Warning(pb.office.cancelledDayText("calloff.standing.marked", item), buttons...)
	case shownCancelled:
		lastDay := pb.office.momentInSentence(item.End(item.Live), dayEnd)
		pb.Warning(phrase.T("calloff.marked_until", "Day", lastDay), buttons...)
	case justCancelled:
		pb.Warning(phrase.T("calloff.marked"), buttons...)
	case nothingCancelled:
		if len(buttons) > 0 { // they need a note to appear in
			pb.Warning(phrase.T("calloff.marked"), buttons...)
		}
	}
	pb.remarksNote(item, row)
}

// tablesNote names the tables that may still announce some cancelled events.
func (pb *itemPages) tablesNote(events []signage.Announcement) {
	var open func(signage.Item)
	if len(events) > 0 && pb.office.may(plan.WriteContent, events[0].Item.Unit) {
		open = pb.editor.edit
	}
	pb.office.announced.SuggestTables(pb.Builder, events, open)
}

// cancelPage builds the form that cancels or restores events.
func (pb *itemPages) cancelPage() {
	form := &pb.list.cancelForm
	form.Build(pb.Builder, pb.office.announced)
	if !form.Restores() {
		pb.tablesNote(form.Ticked(pb.office.announced))
	}
	pb.endlessItemsNote(form)
	pb.remarkField(form)

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.PrimaryButton(pb.Button("mark", form.Label(), func() { pb.sendCancellation(form) }), mainKey)

	pb.Page.Focus = builder.BackID
	// The focus goes to the list of dates if the form has one, or else to the list of other items.
	for _, list := range []string{"others", "dates"} {
		if _, found := pb.Page.Block(list); found {
			pb.Page.Focus = list
		}
	}
}

// sendCancellation sends the form's command, or says what is wrong with the form.
func (pb *itemPages) sendCancellation(form *cancelform.Form) {
	// text is the notice of success if ok is true, and otherwise says why there is no command.
	c, text, ok := form.Command(pb.office.announced)
	if !ok {
		pb.route.nav.Warn(text)
		return
	}

	remark, wrongRemark := pb.office.remarkOf(form)
	c, wrongDay := pb.office.withOneDay(pb.office.withRemark(c, remark), form)
	switch {
	case !wrongDay.Empty():
		pb.route.nav.Warn(wrongDay)
	case !wrongRemark.Empty():
		pb.route.nav.Warn(wrongRemark)
	default:
		pb.sender.send(c, signage.Ref{}, text)
	}
}

// newDatePage builds the prompt that appears when a cancelled item is saved with another date.
func (pb *editorPages) newDatePage() {
	pb.Page.Focus = builder.BackID
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.saver.newDate.Build(pb.Builder, pb.office.announced, func(c signage.SaveItem) {
		pb.sender.sendOrAsk(c, c.Ref, pb.saver.newDate.DoneText)
	})
}
