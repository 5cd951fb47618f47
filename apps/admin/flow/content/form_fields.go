package content

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The editor's text fields write into the edited item at each key. A field is given its value and a
// function that stores a new text. The buffer also keeps each text as it was typed (Typed), with the
// reason if it was rejected, so bad input is never lost and never reaches the edition.

// formFields adds the input fields that write into the editor's buffer.
type formFields struct {
	*pageBuilder

	office   *officeView
	route    *route
	editor   *editor
	importer *importer
}

// setter stores a field's text in the edition, or returns why it cannot.
type setter func(text string) (problem phrase.Text)

// field adds a text field of the edited item. It goes on showing a text as it was typed, even if
// set has rejected it.
//
// The ID also selects the label. A suffix after a colon, as in "title:en", distinguishes fields
// that share a label.
func (pb *formFields) field(id, value string, set setter) *page.Block {
	name := fieldName(id)
	b := page.Block{Kind: page.Field, ID: id, Text: phrase.T("editor.field." + name), Value: value, Form: true}
	if typed, found := pb.editor.buffer.Typed[id]; found {
		b.Value = typed.Text
		b.Error = typed.Error
	}

	// A whole article may be pasted into an empty title, from where it moves to the text.
	if name == "title" && pb.importer.awaitsPostIn(id, b.Value) {
		b.MaxLength = textlimit.MaxPost
	}

	pb.On(id, func(t page.Typed) { pb.onTyped(id, t.Text, set) })
	return pb.Add(b)
}

// parsedField is like field for a text that must have some form, such as a date. An unfinished text
// is no mistake, so the error is shown only once the user has left the field.
func (pb *formFields) parsedField(id, value string, set setter) *page.Block {
	b := pb.field(id, value, set)
	if id == pb.route.editedField {
		b.Error = phrase.Text{}
	}
	return b
}

// fieldName returns a field's ID without its suffix.
func fieldName(id string) string {
	name, _, _ := strings.Cut(id, ":")
	return name
}

// onTyped stores the new text of a field. The window reports a paste in the same way as a key.
func (pb *formFields) onTyped(id, text string, set setter) {
	w := pb.editor.buffer
	shown, _ := pb.Page.Block(id)
	before := shown.Value
	if hasCalendar := shown.Today != ""; hasCalendar {
		text = pb.office.withTimeOf(before, text)
	}
	if pb.importer.awaitsPostIn(id, before) {
		pb.importer.askForLines(id, before, text)
	}

	whole := plaintext.Unstyled(text)
	text, isCut := w.mailCut.withoutNewMailLines(before, whole)
	if id == "text" {
		text = w.takePasted(before, text)
	} else {
		text = cleanedFor(id, text)
	}

	problem := set(tidyLines(text))
	w.Typed[id] = TypedText{Text: text, Error: problem, Position: w.Position}
	if isCut {
		pb.editor.recordMailCut(id, whole)
	}
	pb.route.editedField = id
	pb.editor.markChanged()
}

// cleanedFor returns a text without what a paste may bring, and the field cannot show.
func cleanedFor(id, text string) string {
	switch fieldName(id) {
	case contactLines:
		return withoutTabs(text)
	case "title", "text", "footnote", "place", "at":
		return plaintext.WithoutEmoji(text)
	}
	return text
}

// setText stores a text in *to and returns an empty result. If the text is too long, it stores
// nothing, and the result says by how much.
func setText(to *string, text string, maxLength int) phrase.Text {
	if over := utf8.RuneCountInString(text) - maxLength; over > 0 {
		return phrase.Plural("editor.fault.too_long", over)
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
func (it editedItem) maxOwnText() int {
	if !it.buffer.Edition.Content.Kind.TakesPictures() {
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
	return pb.parsedField(id, *to, func(text string) phrase.Text {
		text = withScheme(withoutTrackers(text))
		if text != "" && !webAddress.MatchString(text) {
			return phrase.T("editor.fault.link")
		}
		return setText(to, text, signage.MaxLink)
	})
}

// webAddress matches an address such as "https://example.org/news".
var webAddress = regexp.MustCompile(`^https?://[^\s\pZ/.]+\.[^\s\pZ]+$`)

// number adds a field for a number within bounds. set gets nil for no text.
func (pb *formFields) number(id string, value *float64, low, high float64, set func(*float64)) *page.Block {
	var text string
	if value != nil {
		text = strings.Replace(strconv.FormatFloat(*value, 'f', -1, 64), ".", i18n.DecimalSeparator(pb.office.env.Lang), 1)
	}

	b := pb.parsedField(id, text, func(text string) phrase.Text {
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
