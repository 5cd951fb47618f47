package content

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// formFields adds the input fields that write into the editor's buffer.
type formFields struct {
	*pageBuilder

	office   *officeView
	route    *route
	editor   *editor
	importer *importer
}

// field adds a text field of the edited item. set stores a text in the edition, or returns why it
// cannot. Either way the field goes on showing the text as it was typed.
//
// The ID also selects the label. A suffix after a colon, as in "title:en", distinguishes fields
// that share a label.
func (pb *formFields) field(id, value string, set func(text string) (problem phrase.Text)) *page.Block {
	name, _, _ := strings.Cut(id, ":")
	b := page.Block{Kind: page.Field, ID: id, Text: phrase.T("editor.field." + name), Value: value, Form: true}
	if key := "editor.blank." + name; i18n.Has(key) {
		b.Empty = phrase.T(key)
	}

	if typed, found := pb.editor.buffer.Typed[id]; found {
		b.Value = typed.Text
		if id != pb.route.editedField || typed.Error.Key == tooLongKey { // an unfinished date is no mistake while it is typed
			b.Error = typed.Error
		}
	}

	// awaitsPost is true for an empty title or text of an item that has no text yet. A whole
	// article may be pasted there, which askForLines then fetches from the clipboard and divides
	// into title and text.
	awaitsPost := pb.importer.awaitsPostIn(id, b.Value)
	if awaitsPost && name == "title" {
		b.MaxLength = textlimit.MaxPost // the title must accept the whole article for a moment
	}

	pb.On(id, func(t page.Typed) {
		if shown, _ := pb.Page.Block(id); shown.Today != "" { // the field has a calendar
			t.Text = pb.office.withTimeOf(b.Value, t.Text)
		}
		if awaitsPost {
			pb.importer.askForLines(id, b.Value, t.Text)
		}

		// Pasted text is cleaned: a mail's lines are left out, contacts lose their tabs, the main
		// text has its links and hashtags tidied, and the listed fields lose their emoji.
		whole := plaintext.Unstyled(t.Text)
		var isCut bool
		t.Text, isCut = pb.editor.buffer.cutMailLines(b.Value, whole)
		switch {
		case id == contactLines:
			t.Text = withoutTabs(t.Text)
		case id == "text":
			t.Text = pb.importer.takePasted(b.Value, t.Text)
		case name == "title" || name == "text" || name == "footnote" || name == "place" || name == "at":
			t.Text = plaintext.WithoutEmoji(t.Text)
		}

		problem := set(tidyLines(t.Text))
		pb.editor.buffer.Typed[id] = TypedText{t.Text, problem, pb.editor.buffer.Position}
		if isCut {
			pb.editor.recordMailCut(id, whole)
		}
		pb.route.editedField = id
		pb.editor.markChanged()
	})
	return pb.Add(b)
}

const tooLongKey = "editor.fault.too_long"

// setText stores a text in *to and returns an empty result. If the text is too long, it stores
// nothing, and the result says by how much.
func setText(to *string, text string, maxLength int) phrase.Text {
	if over := utf8.RuneCountInString(text) - maxLength; over > 0 {
		return phrase.Plural(tooLongKey, over)
	}
	*to = text
	return phrase.Text{}
}

func (pb *formFields) text(id string, to *string, maxLength int) *page.Block {
	return pb.field(id, *to, func(text string) phrase.Text { return setText(to, text, maxLength) })
}

// paragraph adds a field of several lines.
func (pb *formFields) paragraph(id string, to *string) *page.Block {
	b := pb.field(id, *to, func(text string) phrase.Text { return setText(to, text, signage.MaxText) })
	b.Multiline = true
	return b
}

// ownText adds the field of an item's text.
func (pb *formFields) ownText(id string, to *string) *page.Block {
	b := pb.text(id, to, pb.editor.maxOwnText())
	b.Multiline = true
	return b
}

// maxOwnText returns the limit of the item's text. A notice's text may be long, and then takes
// several pages.
func (ed *editor) maxOwnText() int {
	if !ed.buffer.Edition.Content.Kind.TakesPictures() {
		return signage.MaxText
	}
	return signage.MaxLongText
}

// tidyLines applies plan.Tidy to each line, and trims the whole text.
func tidyLines(text string) string {
	return strings.TrimSpace(strings.Join(builder.Map(strings.Split(text, "\n"), plan.Tidy), "\n"))
}

// link adds a field for a web address, which gets a scheme and loses its tracking parameters.
func (pb *formFields) link(id string, to *string) *page.Block {
	return pb.field(id, *to, func(text string) phrase.Text {
		text = withScheme(withoutTrackers(text))
		if text != "" && !webAddress.MatchString(text) {
			return phrase.T("editor.fault.link")
		}
		return setText(to, text, signage.MaxLink)
	})
}

