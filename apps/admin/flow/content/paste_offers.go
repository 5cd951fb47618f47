package content

import (
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// After a text has been pasted, the form offers changes that only the user can decide on: whether its
// first line is the title, whether it is an outage or a warning, whether its date should stand out, and
// whether a greeting should go. This file finds the offers that apply to the edited item.
// paste_offers_page.go shows them as buttons.

// pasteOffer is a change to a pasted text that the user may take. The zero value is no offer.
type pasteOffer struct {
	id    string // of its button
	label phrase.Text
	apply func() // changes the edited item

	firstLine string // the line of the text that apply makes the title, if any
}

// firstLineOffer offers to move the text's first line into the empty title.
func (it editedItem) firstLineOffer() pasteOffer {
	if it.shownTitle() != "" {
		return pasteOffer{}
	}
	title, rest, fits := pastetext.CutFirstLine(it.shownText())
	if !fits {
		return pasteOffer{}
	}

	apply := func() {
		it.writeTitle(title)
		it.writeText(rest)
	}
	return pasteOffer{id: "first_line", label: phrase.T("pasted.first_line"), apply: apply, firstLine: title}
}

// kindOffer offers to make a notice the outage or the warning that its text suggests. Screens treat
// those by their dates, so the offer includes the text's period if there is a sure one.
func (it editedItem) kindOffer(suggestion pastetext.Suggestion) pasteOffer {
	if !it.suits(suggestion) {
		return pasteOffer{}
	}

	look := string(suggestion.Kind)
	if suggestion.Topic == signage.Road { // roadworks have the look of an outage, but nobody calls them one
		look = "road"
	}
	offer := pasteOffer{id: "pasted_look", label: phrase.T("pasted.look." + look), apply: func() { it.takeSuggestedKind(suggestion) }}

	if period, isSure := it.surePeriod(); isSure {
		offer.label = phrase.T("pasted.dated."+look, "When", it.office.typedPeriod(it.eventOf(period)))
		offer.apply = func() {
			it.takeSuggestedKind(suggestion)
			it.setDate(period)
		}
	}
	return offer
}

// dateOffer offers to make the text's only period the item's date, which the slide then shows in large
// type. If the text suggests another kind, kindOffer includes the date instead.
func (it editedItem) dateOffer(suggestion pastetext.Suggestion) pasteOffer {
	period, isSure := it.surePeriod()
	hasDateField := hasCommonForm(it.buffer.Edition.Content.Kind) || it.buffer.openWarning() != nil
	if !isSure || !hasDateField || it.suits(suggestion) {
		return pasteOffer{}
	}

	label := phrase.T("pasted.date", "When", it.office.typedPeriod(it.eventOf(period)))
	return pasteOffer{id: "pasted_date", label: label, apply: func() { it.setDate(period) }}
}

// surePeriod returns the only period that the text names. It returns false if there is none, if the
// user has entered a date, or if she has chosen to show the item for longer.
func (it editedItem) surePeriod() (pastetext.Date, bool) {
	period, isSole := solePeriod(it.namedDates())
	return period, isSole && !it.buffer.hasDate() && period.End >= it.buffer.Edition.Schedule.Until
}

// boilerplateOffer offers to remove words that only surrounded the notice where it was copied. It
// looks first for a mail's greeting, request and closing, then for a post's greeting and hashtags, and
// then for the date under which a web site has posted the text.
func (it editedItem) boilerplateOffer() pasteOffer {
	text := it.shownText()
	if rest, found := pastetext.WithoutMailBoilerplate(text); found {
		return it.shorterTextOffer(phrase.T("pasted.no_frame"), rest)
	}
	if rest, found := pastetext.WithoutPostBoilerplate(text); found {
		return it.shorterTextOffer(phrase.T("pasted.no_tags"), rest)
	}
	if rest, found := pastetext.WithoutPostingDate(it.shownTitle(), text, it.office.local(it.office.now)); found {
		return it.shorterTextOffer(phrase.T("pasted.no_stamp"), rest)
	}
	return pasteOffer{}
}

func (it editedItem) shorterTextOffer(label phrase.Text, text string) pasteOffer {
	return pasteOffer{id: "pasted_frame", label: label, apply: func() { it.writeText(text) }}
}
