package content

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item is one piece of content, and an edition is one saved state of it. Live is the published edition, or
// nil. Draft is a newer or unpublished edition, or nil. Edition returns the newest of them. Each unit
// approves a draft for its own screens, and Approved is non-nil while only some units have done so.
//
// A programme is an item that lists events. The list can select one of its rows, which then gets
// details of its own. The methods whose names end in Note add a remark only if it applies.

// itemPages builds the details of the item that is selected in the list, and the pages of its
// actions.
type itemPages struct {
	*pageBuilder

	office   *officeView
	approval *approval
	out      *outbox
	route    *route
	monitor  *monitor
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	playlist *playlistPlayer
	thumbs   *thumbnailer
	pane     *previewPane
	sources  *sourcePages
}

// theirsPage shows the edition that somebody else has saved while the user was writing.
func (pb *itemPages) theirsPage() {
	item := pb.list.item()
	pb.Heading(titleOf(item.Edition()))
	pb.properties(item)
	pb.UseRightColumn()
	pb.pane.previewColumn(item)
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
}

// details adds the selected item's warnings, preview, properties and buttons. It returns the rarer
// actions, which go into the menu.
func (pb *itemPages) details(item listItem) []screen.Item {
	if row, found := pb.office.announced.Row(item.Item, pb.list.chosenRow.key); found {
		pb.rowDetails(row)
		return nil
	}

	pb.Heading(titleOf(item.Edition()))
	restore := pb.cancelButton(item.Item, true /* restore */)
	pb.cancelledNote(item.ID, "" /* no row: the whole item */, restore...)
	pb.tablesNote(pb.office.announced.Cancelled(item.Item))
	if item.Phase == signage.Returned {
		pb.Warning(phrase.T("editor.returned_with", "Note", item.Note))
	}

	pb.approvalNote(item.Item)
	if item.Phase == signage.Submitted && pb.office.hasEnded(item.Item, item.Draft) {
		pb.Warning(phrase.T("editor.ended_waiting"))
	}
	pb.staleNote(item.Item)
	pb.noScreenNote(item.Item)
	pb.leftOutNote(item.Item)
	pb.lingeringNote(item.Item)
	pb.someScreensNote(item)
	if pb.office.may(plan.WriteContent, item.Unit) {
		pb.office.announced.SuggestOldDateItems(pb.Builder, item.Item, pb.editor.edit)
	}

	pb.publicationProperties(item.Item) // above the preview, whose pages can fill the column
	if item.Approved != nil {           // some of the pictured screens do not show it yet
		pb.SmallPrint(phrase.T("approval.preview"))
	}
	pb.pane.previewColumn(item.Item)
	pb.sources.sourceQuestions(item.Edition().Content.Source)
	pb.properties(item.Item)

	if item.isUnsaved {
		pb.SmallPrint(phrase.T("editor.only_here"))
		pb.editButton(item.Item)
		return nil
	}
	pb.itemButtons(item.Item)
	return pb.itemActions(item.Item)
}

// rowDetails shows a row of a programme. It has no action that would remove the whole programme.
func (pb *itemPages) rowDetails(a signage.Announcement) {
	pb.Heading(phrase.Literal(pb.office.announced.DatedTitle(a)))
	rowOf := phrase.T("calloff.row_of", "Title", pb.office.localize(titleOf(a.Item.Edition())))
	pb.SmallPrint(joinDetails(pb.office.localize(rowOf), a.Row.Place))

	restore := pb.cancelButton(a.Item, true /* restore */)
	pb.cancelledNote(a.Item.ID, pb.list.chosenRow.key, restore...)
	if a.IsCancelled() {
		pb.tablesNote([]signage.Announcement{a})
	}

	pb.pane.previewColumn(a.Item)
	pb.whereProperty(a.Item)
	pb.Page.Buttons = pb.cancelButton(a.Item, false /* restore */)
	if pb.office.may(plan.WriteContent, a.Item.Unit) {
		pb.editButton(a.Item)
	}
}

// editButton adds "Edit". Once the user has picked a row, this button takes over the key of "New
// item" until Esc is pressed.
func (pb *itemPages) editButton(item signage.Item) {
	pb.FooterButton(pb.button("edit", func() { pb.editor.edit(item) }), keyIf(pb.list.isPicked, newKey))
}

