package content

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"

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

// takePasted returns a field's new text with the pasted part tidied. The first pasted link becomes
// the item's QR code if it has none. Single keys change nothing, so an address can still be typed.
func (im *importer) takePasted(before, after string) string {
	head, pasted, tail := insertion([]rune(before), []rune(after))
	c := &im.editor.buffer.Edition.Content

	site := ""
	pasted = linkInText.ReplaceAllStringFunc(pastetext.WithoutEmoji(pasted), func(link string) string {
		link = withoutTrackers(link)
		address := withScheme(link)
		parsed, err := url.Parse(address)
		hasLink := c.Link != "" || im.editor.buffer.Typed["link"].Text != ""
		if err != nil || hasLink || !webAddress.MatchString(address) {
			return link
		}

		problem := setText(&c.Link, address, signage.MaxLink)
		if !problem.Empty() {
			return link
		}
		delete(im.editor.buffer.Typed, "link")
		site = strings.TrimPrefix(parsed.Hostname(), "www.")
		return site // the site's name stays in the text, so that the sentence is whole
	})

	if strings.Contains(pasted, "\n") {
		pasted = hashtags.ReplaceAllString(pasted, "")
	}
	if site != "" && head == "" && tail == "" {
		return withoutLoneSite(pasted, site)
	}
	return head + pasted + tail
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
