package content

import (
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A cancellation can carry a remark, such as "Tickets are refunded at the box office". The remark
// is new text on the screens, so every unit that shows the item approves or declines it separately.

// remarkField asks for the sentence that goes with a cancellation, and names the units that must
// approve it.
func (pb *itemPages) remarkField(f *cancelform.Form) {
	if f.Restores() {
		return
	}

	var editions []*signage.Edition
	for _, a := range f.Ticked(pb.office.announced) {
		editions = append(editions, a.Item.Published()...)
	}
	others := slices.DeleteFunc(pb.office.signage.UnitsShowing(pb.office.plan, editions...), pb.office.mayPublish)

	pb.UseColumn(&pb.Page.Left)
	field := pb.Field("remark", phrase.T("calloff.remark.field"), f.Remark, func(text string) { f.Remark = text })
	field.Form = true
	field.Empty = phrase.T("calloff.remark.sample")
	if len(pb.office.itemsForOneDay(f)) > 0 {
		field.Empty = phrase.T("calloff.standing.only_today") // sent if the user types nothing
	}
	_, field.Error = pb.office.remarkOf(f)
	if len(others) > 0 {
		field.Hint = phrase.T("calloff.remark.others", "Units", pb.office.unitNames(others))
	}
}

// remarkOf returns the form's remark, or a text that says what is wrong with it.
func (ov *officeView) remarkOf(f *cancelform.Form) (remark string, problem phrase.Text) {
	problem = setText(&remark, plan.Tidy(f.Remark), signage.MaxRemark)
	if problem.Empty() {
		problem = ov.peselProblem(remark)
	}
	return remark, problem
}

// withRemark adds a remark to each cancellation of a command, approved for every unit in which the
// user may publish. A command that restores events names those units too, since undoing it brings
// the remark back.
func (ov *officeView) withRemark(c signage.CancelItems, remark string) signage.CancelItems {
	c.For = ov.publishable(ov.plan.UnitIDs())
	for n := range c.Items {
		c.Items[n].Remark = remark
	}
	return c
}

// unitsToDecideRemarks returns the units for which the user has yet to approve or decline an item's
// remarks.
func (ov *officeView) unitsToDecideRemarks(i signage.Item) (units []plan.UnitID) {
	if i.Cancelled.Remarks == nil || !ov.isStillLive(i) {
		return nil
	}
	for _, r := range i.Cancelled.Remarks.All() {
		units = append(units, ov.signage.RemarkAwaits(ov.plan, i, r)...)
	}
	slices.Sort(units)
	return ov.publishable(slices.Compact(units))
}

func (ov *officeView) remarkAwaitsUser(i signage.Item) bool {
	return len(ov.unitsToDecideRemarks(i)) > 0
}

// remarksNote quotes an item's remarks. If row is the key of a programme's row, it quotes only the
// remark of that row, unless the user has to decide on all of them.
func (pb *itemPages) remarksNote(item signage.Item, row string) {
	var buttons []screen.Item
	if pb.route.current() == pageList && pb.office.remarkAwaitsUser(item) {
		buttons = []screen.Item{pb.decisionButton(item, "approve_remark", false /* declines */), pb.decisionButton(item, "decline_remark", true /* declines */)}
		row = ""
	}

	var sentences []phrase.Text
	for _, remark := range item.Cancelled.Remarks.All() {
		quote := pb.office.quotedRemark(item, remark, row)
		if quote.Empty() {
			continue
		}
		sentences = append(sentences, quote)
		if awaited := pb.office.signage.RemarkAwaits(pb.office.plan, item, remark); len(awaited) > 0 {
			sentences = append(sentences, phrase.T("approval.awaits", "Who", pb.office.unitNames(awaited)))
		}
		if remark.Declined != nil {
			sentences = append(sentences, phrase.T("calloff.remark.declined", "Units", pb.office.unitNames(remark.Declined.All())))
		}
	}

	if len(sentences) > 0 {
		pb.Add(page.Block{Kind: page.Note, ID: "remarks", Glyph: "message", Text: pb.office.sentences(sentences...), Items: buttons})
	}
}

// quotedRemark quotes a remark with the rows that it is about. The result is empty if no screen
// would show the remark, or if it does not belong to the given row.
func (ov *officeView) quotedRemark(item signage.Item, r signage.Remark, row string) phrase.Text {
	if r.Rows == nil {
		if !slices.ContainsFunc(item.Published(), item.IsCancelled) && !item.HasCancelledDay(item.Live) {
			return phrase.Text{}
		}
		return phrase.T("calloff.remark.of_item", "Text", r.Text)
	}

	rows := slices.DeleteFunc(ov.announced.Rows(item), func(a signage.Announcement) bool {
		isOtherRow := row != "" && cancelform.Key(a) != row
		return isOtherRow || a.Remark() != r
	})
	if len(rows) == 0 {
		return phrase.Text{}
	}
	return phrase.T("calloff.remark.of_rows", "Text", r.Text, "Names", ov.joinFew(builder.Map(rows, ov.announced.DatedTitle)))
}

// decisionButton returns the button that approves or declines an item's remarks.
func (pb *itemPages) decisionButton(item signage.Item, id string, declines bool) screen.Item {
	c := signage.DecideRemarks{Ref: item.Ref(), For: pb.office.unitsToDecideRemarks(item), Declines: declines}
	return pb.Button(id, phrase.T("calloff.do."+id), func() { pb.sender.send(c, c.Ref, pb.office.decidedText(id, item)) })
}

// decidedText returns the notice for a decision on one item's remarks. It also names the items
// whose remarks still await the user, such as a poster for the same event.
func (ov *officeView) decidedText(decision string, item signage.Item) phrase.Text {
	done := phrase.T("calloff.done."+decision, "Title", ov.localize(titleOf(item.Edition())))

	var waiting []signage.ItemID
	for _, other := range ov.signage.Items {
		if other.ID != item.ID && other.Live != nil && ov.remarkAwaitsUser(other) {
			waiting = append(waiting, other.ID)
		}
	}

	if len(waiting) == 0 {
		return done
	}
	return ov.sentences(done, phrase.T("calloff.remark.still_waits", "Names", ov.titles(waiting)))
}
