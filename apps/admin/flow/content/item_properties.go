package content

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// Below its preview, the selected item's properties say where and when it is shown. An item has a
// published edition (Live), a newer or unpublished edition (Draft), or both, and Edition returns the
// newest. Each unit approves a draft for its own screens; Approved is set while only some have.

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
		pb.LabelValue("editor.fact.where", pb.office.whereText(pb.office.presentAudience(item)))
	case item.Phase == signage.Submitted:
		pb.LabelValue("editor.fact.once_approved", pb.office.whereText(item.Draft.Audience))
	default:
		pb.LabelValue("editor.fact.where", pb.office.whereText(item.Edition().Audience))
	}
}

// presentAudience returns the screens and web pages for which some edition of an item is published.
func (ov *officeView) presentAudience(item signage.Item) (showing signage.Audience) {
	for _, screen := range ov.signage.Screens {
		if item.PublishedOn(screen) {
			showing.Screens = append(showing.Screens, screen.ID)
		}
	}
	if e := item.WebEdition(); e != nil {
		showing.Web = e.Audience.Web
	}
	return showing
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
