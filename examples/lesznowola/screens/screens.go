// Package screens gives the example office four units and a week of content for their information
// screens. A unit is an institution with screens and content of its own, such as a culture centre.
// Every event, figure and picture is invented.
package screens

import (
	"bytes"
	_ "embed"
	"image/png"
	"slices"
	"strings"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Units is the part of an office file that names the units. It is not in office.yaml, from which
// real offices start, and which older releases must be able to read.
//
//go:embed units.yaml
var Units []byte

// The units.
const (
	TownHall      plan.UnitID = "rok"
	SocialCare    plan.UnitID = "gops"
	SportsCentre  plan.UnitID = "cs"
	CultureCentre plan.UnitID = "gok"
)

// Week says when and for which office the content is made.
type Week struct {
	Now  time.Time                               // in the office's zone
	Hall signage.ScreenID                        // the screen that the floor plan marks
	Put  func(file []byte) (signage.File, error) // stores a picture

	err error // the first error from Put
}

// Items stores the pictures, and returns the commands that publish the content. Screens show the
// last one first.
func (w Week) Items() ([]signage.SaveItem, error) {
	items := slices.Concat(w.townHall(), w.cultureCentre(), w.sportsCentre(), w.socialCare())
	slices.Reverse(items)
	return items, w.err
}

// published returns the command that publishes an edition of unit. An edition without an audience is shown
// on the screens of that unit and of the town hall.
func published(unit plan.UnitID, id signage.ItemID, e signage.Edition) signage.SaveItem {
	if !e.Audience.Everywhere && e.Audience.Units == nil {
		e.Audience.Units = slices.Compact([]plan.UnitID{unit, TownHall})
	}
	return signage.SaveItem{Ref: signage.Ref{Item: id}, Unit: unit, Edition: e, Phase: signage.Published}
}

var everywhere = signage.Audience{Everywhere: true}

// hoursItem returns the command that shows a unit's opening hours on its own screens.
func hoursItem(unit plan.UnitID) signage.SaveItem {
	return published(unit, signage.ItemID(unit+"-hours"), signage.Edition{
		Audience: signage.Audience{Units: []plan.UnitID{unit}},
		Content:  signage.Content{Kind: signage.Hours, Title: signage.Text{PL: "Godziny otwarcia", EN: "Opening hours", UK: "Години роботи"}},
	})
}

// invitation returns a notice that is shown everywhere until its event begins, at c.At.
func invitation(c signage.Content) signage.Edition {
	c.Kind = signage.Notice
	c.Cropped = len(c.Media) > 0
	return signage.Edition{Content: c, Audience: everywhere, Schedule: signage.Schedule{Until: c.At}}
}

// typedTable returns a table as if the staff had typed it in. Semicolons separate the cells.
func typedTable(heading string, lines ...string) signage.Data {
	g := signage.Grid{Header: strings.Split(heading, ";"), Typed: true}
	for _, line := range lines {
		g.Rows = append(g.Rows, strings.Split(line, ";"))
	}
	return signage.Data{Table: g}
}

// at returns the start of an hour on the day that is the given number of days from today.
func (w *Week) at(days, hour int) queue.Moment {
	return queue.At(time.Date(w.Now.Year(), w.Now.Month(), w.Now.Day()+days, hour, 0, 0, 0, w.Now.Location()))
}

// daysTo returns the number of days to the next such weekday after today, skipping public holidays.
func (w *Week) daysTo(weekday time.Weekday) int {
	for days := 1; ; days++ {
		date := calendar.DateOf(w.Now, w.Now.Location()).AddDays(days)
		if _, holiday := calendar.HolidayOn(date); date.Weekday() == weekday && !holiday {
			return days
		}
	}
}

// next returns the start of an hour on the day that daysTo finds.
func (w *Week) next(weekday time.Weekday, hour int) queue.Moment {
	return w.at(w.daysTo(weekday), hour)
}

// picture draws a picture, and stores it as a PNG file with w.Put. It records a failure in w.err.
func (w *Week) picture(draw func(*canvas), caption signage.Text) signage.Media {
	c := newCanvas()
	draw(c)

	var data bytes.Buffer
	_ = (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&data, c.RGBA) // writing to a buffer cannot fail

	m := signage.Media{Width: c.Rect.Dx(), Height: c.Rect.Dy(), Caption: caption}
	if w.err == nil {
		m.File, w.err = w.Put(data.Bytes())
	}
	return m
}

// illustration returns a single picture without a caption.
func (w *Week) illustration(draw func(*canvas)) []signage.Media {
	return []signage.Media{w.picture(draw, signage.Text{})}
}
