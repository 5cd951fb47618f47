package widgets

import (
	"fyne.io/fyne/v2"
)

// Clock shows the time and date that it is given. It does not read the system clock, which may
// differ from the office's time.
type Clock struct {
	widgetBase
	time, date           string
	timeLabel, dateLabel *Paragraph
}

// NewClock makes a clock.
func NewClock(time, date string) *Clock {
	c := &Clock{
		time:      time,
		date:      date,
		timeLabel: NewParagraph(time, TextStyle{}),
		dateLabel: NewParagraph(date, TextStyle{}),
	}
	c.ExtendBaseWidget(c)
	return c
}

// Set changes time and date.
func (c *Clock) Set(time, date string) {
	if c.time != time || c.date != date {
		c.time, c.date = time, date
		c.Refresh()
	}
}

// AccessibilityLabel returns the time and date.
func (c *Clock) AccessibilityLabel() string { return joinForReader(c.time, c.date) }

// AccessibilityRole implements fyne.Accessible.
func (c *Clock) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// CreateRenderer implements fyne.Widget.
func (c *Clock) CreateRenderer() fyne.WidgetRenderer {
	c.ExtendBaseWidget(c)
	return newRenderer(c)
}

func (c *Clock) parts() []fyne.CanvasObject { return []fyne.CanvasObject{c.timeLabel, c.dateLabel} }
func (c *Clock) paint(Palette)              {}
func (c *Clock) minSize() fyne.Size         { return fyne.NewSize(120, 40) }

// arrange right-aligns both lines, since a clock is at the right of a header.
func (c *Clock) arrange(size fyne.Size) {
	// The text sizes and the height of the upper line are shares of the clock's height.
	const timeScale, dateScale, timeLineShare = 0.56, 0.28, 0.62

	timeStyle := TextStyle{Size: size.Height * timeScale, Bold: true, Colour: Foreground, Align: fyne.TextAlignTrailing, Lines: 1, Middle: true}
	dateStyle := TextStyle{Size: size.Height * dateScale, Colour: Soft, Align: fyne.TextAlignTrailing, Lines: 1, Middle: true}
	split := size.Height * timeLineShare
	if c.date == "" {
		split = size.Height
	}

	c.timeLabel.SetIn(c.time, shrunkToWidth(timeStyle, c.time, size.Width))
	c.dateLabel.SetIn(c.date, shrunkToWidth(dateStyle, c.date, size.Width))
	place(c.timeLabel, 0, 0, size.Width, split)
	place(c.dateLabel, 0, split, size.Width, size.Height-split)
}
