package signage

import (
	"math"
	"unicode/utf8"
)

// WideZone is the ratio of width to height above which templates have two columns.
const WideZone = 1.3

// Sizes in a template, in multiples of Panel.UsualText. They estimate what internal/signage/slide measures,
// whose tests check that a page of so many rows is legible.
const (
	margins    = 3.4  // left and right
	frame      = 5.6  // footer, margins and the space below the heading
	textLine   = 1.3  // height
	letter     = 0.53 // width
	rowSpace   = 0.55 // between the rows of a table; twice as much in a list
	linkColumn = 10.5
	linkRow    = 6.5
	dateLeaf   = 3.7
)

// rowsOn returns how many rows of a table, events or contacts fit on a page.
func (c Content) rowsOn(s Screen) int {
	const most = 12 // more are not read in passing
	w, h := s.Zone()
	width, height := float64(w)/s.Panel.UsualText()-margins, float64(h)/s.Panel.UsualText()-frame
	if c.Link != "" && float64(w) > WideZone*float64(h) {
		width -= min(linkColumn, 0.4*width)
	} else if c.Link != "" {
		height -= linkRow
	}
	if c.Source != "" {
		height -= textLine + rowSpace
	}
	heading := 0.0
	for _, v := range Variants() {
		heading = max(heading, 1.3*textHeight(width/1.3, c.Title.Own(v))+textHeight(width, c.Text.Own(v)))
	}
	header, row := c.rowHeights(width)
	return int(max(1, min(most, (height-heading-header+rowSpace)/row)))
}

// rowHeights returns the height of a table's header, and that of the mean row.
func (c Content) rowHeights(width float64) (header, row float64) {
	switch c.Kind {
	case Events:
		return 0, meanRow(c.Data.Events, func(e Event) float64 {
			return textHeight(width-dateLeaf, e.Title, "Wednesday, 18:00 · "+e.Place)
		})
	case Contacts:
		return 0, contactRow(c.Data.Contacts, width)
	}
	wanted := 0.0
	for i, name := range c.Data.Table.Header {
		widest := textWidth(name)
		for _, cells := range c.Data.Table.Rows {
			widest = max(widest, textWidth(cells[i]))
		}
		wanted += widest + 1
	}
	row = textLine*max(1, math.Ceil(wanted/max(1, width))) + rowSpace
	return row, row
}

// contactRow counts a telephone beside each name if all have room there.
func contactRow(all []Contact, width float64) float64 {
	var name, phone float64
	for _, p := range all {
		name, phone = max(name, textWidth(p.Name)), max(phone, textWidth(p.Phone))
	}
	return meanRow(all, func(p Contact) float64 {
		about := p.Role + " · room " + p.Room
		if name+phone+2 < width {
			return textLine + textHeight(width, about+" "+p.Mail)
		}
		return textHeight(width, p.Name, about, p.Phone, p.Mail)
	})
}

func meanRow[T any](list []T, height func(T) float64) float64 {
	sum := 0.0
	for _, v := range list {
		sum += height(v)
	}
	return max(textLine, sum/float64(max(1, len(list)))) + 2*rowSpace
}

func textWidth(text string) float64 { return letter * float64(utf8.RuneCountInString(text)) }

// textHeight returns the height of paragraphs that are wrapped at a width.
func textHeight(width float64, paragraphs ...string) (height float64) {
	for _, text := range paragraphs {
		height += textLine * math.Ceil(textWidth(text)/max(1, width))
	}
	return height
}