func keyIf(condition bool, key string) string {
	if condition {
		return key
	}
	return ""
}

// properties lists an item's unit, screens, times and other settings, and how its draft differs
// from the published edition.
func (pb *itemPages) properties(item signage.Item) {
	e := item.Edition()
	add := func(applies bool, key string, value phrase.Text) {
		if applies {
			pb.LabelValue(key, value)
		}
	}

	add(len(pb.office.plan.Units) > 0, "editor.field.unit", phrase.Literal(pb.office.unitName(item.Unit)))
	pb.whereProperty(item)
	add(!isTakenDown(item), "editor.fact.when", pb.office.whenText(actualSchedule(item)))
	add(importanceOf(e) != normally, "editor.field.importance", importanceOf(e).name())
	add(e.NewDate, "editor.fact.stamp", phrase.T("editor.new_date"))
	add(e.Content.Closes, "editor.fact.closed", phrase.Literal(pb.office.typedPeriod(e.Content)))
	add(e.Content.Kind == signage.Film && len(e.Content.Media) > 0, "editor.fact.length", lengthText(e.Content.Media))
	pb.descriptionProperty(&e.Content)
	add(e.Content.Link != "", "editor.fact.link", phrase.Literal(e.Content.Link))
	add(e.Consent.Until != 0, "editor.fact.consent", pb.office.consentText(e.Consent))
	add(item.Changed != 0, "editor.fact.changed", phrase.Literal(pb.office.changeText(item)))

	if old := pb.approval.editionToReplace(item); old != nil {
		pb.differences(old, item.Draft)
	}
}

// isTakenDown reports whether an item has been withdrawn or deleted.
func isTakenDown(item signage.Item) bool {
	return item.Live == nil && (item.Phase == signage.Withdrawn || item.Phase == signage.Deleted)
}

// whereProperty names an item's screens, or says why it is on none.
func (pb *itemPages) whereProperty(item signage.Item) {
	switch {
	case item.Live == nil && item.Phase == signage.Draft:
		pb.LabelValue("editor.fact.status", phrase.T("editor.status.drafts"))
	case isTakenDown(item):
		pb.LabelValue("editor.fact.status", phrase.T("editor.status."+string(item.Phase)))
	case item.Phase == signage.Published && !pb.office.isStillLive(item):
		pb.LabelValue("editor.fact.status", phrase.T("editor.status.ended"))
	case item.Approved != nil && !pb.approval.awaitsUser(item): // some of its audience may not show it yet
		var showing signage.Audience
		for _, screen := range pb.office.signage.Screens {
			if item.PublishedOn(screen) {
				showing.Screens = append(showing.Screens, screen.ID)
			}
		}
		if e := item.WebEdition(); e != nil {
			showing.Web = e.Audience.Web
		}
		pb.LabelValue("editor.fact.where", pb.office.whereText(showing))
	case item.Phase == signage.Submitted:
		pb.LabelValue("editor.fact.once_approved", pb.office.whereText(item.Draft.Audience))
	default:
		pb.LabelValue("editor.fact.where", pb.office.whereText(item.Edition().Audience))
	}
}

// publicationProperties says where and when people could read an item that has ended or has been
// taken down, as far as that is known.
func (pb *itemPages) publicationProperties(item signage.Item) {
	if pb.office.isStillLive(item) {
		return
	}
	if audience, wasShown := pb.office.formerAudience(item); wasShown {
		pb.LabelValue("editor.fact.ran", pb.office.whereText(audience))
	}

	// An item that was taken down before feature.PublicationTimes has no TakenDown. If its previous
	// version (Before) was published, the last change of its published editions (Switched) is that time.
	takenDown := item.TakenDown
	if takenDown == 0 && item.Before != nil && item.Before.Live != nil {
		takenDown = item.Switched
	}
	if item.FirstPublished != 0 {
		pb.LabelValue("editor.fact.first_published", phrase.Literal(pb.office.momentInSentence(item.FirstPublished, exactTime)))
	}
	if takenDown != 0 && item.Live == nil {
		pb.LabelValue("editor.fact.taken_down", phrase.Literal(pb.office.momentInSentence(takenDown, exactTime)))
	}
}

