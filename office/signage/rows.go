package signage

import (
	"math"
	"unicode/utf8"
)

// WideZone is the ratio of width to height above which templates have two columns.
const WideZone = 1.3

// Sizes in a template, in multiples of Panel.UsualText. They estimate what internal/slide measures,
// whose tests check that a page of so many rows is legible.
const (
	margins    = 3.4  // left and right
	frame      = 5.6  // footer, margins and the space below the heading
	textLine   = 1.3  // height
	letter     = 0.56 // width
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
	return int(max(1, min(most, (height-heading-header)/row)))
}

// rowHeights returns the height of a table's header, and that of the mean row.
func (c Content) rowHeights(width float64) (header, row float64) {
	d, sum := c.Data, 0.0
	switch c.Kind {
	case Events:
		for _, e := range d.Events {
			sum += textHeight(width-dateLeaf, e.Title) + textHeight(width-dateLeaf, "Wednesday, 18:00 · "+e.Place)
		}
		return 0, max(textLine, sum/float64(max(1, len(d.Events)))) + 2*rowSpace
	case Contacts:
		for _, p := range d.Contacts {
			if reach := max(textWidth(p.Phone), textWidth(p.Mail)); reach > 0.4*width {
				sum += textHeight(width, p.Name, p.Role+" · room "+p.Room, p.Phone, p.Mail)
			} else {
				sum += textHeight(0.55*width, p.Name, p.Role+" · room "+p.Room)
			}
		}
		return 0, max(textLine, sum/float64(max(1, len(d.Contacts)))) + 2*rowSpace
	}
	wanted := 0.0
	for i, name := range d.Table.Header {
		widest := textWidth(name)
		for _, cells := range d.Table.Rows {
			widest = max(widest, textWidth(cells[i]))
		}
		wanted += widest + 1
	}
	row = textLine*max(1, math.Ceil(wanted/max(1, width))) + rowSpace
	return row, row
}

func textWidth(text string) float64 { return letter * float64(utf8.RuneCountInString(text)) }

// textHeight returns the height of paragraphs that are wrapped at a width.
func textHeight(width float64, paragraphs ...string) (height float64) {
	for _, text := range paragraphs {
		height += textLine * math.Ceil(textWidth(text)/max(1, width))
	}
	return height
}
