package content

import (
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Cancelling gives an end to an item that has none, such as an invitation to a weekly class. The
// form therefore says when such an item will disappear, and offers to cancel a single day instead.

// endlessItems returns the ticked items that have no end.
func (ov *officeView) endlessItems(f *cancelform.Form) (items []signage.Item) {
	if f.Restores() {
		return nil
	}
	for _, a := range f.Ticked(ov.announced) {
		if !a.IsRow() && a.Item.End(a.Item.Live) == 0 {
			items = append(items, a.Item)
		}
	}
	return items
}

// suitsOneDay reports whether the form offers to cancel one day of an item without an end. An
// outage invites nobody, so it has no day to call off.
func suitsOneDay(i signage.Item) bool {
	return i.Live.CanBeCancelledForDay() && i.Live.Content.Kind != signage.Outage
}

// itemsForOneDay returns the ticked items that the form, as it is filled in, cancels for one day.
func (ov *officeView) itemsForOneDay(f *cancelform.Form) []signage.Item {
	if !f.IsForOneDay {
		return nil
	}
	return slices.DeleteFunc(ov.endlessItems(f), func(i signage.Item) bool { return !suitsOneDay(i) })
}

// endlessItemsNote says what will become of each ticked item without an end, and offers the choice.
func (pb *itemPages) endlessItemsNote(f *cancelform.Form) {
	items := pb.office.endlessItems(f)
	pb.UseColumn(&pb.Page.Left)

	var endings []phrase.Text
	for _, item := range items {
		if f.IsForOneDay && suitsOneDay(item) {
			endings = append(endings, pb.office.replacedDayText(item))
			continue
		}

		// To learn when the item would leave the screens, the rules are asked about a made-up
		// cancellation at this moment. It must be later than Reinstates, the time of an earlier
		// cancellation that this edition has overruled, or it would not count.
		cancelled := signage.Version{Cancelled: signage.Cancelled{At: max(pb.office.now, item.Live.Reinstates+1)}}
		end := pb.office.momentInSentence(cancelled.End(item.Live), dayEnd)
		endings = append(endings, phrase.T("calloff.standing.ends", "Title", pb.office.localize(titleOf(item.Live)), "Day", end))
	}
	pb.Warning(pb.office.sentences(endings...))

	if slices.ContainsFunc(items, suitsOneDay) {
		pb.oneDayChoice(f)
	}
}

// replacedDayText warns that the new cancelled day replaces the item's earlier one. It is empty if
// the item has no cancelled day.
func (ov *officeView) replacedDayText(item signage.Item) phrase.Text {
	if !item.HasCancelledDay(item.Live) {
		return phrase.Text{}
	}
	return ov.cancelledDayText("calloff.standing.replaces", item)
}

// oneDayChoice adds the tick box for cancelling a single day and, once it is ticked, the day's field.
func (pb *itemPages) oneDayChoice(f *cancelform.Form) {
	pb.Checkbox("one_day", "calloff.standing.one_day", f.IsForOneDay, func(on bool) {
		f.IsForOneDay = on
		f.Day = calendartext.FormatDate(pb.office.likelyCancelledDay(f))
	})
	if !f.IsForOneDay {
		return
	}

	field := pb.Field("day", phrase.T("calloff.standing.day"), f.Day, func(text string) { f.Day = text })
	field.Form = true
	day, problem := pb.office.cancelledDay(f)
	field.Error = problem
	if problem.Empty() {
		field.Hint = phrase.T("calloff.standing.effect", "Day", pb.office.dayInFull(pb.office.dateOf(day.From)))
	}
}

// likelyCancelledDay returns the day of the first ticked event that is still to come, or else today.
func (ov *officeView) likelyCancelledDay(f *cancelform.Form) calendar.Date {
	for _, a := range f.Ticked(ov.announced) {
		if begins := max(a.Row.From, a.Item.Live.Content.At); begins > ov.now {
			return ov.dateOf(begins)
		}
	}
	return ov.dateOf(ov.now)
}

// cancelledDay returns the day that the form names, or a text that says what is wrong with it.
func (ov *officeView) cancelledDay(f *cancelform.Form) (_ queue.Interval, problem phrase.Text) {
	today := ov.dateOf(ov.now)
	date, isRead := calendartext.ParseDay(f.Day, today, today)
	if !isRead || date.Before(today) {
		return queue.Interval{}, phrase.T(calendartext.ErrorKey(f.Day, "calloff.standing.wrong_day"))
	}
	return queue.Interval{From: ov.momentOn(date, 0), To: ov.momentOn(date.AddDays(1), 0)}, phrase.Text{}
}

// withOneDay limits a command to the form's day for the items without an end, if the user has
// chosen that. It returns what is wrong with the day, if anything is.
func (ov *officeView) withOneDay(c signage.CancelItems, f *cancelform.Form) (_ signage.CancelItems, problem phrase.Text) {
	for _, item := range ov.itemsForOneDay(f) {
		// The command was made from the same ticks, so it is sure to have the item.
		one := &c.Items[slices.IndexFunc(c.Items, func(one signage.Cancellation) bool { return one.Item == item.ID })]
		one.Day, problem = ov.cancelledDay(f)
		if one.Remark == "" { // the mark alone would seem to end the invitation
			one.Remark = localizeFor(&item.Live.Content, phrase.T("calloff.standing.only_today"))
		}
	}
	return c, problem
}

// cancelledDayText returns the catalogue's text for key, filled in with an item's cancelled day.
func (ov *officeView) cancelledDayText(key string, item signage.Item) phrase.Text {
	return phrase.T(key, "Day", ov.momentInSentence(item.Cancelled.Day.From, dayStart))
}