// formerAudience returns where an item was shown: on the screens that have reported playing it, or
// else where it was last published. It returns false if neither is known.
func (ov *officeView) formerAudience(item signage.Item) (audience signage.Audience, wasShown bool) {
	last := item.Live
	if last == nil && item.Before != nil {
		last = item.Before.Live
	}
	if last != nil {
		audience = last.Audience
	}

	var played []signage.ScreenID
	for _, record := range ov.signage.Plays {
		if record.Edition.Item == item.ID {
			played = append(played, builder.Map(record.Counts, func(c signage.Count) signage.ScreenID { return c.Screen })...)
		}
	}
	if len(played) > 0 {
		return signage.Audience{Screens: played, Web: audience.Web}, true
	}

	// An edition that was taken down before its beginning was never shown.
	return audience, last != nil && (item.Live != nil || last.Schedule.From <= item.Switched)
}

// lengthText says how long a film plays, in minutes and seconds.
func lengthText(media []signage.Media) phrase.Text {
	var length time.Duration
	for _, one := range media {
		length += one.Length()
	}
	return phrase.Literal(phrase.Stopwatch(length))
}

// changeText says when an item was last changed, and by whom.
func (ov *officeView) changeText(item signage.Item) string {
	return joinDetails(ov.momentInSentence(item.Changed, dayStart), ov.personName(item.By)).Literal
}

// command returns a button that sends a command about an item, or nil if the user may not send it.
// id is the button's usual ID. buttonID replaces it if the command has a narrower reach.
func (pb *itemPages) command(id string, item signage.Item, c signage.Command) []screen.Item {
	if pb.office.env.Forbids(c) != nil {
		return nil
	}
	// done names the notice of success. An approval that publishes nothing yet is reported as
	// "submitted".
	done := string(signage.Submitted)
	if !pb.office.onlyPassesOn(c, item) {
		id = buttonID(c, id)
		done = id
	}
	return []screen.Item{pb.button(id, func() { pb.sender.sendOrAsk(c, item.Ref(), pb.office.commandDoneText(done, c, item)) })}
}

// itemActions returns the actions for an item's menu.
func (pb *itemPages) itemActions(item signage.Item) (all []screen.Item) {
	e, ref := item.Edition(), item.Ref()

	all = append(all, pb.button("why", func() { pb.playlist.openWhy(item) }))
	if len(pb.office.writableUnits()) > 0 {
		all = append(all, pb.button("copy", func() {
			// The copy keeps the original's end only if somebody chose that end, it has not passed,
			// and the edition needs none. Otherwise the end follows from the copy's date.
			end := savedEnd(e)
			if needsEnd(e) || pb.office.hasImpliedEnd(item) || pb.office.hasPastDate(e) {
				end = endImplied
			}
			pb.editor.duplicate(item.Unit, *e, end)
		}))
		if days := pb.office.daysToNextYear(e); days > 0 {
			all = append(all, pb.button("copy_year", func() {
				pb.editor.duplicate(item.Unit, pb.office.withLateStart(e.Shifted(days, pb.office.zone)), savedEnd(e))
				pb.route.nav.Inform(phrase.T("editor.line_shifted"))
			}))
		}
	}

	if pb.approval.isUpForDecision(item) {
		all = append(all, pb.withdrawal(item)...) // other items have it among their buttons
	}
	if canRevert(item) && pb.office.env.Forbids(signage.UndoItem{Ref: ref}) == nil {
		all = append(all, pb.button("revert", func() { pb.sender.revert(item) }))
	}
	if item.Phase != signage.Deleted {
		all = append(all, pb.command("delete", item, signage.DeleteItem{Ref: ref})...)
	}
	if isUnderConsent(item) && pb.office.env.Forbids(signage.EndConsent{Item: item.ID}) == nil {
		all = append(all, pb.button("consent_withdrawn", pb.list.askToErase))
	}
	return all
}

// withdrawal returns the button that takes an item down, or nil if it is not shown or the user may
// not.
func (pb *itemPages) withdrawal(item signage.Item) []screen.Item {
	if !pb.office.isStillLive(item) {
		return nil
	}
	return pb.command("withdraw", item, pb.approval.withdrawCommand(item))
}

