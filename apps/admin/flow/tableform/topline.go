package tableform

import (
	"slices"
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// TopLine asks whether the last line above a table is the title of the whole table or of its first section.
// Afterwards it lets the answer be changed.
func TopLine(b *builder.Builder, l signage.TopLine, answer func(signage.Heads), otherWays ...screen.Item) {
	name := func(h signage.Heads) phrase.Text { return phrase.T("topline.heads." + string(h)) }
	all := []signage.Heads{signage.WholeTable, signage.FirstSection}
	if l.Unanswered() {
		buttons := builder.Map(all, func(h signage.Heads) screen.Item {
			return b.Button("table_heads_"+string(h), name(h), func() { answer(h) })
		})
		b.Caution(phrase.T("topline.ask", "Line", l.Text), append(buttons, otherWays...)...)
	} else if l.Text != "" {
		b.Select("table_heads", "topline.field", builder.OneOf(l.Heads, answer, name, all...)).Hint = phrase.Words(l.Text)
	}
}

// topLine returns the line of the sheet as it was last read, with the answer that the source has now.
func (s selection) topLine() signage.TopLine {
	l := s.source.Data.Table.Reading.TopLine
	answer := s.source.Reading.TopLine
	// The stored answer applies if the line counted as answered when it was read, or if the answer is about this very text.
	if l.Heads != "" || l.Text == answer.Text {
		l.Heads = answer.Heads
	}
	return l
}

// doubtfulLine returns the line that is, or ends in, an unanswered top line. A hidden one misleads nobody.
func (s selection) doubtfulLine() (line table.Entry, asks bool) {
	l := s.topLine()
	if !l.Unanswered() {
		return line, false
	}
	line = s.lineEndingIn(l.Text)
	return line, line.Status != table.Hidden
}

func (s selection) lineEndingIn(text string) table.Entry {
	if at := slices.IndexFunc(s.lines, func(e table.Entry) bool { return strings.HasSuffix(e.Text, text) }); at >= 0 {
		return s.lines[at]
	}
	return table.Entry{}
}

// withTopLine returns the source's origin with the editor's answer, and spares her a second question. A line that she says
// heads the whole table counts as agreed to be shown. So does what is left of an agreed title, when its last line
// becomes a section's name.
func (s selection) withTopLine(h signage.Heads) signage.Origin {
	o := s.source.Origin
	selected := s.source.Selected()
	text := s.topLine().Text
	o.Reading.TopLine = signage.TopLine{Text: text, Heads: h}
	agreed := "" // the text that now counts as agreed, if any
	if line := s.lineEndingIn(text); h == signage.WholeTable && line.Status == table.Waiting {
		agreed = text
	} else if h == signage.FirstSection && line.Status == table.Shown {
		agreed = strings.TrimSpace(strings.TrimSuffix(line.Text, text))
	}
	if agreed != "" && len(selected.Lines.Shown) < signage.MaxChoice {
		selected.Lines.Shown = withMember(selected.Lines.Shown, agreed, true)
		o.Selection = &selected
	}
	return o
}