// webAddress matches an address such as "https://example.org/news".
var webAddress = regexp.MustCompile(`^https?://[^\s\pZ/.]+\.[^\s\pZ]+$`)

// date adds a field for a day with an optional time. set gets zero for no text.
func (pb *formFields) date(id string, at queue.Moment, e dayEdge, set func(queue.Moment)) *page.Block {
	return pb.dateOrTime(id, at, e, func(at queue.Moment, _ bool) { set(at) })
}

// dateOrTime is like date, but also tells set whether a time was typed, since 0:00 may differ from
// a whole day.
func (pb *formFields) dateOrTime(id string, at queue.Moment, e dayEdge, set func(at queue.Moment, timed bool)) *page.Block {
	b := pb.field(id, pb.office.typedMoment(at, e), func(text string) phrase.Text {
		at, ok := pb.office.readMoment(text, e)
		if !ok {
			return pb.office.dateError(text, phrase.T("editor.fault.date"))
		}
		read, _ := calendartext.ParseNearDateTime(text, pb.office.dateOf(pb.office.now))
		set(at, read.HasTime)
		return phrase.Text{}
	})

	b.HalfWidth = true
	b.Today = pb.office.dateOf(pb.office.now).String()
	if at != 0 {
		pb.dateHint(b, phrase.Literal(pb.office.momentInFull(at, e)))
	}
	return b
}

// dateError says that a rejected date has the wrong weekday, if it has. Otherwise it returns
// fallback.
func (ov *officeView) dateError(text string, fallback phrase.Text) phrase.Text {
	d, wrong := calendartext.WrongWeekday(text, ov.dateOf(ov.now))
	if !wrong {
		return fallback
	}

	day := fmt.Sprint(d.Day, " ", i18n.Month(ov.env.Lang, d.Month), " ", d.Year)
	return phrase.T("editor.fault.weekday", "Day", day, "Weekday", i18n.Weekday(ov.env.Lang, d.Weekday()))
}

// dateHint shows below a field how its date was understood. It does nothing if the date was
// rejected.
func (pb *formFields) dateHint(b *page.Block, inFull phrase.Text) {
	if pb.editor.buffer.Typed[b.ID].Error.Empty() {
		b.Hint = inFull
	}
}

// withTimeOf returns a field's new text. If the date picker has replaced the day, the time of day
// from the text before is appended.
func (ov *officeView) withTimeOf(before, text string) string {
	at, ok := ov.readMoment(before, dayStart)
	hadTime := ok && at != 0 && !ov.isMidnight(at)
	// Typing adds to the text's end or takes from it, while the calendar replaces the whole text.
	isTyped := strings.HasPrefix(before, text) || strings.HasPrefix(text, before)
	if _, err := time.Parse(page.DateLayout, text); err != nil || !hadTime || isTyped {
		return text
	}
	return text + " " + phrase.Clock(ov.local(at))
}

// number adds a field for a number within bounds. set gets nil for no text.
func (pb *formFields) number(id string, value *float64, low, high float64, set func(*float64)) *page.Block {
	var text string
	if value != nil {
		text = strings.Replace(strconv.FormatFloat(*value, 'f', -1, 64), ".", i18n.DecimalSeparator(pb.office.env.Lang), 1)
	}

	b := pb.field(id, text, func(text string) phrase.Text {
		n, err := strconv.ParseFloat(plainNumber(text), 64)
		switch {
		case text == "":
			set(nil)
		case err == nil && low <= n && n <= high:
			set(&n)
		default:
			return phrase.T("editor.fault.between", "Least", strconv.Itoa(int(low)), "Most", strconv.Itoa(int(high)))
		}
		return phrase.Text{}
	})
	b.HalfWidth = true
	return b
}

// typedNumber matches numbers such as "-3", "12.5" and "1 234,5".
var typedNumber = regexp.MustCompile(`^[-−]?(\d+|\d{1,3}(\pZ\d{3})+)([.,]\d+)?$`)

// plainNumber writes "1 234,5" as the rules do, "1234.5". It returns "" for anything but a number.
func plainNumber(text string) string {
	if !typedNumber.MatchString(text) {
		return ""
	}
	return strings.NewReplacer(",", ".", "−", "-").Replace(strings.Join(strings.Fields(text), ""))
}

// bufferOptions returns the options of a choice that sets a value of the edited item, and marks the
// item as changed.
func (ed *editor) bufferOptions[T comparable](current T, set func(T), name func(T) phrase.Text, values ...T) []builder.Option {
	return builder.OneOf(current, func(v T) {
		set(v)
		ed.markChanged()
	}, name, values...)
}

// numbered returns a function that names a small number n by the catalogue key prefix+n.
func numbered[T ~int](prefix string) func(T) phrase.Text {
	return func(n T) phrase.Text { return phrase.T(prefix + strconv.Itoa(int(n))) }
}
