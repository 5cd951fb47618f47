package source

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"okienko/office/queue"
	"okienko/office/signage"
)

// Editors often give the address of a web page in place of the address of its feed or calendar. The
// fetcher then looks for links to the data on that page.

// fetchLinkedData reads the feed or calendar to which a web page links. The link is looked up each
// time, so that a site may move its data.
func (f *Fetcher) fetchLinkedData(ctx context.Context, o signage.Origin, page cachedResponse, now queue.Moment, loc *time.Location) (r Result, err error) {
	home := hostName(o.Address)
	err = errors.New("the answer is a web page that leads to no such data: give the address of the data itself")
	for _, address := range dataLinks(page.text(), page.finalURL, o.Format) {
		o.Address = address
		var got cachedResponse
		got, err = f.get(ctx, request{o.Address, home, o.Format})
		if err == nil {
			r, err = readResponse(o, got.document, now, loc)
		}
		if err == nil || errors.Is(err, ErrPartial) {
			break
		}
	}
	return r, err
}

// linkRank is how surely a link leads to a page's own data, the surest first.
type linkRank int

const (
	ofThisPage linkRank = iota // a <link> that declares data under this page's path, such as the feed of one category
	ofTheSite                  // any other <link> that declares the wanted format
	byItsName                  // an ordinary link or frame whose address suggests the format
	oneFile                    // a link to an .ics file; it counts only if it is alone, since several are single events
	unrelated
)

var (
	feedName     = regexp.MustCompile(`(?i)(^|[^a-z])(rss2?|atom|feed)([^a-z]|$)`)          // "/feed/", "application/rss+xml"
	commentsLink = regexp.MustCompile(`(?i)comments|komentarz`)                             // "/comments/feed/"
	calendarName = regexp.MustCompile(`(?i)^webcal:|[?&]ical=|format=i(cal|cs)|/ical(/|$)`) // "/events/?ical=1"
)

// dataLinks returns up to three addresses from a page, all of the best rank that it has.
func dataLinks(markup string, page *url.URL, format signage.Format) []string {
	const maxAddresses = 3
	var found [unrelated + 1][]string
	base := page
	for tag := range tagsOf(markup) {
		link := cmp.Or(attribute(tag, "href"), embeddedCalendar(attribute(tag, "src")))
		to, err := base.Parse(link)
		if err != nil || link == "" {
			continue
		}
		if tag.DataAtom == atom.Base {
			base = to
		}

		rank := rankLink(tag, to, page, format)
		if to.Scheme == "webcal" || to.Scheme == "http" { // never less secure than the page
			to.Scheme = page.Scheme
		}
		if len(found[rank]) < maxAddresses && !slices.Contains(found[rank], to.String()) {
			found[rank] = append(found[rank], to.String())
		}
	}

	if len(found[oneFile]) > 1 {
		found[oneFile] = nil
	}
	for _, addresses := range found[:unrelated] {
		if addresses != nil { // if these fail, the lesser ones would be other news
			return addresses
		}
	}
	return nil
}

// rankLink ranks a tag on a page that links to the address to.
func rankLink(t html.Token, to, page *url.URL, format signage.Format) linkRank {
	kind := strings.ToLower(attribute(t, "type"))
	wantsFeed := format == signage.Feed
	declared := wantsFeed && feedName.MatchString(kind) || !wantsFeed && strings.HasPrefix(kind, "text/calendar")
	switch {
	case commentsLink.MatchString(to.RequestURI() + attribute(t, "title")): // a feed of comments is unrelated
	case declared && t.DataAtom == atom.Link && strings.HasPrefix(to.Path, page.Path):
		return ofThisPage
	case declared && t.DataAtom == atom.Link:
		return ofTheSite
	case t.DataAtom != atom.A && t.DataAtom != atom.Iframe: // only links and frames are judged by their address
	case wantsFeed && to.Host == page.Host && feedName.MatchString(to.RequestURI()), !wantsFeed && calendarName.MatchString(to.String()):
		return byItsName
	case !wantsFeed && strings.HasSuffix(strings.ToLower(to.Path), ".ics"):
		return oneFile
	}
	return unrelated
}

// embeddedCalendar returns the public file of a Google calendar that a page has in a frame, or "".
func embeddedCalendar(frame string) string {
	u, err := url.Parse(frame)
	if err != nil || u.Host != "calendar.google.com" || !strings.Contains(u.Query().Get("src"), "@") {
		return ""
	}
	return "https://calendar.google.com/calendar/ical/" + url.QueryEscape(u.Query().Get("src")) + "/public/basic.ics"
}
