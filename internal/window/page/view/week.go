package view

import (
	"fyne.io/fyne/v2"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

type week struct {
	*widgets.Week
	id string
}

// week builds the hours of some days.
func (v *View) week(b page.Block) *piece {
	w := take(&v.pool.allWeeks, &v.pool.weeks, func() *week {
		w := &week{}
		w.Week = widgets.NewWeek(func(span string) { v.send(page.Picked{ID: w.id, Row: span}) })
		return w
	})
	w.id = b.ID
	days := make([]widgets.WeekDay, len(b.Days))
	for i, d := range b.Days {
		days[i].Name = v.say(d.Name)
		for _, s := range d.Spans {
			days[i].Spans = append(days[i].Spans, widgets.WeekSpan{ID: s.ID, From: s.From, To: s.To, Text: v.say(s.Text), Fill: widgets.WeekFill(s.Fill)})
		}
	}
	w.Set(days)
	return &piece{
		kind: b.Kind, objects: []fyne.CanvasObject{w.Week},
		place: func(x, y, width, height float32) { place(w.Week, x, y, width, height) },
	}
}
