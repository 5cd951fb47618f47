package pastetext

import (
	"regexp"
	"strings"
)

// readers matches the people whom a post addresses. Any other word may be its matter: "Drogie
// paliwo!".
const readers = `(?:czytelni(?:cy|czki)|mieszka(?:ńcy|nki)|rodzice|senior(?:zy|ki)|widzowie|przyjaciele|państwo|sąsiedzi|kibice|uczestnicy|dzieci|goście)`

const (
	// dear matches "Kochani" and "Drodzy czytelnicy".
	dear = `(?:(?:moi |nasi )?(?:kochani|drodzy)(?: ` + readers + `)?|(?:kochane|drogie) ` + readers + `)`

	// toReaders matches a whole greeting, such as "Dzień dobry, kochani".
	toReaders = `(?:` + dear + `(?: i (?:` + dear + `|` + readers + `))?|` +
		`(?:dzień dobry|witajcie|witamy?|cześć|hej(?:,? hej)?|hello)(?:,? (?:wszystkim|` + dear + `))?|друзі)`
)

var (
	// postOpening matches a greeting to everybody.
	postOpening = regexp.MustCompile(`(?i)^` + toReaders + `(?:[,!.]+\s*|\n+|$)`)

	// lastTags captures the hashtags that end a text.
	lastTags = regexp.MustCompile(`(?:^|\s)((?:#\pL[\pL\d_]*[, ]*)+)$`)

	// lastButtons matches the buttons that are copied from below a post, at the end of a text. They
	// begin with "Lubię to!" (Like), on a line of their own or after a hashtag.
	lastButtons = regexp.MustCompile(`(?:\n|(#[\pL\d_]+) )\s*(?:Lubię to!|Like|Подобається)` +
		`(?:[\s·]+(?:Komentarz|Skomentuj|Udostępnij|Odpowiedz|Wyślij|Comment|Share|Reply|Send|Коментувати|Поширити))*$`)

	// leadsToTags matches the words that make hashtags a part of their sentence, such as "akcji".
	leadsToTags = regexp.MustCompile(`(?i)(?::|(?:tag|oznacz|akcj|kampani|hasł)\pL*)$`)

	// endsInSite matches a text that ends in a web address, such as "lipowo.pl/ferie".
	endsInSite = regexp.MustCompile(`\pL\.\pL{2,}(?:/\S*)?$`)
)

// cutPostFrame divides a post from social media into its greeting, its notice and its closing hashtags.
func cutPostFrame(text string) (opening, notice, tags string) {
	opening = postOpening.FindString(text)
	notice, tags = cutTags(text[len(opening):])
	return strings.TrimSpace(opening), notice, tags
}

// withoutButtons returns a post without the buttons that were copied from below it.
func withoutButtons(text string) string {
	return strings.TrimSpace(lastButtons.ReplaceAllString(text, "$1"))
}

// cutTags cuts the closing hashtags off a text. It leaves hashtags that are words of a sentence:
// "Dołącz do akcji #CzytamyRazem".
func cutTags(text string) (notice, tags string) {
	found := lastTags.FindStringSubmatch(text)
	if found == nil {
		return text, ""
	}

	tags = found[1]
	notice = strings.TrimSpace(strings.TrimSuffix(text, tags))

	isAwaited := leadsToTags.MatchString(notice) || endsOpen.MatchString(notice)
	standsApart := !strings.HasPrefix(found[0], " ") || endsClosed.MatchString(notice) || endsInSite.MatchString(notice)
	areSeveral := strings.Count(tags, "#") > 1
	if isAwaited || !standsApart && !areSeveral {
		return text, ""
	}
	return notice, tags
}

// WithoutPostBoilerplate returns a text without a post's greeting, its closing hashtags and the
// buttons below them, and reports whether it had any.
func WithoutPostBoilerplate(text string) (notice string, found bool) {
	post := withoutButtons(text)
	opening, notice, tags := cutPostFrame(post)
	if opening != "" && !opensWithAddress.MatchString(notice) {
		notice = capitalised(notice)
	}
	return notice, opening != "" || tags != "" || post != strings.TrimSpace(text)
}

// opensWithAddress matches a text that begins with a web or mail address, which must not be
// capitalised.
var opensWithAddress = regexp.MustCompile(`^\S+[.:@]\S`)
