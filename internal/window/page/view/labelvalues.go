package view

import (
	"fyne.io/fyne/v2"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

// labelValue is one row of a LabelValues block, such as "Version" and "1.4".
type labelValue struct {
	label, value *widgets.Paragraph
	icon         *widgets.IconImage // nil unless warn is set
	warn         bool
}

// Dimensions of a LabelValues block.
const (
	labelValuePad  = 16                // left and right, within the card
	labelValuePadY = labelValuePad - 3 // above and below
	labelValueGap  = 4                 // between rows
	labelShare     = 0.4               // the label's share of the width
	labelGap       = 10                // between a label and its value
	warningSide    = 20                // the side of the warning icon
	warningGap     = 6                 // between that icon and the value
)

// labelValues builds rows on a card. Rows with Warn set get a warning icon.
func (v *View) labelValues(b page.Block) *piece {
	card := v.pool.card()
	p := &piece{kind: b.Kind, objects: []fyne.CanvasObject{card}}

	var rows []labelValue
	for _, r := range b.Rows {
		row := labelValue{
			label: v.pool.text(v.localize(r.Text), widgets.TextStyle{Size: smallText, Colour: widgets.Soft}),
			value: v.pool.text(v.localize(r.End), widgets.TextStyle{Size: smallText, Bold: true, Colour: widgets.Foreground}),
			warn:  r.Warn,
		}
		p.objects = append(p.objects, row.label)
		if r.Warn {
			row.icon = v.pool.glyph(widgets.IconWarning, widgets.Alert)
			p.objects = append(p.objects, row.icon)
		}
		p.objects = append(p.objects, row.value)
		rows = append(rows, row)
	}

	p.height = func(width float32) float32 { return layOutLabelValues(rows, 0, 0, width, false) }
	p.place = func(x, y, width, height float32) {
		setBounds(card, x, y, width, height)
		layOutLabelValues(rows, x, y, width, true)
	}
	return p
}

// layOutLabelValues returns the height of the rows and, if shouldPlace is set, places them.
func layOutLabelValues(rows []labelValue, x, y, width float32, shouldPlace bool) float32 {
	top := y + labelValuePadY
	labelWidth := (width - 2*labelValuePad) * labelShare
	for i, row := range rows {
		left := x + labelValuePad + labelWidth + labelGap
		valueWidth := width - 2*labelValuePad - labelWidth - labelGap
		if row.warn {
			left = left + warningSide + warningGap
			valueWidth = valueWidth - warningSide - warningGap
		}
		height := max(row.label.HeightFor(labelWidth), row.value.HeightFor(valueWidth))

		if shouldPlace {
			setBounds(row.label, x+labelValuePad, top, labelWidth, height)
			setBounds(row.value, left, top, valueWidth, height)
			if row.warn {
				setBounds(row.icon, left-warningSide-warningGap, top+1, warningSide, warningSide)
			}
		}

		top += height
		if i+1 < len(rows) {
			top += labelValueGap
		}
	}
	return top + labelValuePadY - y
}
