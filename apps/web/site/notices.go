package site

import (
	"net/http"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/noticetext"
	"okienko/office/plan"
	"okienko/office/public"
)

// A unit, such as the office or its library, can publish the notices of its information screens on
// the web too. Each unit has one page for them.

const (
	// noticesLifetime is how long notices are shown without the office, which may have taken one down since.
	noticesLifetime = time.Hour
	// maxUnfoldedTitles is how many titles stand above the notices before their list is folded.
	maxUnfoldedTitles = 8
)

// noticesPage is the data of pages/notices.html.
type noticesPage struct {
	liveLinks
	Expired bool // the office has been silent for too long
	Items   []noticeItem
	Folded  bool       // the list of titles is folded
	LeftOut int        // the number of notices that the page does not have
	Others  []unitLink // the other units
}

// unitLink leads to a unit's notices.
type unitLink struct{ Name, Link string }

// noticeUnits returns the units that have a page of notices. The office itself is the first, if it is among them.
func (n *snapshot) noticeUnits() []public.UnitNotices {
	if n.notices == nil {
		return nil
	}
	return n.notices.Units
}

// firstNoticesLink returns the link to the first page of notices, which leads to the others, or "" if there is none.
func (req *request) firstNoticesLink() string {
	units := req.noticeUnits()
	if len(units) == 0 {
		return ""
	}
	return req.link(noticetext.Path(units[0].Unit))
}

// showNotices serves a unit's notices. The page may be long, so it is cached for a minute instead
// of being rendered again at every ticket or call. Unlike the other pages that are the same for
// everybody, no browser or proxy may store it.
func showNotices(req *request) {
	id := plan.UnitID(req.r.PathValue("unit"))
	units := req.noticeUnits()
	index := slices.IndexFunc(units, func(u public.UnitNotices) bool { return u.Unit == id })
	if index < 0 {
		req.showNotFound()
		return
	}

	type rendered struct {
		content
		err error
	}
	result := req.cachedForMinute(noticetext.Path(id), func() rendered {
		body, err := req.execute("notices", "layout", req.document(req.noticesPage(units[index])))
		return rendered{newContent(htmlType, body), err}
	})
	if result.err != nil {
		req.renderFailed("notices", result.err)
		return
	}
	result.send(req.w, req.r, http.StatusOK)
}

func (req *request) noticesPage(unit public.UnitNotices) page {
	here := req.link(noticetext.Path(unit.Unit))
	data := noticesPage{
		liveLinks: liveLinks{Reload: here, AsOf: req.clock(req.asOf), Since: req.silentSince(), Stale: req.stale},
		Expired:   req.areNoticesExpired(),
	}
	if !data.Expired {
		for i, item := range noticetext.Items(unit, req.lang, req.local(req.now())) {
			data.Items = append(data.Items, req.noticeItem(item, i+1))
		}
		data.Folded = len(data.Items) > maxUnfoldedTitles
		data.LeftOut = unit.LeftOut
	}

	for _, other := range req.noticeUnits() {
		if other.Unit != unit.Unit {
			data.Others = append(data.Others, unitLink{req.name(other.Name), req.link(noticetext.Path(other.Unit))})
		}
	}

	title := req.t("noticepage.title")
	if unit.Unit != "" {
		title = req.t("noticepage.title_of", "Unit", req.name(unit.Name))
	}
	return page{Title: title, Back: req.link(""), Here: here, Phone: unit.Phone, Data: data}
}

// areNoticesExpired reports whether the office has been silent for too long to show its notices.
func (req *request) areNoticesExpired() bool { return req.now() >= req.asOf.Add(noticesLifetime) }

// silentSince returns the warning that names when the office last answered. It names the day too,
// since the silence may last a weekend.
func (req *request) silentSince() string {
	return req.t("noticepage.not_current", "Date", i18n.DayOfMonth(req.lang, req.local(req.asOf)), "Time", req.clock(req.asOf))
}
