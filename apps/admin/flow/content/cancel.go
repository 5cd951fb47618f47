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

// cancelledNote adds a warning that says which parts of an item are cancelled. If row is the key of
// a programme's row, the warning covers only that row.
func (pb *itemPages) cancelledNote(id signage.ItemID, row string, buttons ...screen.Item) {
	item, known := pb.office.signage.Item(id)
	if !known {
		return
	}

	e := cmp.Or(item.Live, item.Draft)

	// A programme is a list of events, whose rows can be cancelled one by one. rows keeps the
	// cancelled rows that the warning is about.
	rows := slices.DeleteFunc(pb.office.announced.Rows(item), func(a signage.Announcement) bool {
		if !a.IsCancelled() {
			return true
		}
		return row != "" && cancelform.Key(a) != row
	})

	switch end := item.End(e); {
	case len(rows) > 0 && row == "": // some rows of a programme
		pb.Warning(phrase.T("calloff.rows", "Names", pb.office.joinFew(builder.Map(rows, pb.office.announced.DatedTitle))), buttons...)
	case item.HasCancelledDay(e): // one day of an item that goes on
		pb.Warning(pb.office.cancelledDayText("calloff.standing.marked", item), buttons...)
	case item.IsCancelled(item.Live) && end > pb.office.now: // the whole item, which the screens still show
		pb.Warning(phrase.T("calloff.marked_until", "Day", pb.office.momentInSentence(end, dayEnd)), buttons...)
	case item.IsCancelled(e), len(rows) > 0, len(buttons) > 0: // anything else; the buttons need a note to appear in
		pb.Warning(phrase.T("calloff.marked"), buttons...)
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
	pb.PrimaryButton(pb.Button("mark", form.Label(), func() {
		// text is the notice of success if ok is true, and otherwise says why there is no command.
		c, text, ok := form.Command(pb.office.announced)
		remark, remarkErr := pb.office.remarkOf(form)
		c, dayErr := pb.office.withOneDay(pb.office.withRemark(c, remark), form)

		switch {
		case !ok:
			pb.route.nav.Warn(text)
		case !dayErr.Empty():
			pb.route.nav.Warn(dayErr)
		case !remarkErr.Empty():
			pb.route.nav.Warn(remarkErr)
		default:
			pb.sender.send(c, signage.Ref{}, text)
		}
	}), mainKey)

	pb.Page.Focus = builder.BackID
	// The focus goes to the list of dates if the form has one, or else to the list of other items.
	for _, list := range []string{"others", "dates"} {
		if _, found := pb.Page.Block(list); found {
			pb.Page.Focus = list
		}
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
