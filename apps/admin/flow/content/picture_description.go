package content

import (
	"slices"

	"okienko/internal/text/noticetext"
	"okienko/office/signage"
)

// A picture without text says nothing to a blind reader of the web page. Before such an item is
// published there, the editor asks for a description. This file decides whether to ask, and whether
// the user may decline. picture_description_page.go has the page that asks.

// descriptionNeed says whether the edited item needs a description before it is published.
type descriptionNeed int

const (
	descriptionNeedless descriptionNeed = iota // it has words, or does not go to the web
	descriptionRequired                        // no screen shows it, so some people could never learn what it says
	descriptionDeclined                        // the user has chosen to do without, now or for an earlier edition
	descriptionWanted                          // the user is asked, and may decline
)

func (it editedItem) descriptionNeed() descriptionNeed {
	w := it.buffer
	if !w.goesToWeb() || !noticetext.NeedsTextAlternative(w.Edition.Content) {
		return descriptionNeedless
	}
	if it.office.isUnreadableEverywhere(&w.Edition) {
		return descriptionRequired
	}

	stored, _ := it.office.signage.Item(w.Item)
	if w.DeclinesDescription || wasSentUndescribed(stored, w.Edition.Content.Files()) {
		return descriptionDeclined
	}
	return descriptionWanted
}

func (it editedItem) mustAskForDescription() bool {
	need := it.descriptionNeed()
	return need == descriptionRequired || need == descriptionWanted
}

// isUnreadableEverywhere reports whether an edition is a picture without text that no screen shows.
func (ov *officeView) isUnreadableEverywhere(e *signage.Edition) bool {
	return noticetext.NeedsTextAlternative(e.Content) && len(ov.screensOf(e.Audience)) == 0
}

// wasSentUndescribed reports whether an item has already been published or submitted for the web with
// the same files, and without a description.
func wasSentUndescribed(item signage.Item, files []signage.File) bool {
	sent := item.Published()
	if item.Draft != nil && item.Phase != signage.Draft { // Draft is the newest edition, also once it is submitted
		sent = append(sent, item.Draft)
	}

	return slices.ContainsFunc(sent, func(e *signage.Edition) bool {
		isForWeb := len(e.Audience.Web) > 0
		return isForWeb && noticetext.NeedsTextAlternative(e.Content) && slices.Equal(e.Content.Files(), files)
	})
}
