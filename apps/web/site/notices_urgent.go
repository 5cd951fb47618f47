package site

import (
	"slices"

	"okienko/internal/text/noticetext"
	"okienko/office/booking"
	"okienko/office/public"
)

// urgentLink leads from the first page to an urgent notice.
type urgentLink struct {
	ID          string // stays the same while others come and go, so that the link keeps the focus
	Title, Link string
}

// urgentLinks returns the urgent notices that the first page lists. Like the page of notices, it
// returns none once the office has been silent for long.
func (req *request) urgentLinks() []urgentLink {
	if req.areNoticesExpired() {
		return nil
	}

	return req.cachedForMinute("urgent notices", func() (links []urgentLink) {
		units := req.noticeUnits()
		for _, headline := range noticetext.Headlines(units, req.lang, req.local(req.now())) {
			unit := units[slices.IndexFunc(units, func(u public.UnitNotices) bool { return u.Unit == headline.Unit })]
			items := noticetext.Items(unit, req.lang, req.local(req.now()))
			index := slices.IndexFunc(items, func(item noticetext.Item) bool { return item.ID == headline.ID })
			anchor := noticeAnchor(index + 1)
			links = append(links, urgentLink{
				ID:    "urgent-" + booking.Digest(string(headline.ID)),
				Title: req.markedLine(headline.Title),
				Link:  req.link(noticetext.Path(headline.Unit)) + "#" + anchor,
			})
		}
		return links
	})
}
