// Package webcode adds to a screen's playlist the slide whose QR code leads to its unit's notices on
// the web. The code is a slide of its own, so it takes no room from any item, and nobody takes it for
// an item's link. The slide is not stored.
package webcode

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The code's item has an identifier and a kind that no stored item has.
const (
	ID   signage.ItemID = "web:code"
	Kind signage.Kind   = "web_code"
)

// The longer a playlist is, the longer a reader who misses the code must wait, so the longer the
// code is shown. It is shown for at least signage.ShortestPage.
const (
	secondsPerItem = 5
	maxSeconds     = 20
)

// AddToPlaylist returns s and q with the code added to the end of the playlist. It returns them
// unchanged if the screen does not show the code at the query's moment.
func AddToPlaylist(s signage.State, q signage.Query) (signage.State, signage.Query) {
	settings := q.Screen.Settings
	p := q.Days.Plan
	if !settings.WebCode || !s.HasWeb(settings.Unit) || p == nil {
		return s, q
	}

	address := noticetext.Address(p, settings.Unit)
	reason, items := currentPlaylist(s, q)

	// The code gives way to an item that is shown alone, and does not replace an empty screen's
	// opening hours.
	joinsPlaylist := reason == signage.ByList || reason == signage.ByFallback
	if address == "" || !joinsPlaylist {
		return s, q
	}

	edition := &signage.Edition{
		Content:  content(address, language(p, settings)),
		Audience: signage.Audience{Everywhere: true},
		Seconds:  min(items*secondsPerItem, maxSeconds),
	}
	if reason == signage.ByFallback { // as an ordinary item it would hide the fallback items
		edition.Class = signage.Fallback
	}
	code := signage.Item{ID: ID, Unit: settings.Unit, Version: signage.Version{Phase: signage.Published, Live: edition}}
	s.Items = append(slices.Clip(s.Items), code)
	q.Screen.Order = append(slices.Clip(q.Screen.Order), ID)
	return s, q
}

// currentPlaylist returns why the screen has its playlist and how many items that has, as if no
// alert, call or dark hours covered it.
func currentPlaylist(s signage.State, q signage.Query) (reason signage.Reason, items int) {
	s.Alerts = nil
	q.Calling = false
	q.Screen.Settings.Lit = signage.Schedule{}
	q.Screen.Settings.WhenOpen = false

	why := s.Why(q)
	for _, item := range why.Items {
		if item.Verdict == signage.Shown {
			items++
		}
	}
	return why.Reason, items
}

// language returns the office's language if the screen shows that, and otherwise the screen's first.
func language(p *plan.Plan, s signage.Settings) signage.Variant {
	own := signage.Variant(p.Lang())
	first := slices.IndexFunc(s.Variants, func(v signage.Variant) bool { return v != signage.Easy })
	if first < 0 || slices.Contains(s.Variants, own) {
		return own
	}
	return s.Variants[first]
}

func content(address string, v signage.Variant) signage.Content {
	c := signage.Content{Kind: Kind, Language: v, Link: address}
	*c.Title.At(v) = i18n.Localize(string(v), phrase.T("webcode.title"))
	*c.Text.At(v) = i18n.Localize(string(v), phrase.T("webcode.text"))
	return c
}
