package content

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/pastetext"
	"okienko/office/signage"
)

// A text that is copied from a social network comes with emoji, hashtags and long links. They are
// tidied as the text is pasted.

var (
	// linkInText matches "https://example.org/a" and "www.example.org", without trailing
	// punctuation.
	linkInText = regexp.MustCompile(`\b(https?://|www\.)[^\s\pZ<>"„”]*[^\s\pZ<>"„”.,;:!?)]`)

	// hashtags matches a whole line such as "#culture #library".
	hashtags = regexp.MustCompile(`(?m)^(#\pL[\pL\d_]* *)+\r?$\n?`)

	// leadsToLink matches the end of a text that introduces a link, such as "Details at" or
	// "More:".
	leadsToLink = regexp.MustCompile(`(?i)(?::|(?:^|\PL)(?:na|pod|stronie|adresem|at|on|на|сайті))\s*$`)

	// tracker matches a query parameter such as "utm_source=fb".
	tracker = regexp.MustCompile(`^(utm_\w+|fbclid|gclid|igshid|igsh|mibextid|__cft__[^=]*|__tn__)=`)
)

// takePasted returns the new text of the text's field, with the pasted part tidied. The first pasted
// link becomes the item's QR code if it has none.
func (w *EditBuffer) takePasted(before, after string) string {
	c := &w.Edition.Content
	wantsLink := c.Link == "" && w.Typed["link"].Text == ""
	text, link := tidiedPaste(before, after, wantsLink)
	if link != "" {
		c.Link = link
		delete(w.Typed, "link")
	}
	return text
}

// tidiedPaste tidies what a field has gained between before and after. If wantsLink is true, it also
// takes out the first link. Single keys change nothing, so an address can still be typed.
func tidiedPaste(before, after string, wantsLink bool) (text, link string) {
	head, pasted, tail := insertion([]rune(before), []rune(after))

	var linkedSite string
	pasted = linkInText.ReplaceAllStringFunc(pastetext.WithoutEmoji(pasted), func(found string) string {
		found = withoutTrackers(found)
		site, isValid := siteOf(withScheme(found))
		if !wantsLink || link != "" || !isValid {
			return found
		}
		link, linkedSite = withScheme(found), site
		return site // the site's name stays in the text, so that the sentence is whole
	})

	if strings.Contains(pasted, "\n") {
		pasted = hashtags.ReplaceAllString(pasted, "")
	}
	if link != "" && head == "" && tail == "" {
		return withoutLoneSite(pasted, linkedSite), link
	}
	return head + pasted + tail, link
}

// siteOf returns the name of an address's site, such as "example.org". It returns false if the
// address cannot be an item's link.
func siteOf(address string) (string, bool) {
	parsed, err := url.Parse(address)
	if err != nil || !webAddress.MatchString(address) || utf8.RuneCountInString(address) > signage.MaxLink {
		return "", false
	}
	return strings.TrimPrefix(parsed.Hostname(), "www."), true
}

// withoutLoneSite drops a line that only names the QR code's site, which the slide prints anyway.
// The line stays if the words above lead up to it, or if there are no others.
func withoutLoneSite(text, site string) string {
	lines := strings.Split(text, "\n")
	at := slices.IndexFunc(lines, func(line string) bool { return strings.TrimSpace(line) == site })
	if at < 0 || leadsToLink.MatchString(strings.Join(lines[:at], "\n")) {
		return text
	}
	rest := strings.TrimSpace(strings.Join(slices.Delete(lines, at, at+1), "\n"))
	return cmp.Or(rest, text)
}

// insertion divides a text into what has stayed at its beginning, what is new, and what has stayed
// at its end.
func insertion(before, after []rune) (head, added, tail string) {
	from, to := 0, len(after)
	for ; len(before) > 0 && from < to && before[0] == after[from]; from++ {
		before = before[1:]
	}
	for ; len(before) > 0 && from < to && before[len(before)-1] == after[to-1]; to-- {
		before = before[:len(before)-1]
	}

	if len(before) > 0 && to-from > 1 {
		// A paste has replaced a selection. The two may share their first or last letters by
		// chance, so all counts as new.
		from, to = 0, len(after)
	}
	return string(after[:from]), string(after[from:to]), string(after[to:])
}

func withScheme(link string) string {
	if link == "" || strings.Contains(link, "://") {
		return link
	}
	return "https://" + link
}

// withoutTrackers drops the parameters by which social media follow a link. They make its QR code
// denser.
func withoutTrackers(link string) string {
	address, _, _ := strings.Cut(link, "#")
	path, query, _ := strings.Cut(address, "?")
	query = strings.Join(slices.DeleteFunc(strings.Split(query, "&"), tracker.MatchString), "&")
	if query != "" {
		path += "?" + query
	}
	fragment := link[len(address):]
	return path + fragment
}
