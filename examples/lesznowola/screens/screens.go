// Package screens gives the example office four units and a week of content for their information
// screens. Every event, figure and picture is invented.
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

	err error
}

// Items stores the pictures, and returns the commands that publish the content. Screens show the
// last one first.
func (w Week) Items() ([]signage.SaveItem, error) {
	items := slices.Concat(w.townHall(), w.cultureCentre(), w.sportsCentre(), w.socialCare())
	slices.Reverse(items)
	return items, w.err
}

// published shows a post on the screens of its unit and of the town hall, unless it has an audience.
func published(unit plan.UnitID, id signage.ItemID, p signage.Post) signage.SaveItem {
	if !p.Audience.Everywhere && p.Audience.Units == nil {
		p.Audience.Units = slices.Compact([]plan.UnitID{unit, TownHall})
	}
	return signage.SaveItem{Ref: signage.Ref{Item: id}, Unit: unit, Post: p, Phase: signage.Published}
}

var everywhere = signage.Audience{Everywhere: true}

// hoursItem shows a unit's opening hours on its own screens.
func hoursItem(unit plan.UnitID) signage.SaveItem {
	return published(unit, signage.ItemID(unit+"-hours"), signage.Post{
		Audience: signage.Audience{Units: []plan.UnitID{unit}},
		Content:  signage.Content{Kind: signage.Hours, Title: signage.Words{PL: "Godziny otwarcia", EN: "Opening hours", UK: "Години роботи"}},
	})
}

// invitation is a notice that is shown everywhere until its event begins.
func invitation(c signage.Content) signage.Post {
	c.Kind, c.Cropped = signage.Notice, len(c.Media) > 0
	return signage.Post{Content: c, Audience: everywhere, Schedule: signage.Schedule{Until: c.At}}
}

// typedTable returns a table whose first line has the headings.
func typedTable(heading string, lines ...string) signage.Data {
	g := signage.Grid{Header: strings.Split(heading, ";"), Typed: true}
	for _, line := range lines {
		g.Rows = append(g.Rows, strings.Split(line, ";"))
	}
	return signage.Data{Table: g}
}

// at returns a full hour of the day that is so many days from today.
func (w *Week) at(days, hour int) queue.Moment {
	return queue.At(time.Date(w.Now.Year(), w.Now.Month(), w.Now.Day()+days, hour, 0, 0, 0, w.Now.Location()))
}

// daysTo returns in how many days the next such weekday is that is no public holiday.
func (w *Week) daysTo(weekday time.Weekday) int {
	for days := 1; ; days++ {
		date := calendar.DateOf(w.Now, w.Now.Location()).AddDays(days)
		if _, holiday := calendar.HolidayOn(date); date.Weekday() == weekday && !holiday {
			return days
		}
	}
}

// next returns a full hour of the next such weekday that is no public holiday.
func (w *Week) next(weekday time.Weekday, hour int) queue.Moment {
	return w.at(w.daysTo(weekday), hour)
}

// picture draws and stores a picture.
func (w *Week) picture(draw func(*canvas), caption signage.Words) signage.Media {
	c := newCanvas()
	draw(c)
	var data bytes.Buffer
	_ = (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&data, c.RGBA) // a buffer takes everything
	m := signage.Media{Width: c.Rect.Dx(), Height: c.Rect.Dy(), Caption: caption}
	if w.err == nil {
		m.File, w.err = w.Put(data.Bytes())
	}
	return m
}

func (w *Week) illustration(draw func(*canvas)) []signage.Media {
	return []signage.Media{w.picture(draw, signage.Words{})}
}
