package content

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/plaintext"
	"okienko/office/signage"
)

var (
	linkInText = regexp.MustCompile(`\b(https?://|www\.)[^\s\pZ<>"„”]*[^\s\pZ<>"„”.,;:!?)]`)
	hashtags   = regexp.MustCompile(`(?m)^(#\pL[\pL\d_]* *)+\r?$\n?`)
	tracker    = regexp.MustCompile(`^(utm_\w+|fbclid|gclid|igshid|igsh|mibextid|__cft__[^=]*|__tn__)=`)
)

// takePasted tidies what has just been pasted into the item's text, and makes its first link the QR code if there is
// none. Single keys change nothing, so an address can still be typed.
func (im *importer) takePasted(before, after string) string {
	head, pasted, tail := insertion([]rune(before), []rune(after))
	c := &im.editor.work.Post.Content
	pasted = linkInText.ReplaceAllStringFunc(plaintext.WithoutEmoji(pasted), func(link string) string {
		link = withoutTrackers(link)
		address := withScheme(link)
		parsed, err := url.Parse(address)
		hasLink := c.Link != "" || im.editor.work.Typed["link"].Text != ""
		if err != nil || hasLink || !webAddress.MatchString(address) {
			return link
		}
		fault := setText(&c.Link, address, signage.MaxLink)
		if !fault.Empty() {
			return link
		}
		delete(im.editor.work.Typed, "link")
		return strings.TrimPrefix(parsed.Hostname(), "www.") // the site's name stays in the text, so that the sentence is whole
	})
	if strings.Contains(pasted, "\n") {
		pasted = hashtags.ReplaceAllString(pasted, "")
	}
	return head + pasted + tail
}

// awaitsPost reports whether the editor shows the common form, with no text yet.
func (im *importer) awaitsPost() bool {
	c := &im.editor.work.Post.Content
	showsContent := im.route.nav.Current() == editPlace && im.editor.work.Part == contentPart
	hasText := c.Text.Own(c.Main()) != "" || im.editor.work.Typed["text"].Text != ""
	return showsContent && c.Kind.TakesPictures() && !hasText
}

// askForLines reads the clipboard when several words fill the title at once, because that field joins pasted lines.
func (im *importer) askForLines(title string) {
	if im.awaitsPost() && len(strings.Fields(title)) > 1 {
		im.route.isPasting, im.pastedTitle = true, title
		im.out.request(Paste{})
	}
}

// divideTitle makes title and text of a whole post that was pasted into the title.
func (im *importer) divideTitle(title, copied string) {
	if im.awaitsPost() && slices.Equal(strings.Fields(title), strings.Fields(copied)) {
		im.editor.work = im.editor.work.clone()
		delete(im.editor.work.Typed, "title")
		*im.editor.mainText(&im.editor.work.Post.Content.Title) = ""
		im.pastePost(copied)
	}
}

// pastePost puts copied text into the open item, or from the list into a new notice, and reports whether it could.
// The first line becomes the title, if that is missing and the line fits.
func (im *importer) pastePost(text string) bool {
	if strings.TrimSpace(text) == "" || !utf8.ValidString(text) {
		return false
	}
	if !im.route.nav.Contains(editPlace) {
		im.editor.beginItem(signage.Notice)
	}
	if !im.awaitsPost() {
		return false
	}
	im.editor.work = im.editor.work.clone()
	c := &im.editor.work.Post.Content
	text = tidyLines(im.takePasted("", plaintext.Unstyled(text)))
	first, rest, _ := strings.Cut(text, "\n")
	if c.MainTitle() == "" && im.editor.work.Typed["title"].Text == "" {
		tooLong := setText(im.editor.mainText(&c.Title), first, signage.MaxTitle)
		if tooLong.Empty() {
			delete(im.editor.work.Typed, "title")
			text = strings.TrimSpace(rest)
		}
	}
	fault := setText(im.editor.mainText(&c.Text), text, im.editor.maxOwnText())
	im.editor.work.Typed["text"] = Typing{text, fault, im.editor.work.Position}
	im.editor.markChanged()
	return true
}

// insertion divides a text into what has stayed at its beginning, what is new, and what has stayed at its end.
func insertion(before, after []rune) (head, added, tail string) {
	from, to := 0, len(after)
	for ; len(before) > 0 && from < to && before[0] == after[from]; from++ {
		before = before[1:]
	}
	for ; len(before) > 0 && from < to && before[len(before)-1] == after[to-1]; to-- {
		before = before[:len(before)-1]
	}
	if len(before) > 0 && to-from > 1 {
		// A paste has replaced a selection. The two may share their first or last letters by chance, so all counts as new.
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

// withoutTrackers drops the parameters by which social media follow a link. They make its QR code denser.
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
