package source

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mmcdole/gofeed"

	"okienko/internal/text/monthnames"
	"okienko/internal/text/plaintext"
	"okienko/office/queue"
	"okienko/office/signage"
)

// readFeed returns the newest stories of an RSS or Atom feed, with the addresses of their pictures.
func readFeed(text, address string, now queue.Moment, loc *time.Location) (r Result, err error) {
	feed, unread, err := parseFeed(text)
	switch {
	case errors.Is(err, gofeed.ErrFeedTypeNotDetected) || err == nil && feed.FeedType == "json" && feed.FeedVersion == "":
		return r, errors.New("the answer is neither RSS nor Atom")
	case err != nil:
		return r, fmt.Errorf("the feed is damaged: %w", err)
	case unread > 0:
		r.Data.Notes = append(r.Data.Notes, note("feeds.note_unread_stories", "Number", strconv.Itoa(unread)))
	}

	var stories []signage.Story
	items := make(map[signage.Story]*gofeed.Item)
	for _, item := range feed.Items {
		if s := storyOf(item, address, loc); s.Title != "" && items[s] == nil {
			stories = append(stories, s)
			items[s] = item
		}
	}

	sortNewestFirst(stories, now)
	r.Data.News = stories[:min(len(stories), signage.MaxStories)]
	r.pictures = make(map[signage.Story][]string)
	for _, s := range r.Data.News {
		r.pictures[s] = picturesOf(items[s], cmp.Or(s.Link, address))
	}
	return r, nil
}

// sortNewestFirst sorts the stories that have a date. Stories without one keep their positions.
//
// The newest story is the story whose date is nearest to this time tomorrow. So a mistyped year does
// not keep a story first, while a site's wrong time zone does not change the order.
func sortNewestFirst(stories []signage.Story, now queue.Moment) {
	tomorrow := now.Add(day)
	distance := func(s signage.Story) queue.Moment { return max(s.At-tomorrow, tomorrow-s.At) }

	dated := slices.DeleteFunc(slices.Clone(stories), func(s signage.Story) bool { return s.At == 0 })
	slices.SortStableFunc(dated, func(a, b signage.Story) int { return cmp.Compare(distance(a), distance(b)) })
	for i, s := range stories {
		if s.At != 0 {
			stories[i], dated = dated[0], dated[1:]
		}
	}
}

// isNestedTooDeeply reports whether a feed could overflow the stack of the parser, which calls
// itself for each level.
func isNestedTooDeeply(text string) bool {
	const maxDepth = 10_000 // tags that HTML leaves open count too
	d := xml.NewDecoder(strings.NewReader(text))
	d.Strict = false
	d.CharsetReader = func(_ string, input io.Reader) (io.Reader, error) { return input, nil }
	for depth := 0; depth < maxDepth; {
		token, err := d.RawToken()
		if err != nil {
			return false
		}
		switch token.(type) {
		case xml.StartElement:
			depth++
		case xml.EndElement:
			depth = max(0, depth-1)
		}
	}
	return true
}

// storyOf converts a feed's item. A text that ends in an ellipsis is only the beginning of the
// story, and a lone ellipsis means that no part of it can be shown.
func storyOf(item *gofeed.Item, address string, loc *time.Location) signage.Story {
	s := signage.Story{
		Title: clean(withoutHTML(item.Title), signage.MaxTitle),
		Text:  storyText(item.Description),
		Link:  webLink(item.Link, address),
		At:    cmp.Or(storyTime(item.Published, item.PublishedParsed, loc), storyTime(item.Updated, item.UpdatedParsed, loc)),
	}

	switch whole := storyText(item.Content); {
	case s.Text == "" || s.Text == "…" && whole != "", isGarbledExcerpt(s.Text, whole, item.Content):
		s.Text = whole
	case whole != "" && !strings.Contains(s.Text, whole): // the description is only a summary
		s.Text = clean(plaintext.WithEllipsis(s.Text), signage.MaxText)
	}

	if s.Title == "" && s.Text != "…" {
		s.Title = clean(s.Text, signage.MaxTitle)
	}
	if s.Text == s.Title {
		s.Text = ""
	}

	// A beginning would mislead if the rest of the story corrects it.
	if strings.HasSuffix(s.Text, "…") && (omitsCorrection(s.Text, item.Description) || omitsCorrection(s.Text, item.Content)) {
		s.Text = "…"
	}
	return s
}

