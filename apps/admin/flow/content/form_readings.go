package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// The weather and the quality of the air usually come from an outside source, but can also be typed.
// A typed reading is a report in the item's Data, which is nil until its first value is entered. Each
// change stamps the report with the present time, from which the item's end follows.

func (pb *editorPages) weatherForm() {
	data := &pb.editor.buffer.Edition.Content.Data

	// A new report is added to the item with its first number, and removed when the last is
	// cleared.
	report := cmp.Or(data.Weather, &signage.WeatherReport{})
	for _, f := range []struct {
		id       string
		value    **float64
		min, max float64
	}{
		{"celsius", &report.Celsius, -60, 60},
		{"wind", &report.Wind, 0, 100},
		{"humidity", &report.Humidity, 0, 100},
		{"rain", &report.Rain, 0, 500},
		{"pressure", &report.Pressure, 800, 1100},
	} {
		pb.fields.number(f.id, *f.value, f.min, f.max, func(v *float64) {
			*f.value = v
			report.At = pb.office.now
			data.Weather = report
			if cmp.Or(report.Celsius, report.Wind, report.Humidity, report.Rain, report.Pressure) == nil {
				data.Weather = nil
				delete(pb.editor.buffer.Typed, "station")
			}
		})
	}

	if data.Weather != nil {
		pb.fields.text("station", &report.Station, signage.MaxCell).HalfWidth = true
	}
}

func (pb *editorPages) airForm() {
	data := &pb.editor.buffer.Edition.Content.Data
	report := cmp.Or(data.Air, &signage.AirReport{Index: -1}) // no option is chosen yet; 0 would be "very good"
	b := pb.dropDown("air", pb.fields.airOptions(report.Index, func(index int) {
		report.Index = index
		report.At = pb.office.now
		data.Air = report
	}))
	b.HalfWidth = true
	b.Empty = phrase.T("editor.choose_one")
	if data.Air != nil {
		pb.fields.text("station", &report.Station, signage.MaxCell).HalfWidth = true
	}
}

var airName = numbered[int]("editor.air.")

func (pb *formFields) airOptions(current int, set func(int)) []builder.Option {
	return pb.editor.bufferOptions(current, set, airName, upTo(signage.WorstAir)...)
}

// upTo returns the numbers from zero to last, inclusive.
func upTo[T ~int](last T) (all []T) {
	for n := range last + 1 {
		all = append(all, n)
	}
	return all
}