// itemButtons adds the buttons for the usual next steps, with the likeliest last.
func (pb *itemPages) itemButtons(item signage.Item) {
	pb.Page.Buttons = slices.Concat(pb.cancelButton(item, false /* restore */), pb.eraseButton(item))
	if !pb.approval.isUpForDecision(item) {
		pb.Page.Buttons = append(pb.Page.Buttons, pb.withdrawal(item)...)
	}
	if pb.office.may(plan.WriteContent, item.Unit) {
		pb.editButton(item)
	}

	var approve []screen.Item
	switch {
	case pb.approval.isUpForDecision(item) && pb.office.env.Forbids(pb.approval.returnCommand(item)) == nil:
		pb.FooterButton(pb.button("return", func() { pb.route.open(pageReturn) }), "")
		approve = pb.command("approve", item, pb.approval.approveCommand(item))
	case item.Phase == signage.Withdrawn && pb.office.canRepublish(item):
		approve = pb.command("hang_again", item, pb.approval.approveCommand(item))
	}
	for _, it := range approve {
		pb.PrimaryButton(it, mainKey)
	}
}

// canRepublish reports whether a withdrawn item can be published as it is. Otherwise it has to go
// through the editor, which asks the necessary questions.
func (ov *officeView) canRepublish(item signage.Item) bool {
	if item.Draft.Missing() != "" || ov.hasEnded(item, item.Draft) {
		return false
	}
	hidesOthersForEver := item.Draft.HidesOthers() && lacksEnd(item.Draft)
	return !hidesOthersForEver && ov.doubledBy(item, item.Draft) == nil
}

// daysToNextYear returns by how many days an edition's dates must move to be whole years later and
// still ahead, or zero if it has no dates.
func (ov *officeView) daysToNextYear(edition *signage.Edition) int {
	// The date that must lie ahead is the first that is set: the event's, the end or the beginning
	// of the showing, or else the date of a programme's last event.
	last := cmp.Or(edition.Content.At, edition.Schedule.Until, edition.Schedule.From)
	for _, e := range slices.Backward(edition.Content.Data.Events) {
		last = cmp.Or(last, e.From)
	}

	if last == 0 {
		return 0
	}

	was := ov.local(last)
	next := was.AddDate(1, 0, 0)
	for years := 2; next.Before(ov.local(ov.now)); years++ {
		next = was.AddDate(years, 0, 0)
	}
	return ov.daysBetween(last, queue.At(next))
}

// withLateStart returns an edition that begins a month before its event or its end, if it has no
// beginning. Otherwise a copy for next year would be shown at once.
func (ov *officeView) withLateStart(e signage.Edition) signage.Edition {
	last := cmp.Or(e.Content.At, e.Schedule.Until)
	if !needsEnd(&e) || last == 0 || e.Schedule.From != 0 {
		return e
	}

	from := ov.momentOn(ov.dateOf(last).AddDays(-daysInMonth), 0)
	isBeforeEnd := e.Schedule.Until == 0 || from < e.Schedule.Until
	if from > ov.now && isBeforeEnd {
		e.Schedule.From = from
	}
	return e
}

// returnPage asks for the note with which an approver returns an item to its author.
func (pb *itemPages) returnPage() {
	item := pb.list.item()
	pb.Heading(titleOf(item.Edition()))
	pb.plainField("note", &pb.list.returnNote).Multiline = true

	pb.UseRightColumn()
	pb.pane.previewColumn(item)

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.PrimaryButton(pb.button("return", func() {
		c := pb.approval.returnCommand(item)
		problem := setText(&c.Note, tidyLines(pb.list.returnNote), signage.MaxText)
		if problem.Empty() {
			problem = pb.office.peselProblem(c.Note)
		}
		switch {
		case !problem.Empty():
			pb.route.nav.Warn(problem)
		case c.Note == "":
			pb.route.nav.Warn(phrase.T("editor.line_no_note"))
		default:
			pb.sender.send(c, c.Ref, pb.office.doneText("return", item.Edition()))
		}
	}), mainKey)
}