// isGarbledExcerpt reports whether a description has the same letters as the beginning of the whole
// story, but reads differently. WordPress makes such excerpts by deleting the tags from the story's
// markup, which glues its lines together.
func isGarbledExcerpt(description, whole, markup string) bool {
	excerpt := strings.TrimRight(description, ".…")
	if whole == "" || strings.HasPrefix(whole, excerpt) {
		return false
	}

	// The whole text lacks captions and struck-out words, while an excerpt may have them or not.
	letters := slug(excerpt)
	withoutTags := html.UnescapeString(anyTag.ReplaceAllString(markup, ""))
	return strings.HasPrefix(slug(whole), letters) || strings.HasPrefix(slug(withoutTags), letters)
}

// anyTag matches a tag such as <p class="lead">.
var anyTag = regexp.MustCompile(`<[^<>]*>`)

// omitsCorrection reports whether markup has a correction that the kept text lacks. It searches all
// words, including those in and after a table.
func omitsCorrection(kept, markup string) bool {
	words := strings.Fields(html.UnescapeString(anyTag.ReplaceAllString(markup, " ")))
	return signage.OmitsCorrection(kept, strings.Join(words, " "))
}

func storyText(markup string) string {
	return clean(withoutBoilerplate(clean(withoutHTML(markup), 2*signage.MaxText)), signage.MaxText)
}

// webLink returns a link as an absolute web address, or "". The link becomes a public QR code, so a
// relative link takes only the scheme and host from the feed's address, whose other parts may be
// secret.
func webLink(link, address string) string {
	u, err := url.Parse(strings.TrimSpace(link))
	if err != nil || u.Host+u.Path == "" {
		return ""
	}
	if base, err := url.Parse(address); err == nil {
		u = (&url.URL{Scheme: base.Scheme, Host: base.Host}).ResolveReference(u)
	}
	link = strings.ReplaceAll(u.String(), " ", "%20")
	if u.Scheme != "http" && u.Scheme != "https" || clean(link, signage.MaxLink) != link {
		return ""
	}
	return link
}

// writtenDate matches RFC 822 dates in any language, such as "31 gru 2026 18:00:00 CET", and the
// Polish "31.12.2026 18:00". Its groups are the day, month, century, year, hours with minutes,
// seconds and zone.
var writtenDate = regexp.MustCompile(`(?:^|[\s,])(\d\d?)[ .]+(\pL+|\d\d?)[ .]+(\d\d)?(\d\d)(?: ?r\.)?(?:,? +(\d\d?:\d\d)(:\d\d)?)? *(\S*)$`)

// monthPrefixes maps the first three letters of the months' names to their numbers. It knows German
// and Italian too, since a site's server may be set to any language.
var monthPrefixes = func() map[string]int {
	prefixes := monthnames.Numbers(monthnames.Short...)
	maps.Copy(prefixes, map[string]int{
		"gen": 1, "mag": 5, "mai": 5, "giu": 6, "lug": 7, "ago": 8, "set": 9, "okt": 10, "ott": 10, "dez": 12, "dic": 12,
	})
	return prefixes
}()

var zoneNames = map[string]string{"GMT": "Z", "UT": "Z", "UTC": "Z", "CET": "+0100", "CEST": "+0200"}

// storyTime returns the time of a story, or zero. It parses the text itself if it can, because the
// library takes some local times for UTC. Otherwise it uses the library's result, parsed.
func storyTime(text string, parsed *time.Time, loc *time.Location) queue.Moment {
	at := firstTime(loc, text, writtenAsISO(strings.TrimSpace(text)))
	if at == 0 && parsed != nil {
		return moment(*parsed)
	}
	return at
}

// writtenAsISO rewrites a date that writtenDate matches in ISO 8601, or returns "".
func writtenAsISO(text string) string {
	part := writtenDate.FindStringSubmatch(text)
	if part == nil {
		return ""
	}

	month := part[2]
	name := slug(part[2])
	for prefix, number := range monthPrefixes {
		if strings.HasPrefix(name, prefix) {
			month = fmt.Sprint(number)
		}
	}

	century := cmp.Or(part[3], "20")
	year := part[4]
	hour := cmp.Or(part[5], "00:00")
	second := cmp.Or(part[6], ":00")
	zone := part[7]
	return fmt.Sprintf("%s%s-%02s-%02sT%05s%s%s", century, year, month, part[1], hour, second, cmp.Or(zoneNames[zone], zone))
}
