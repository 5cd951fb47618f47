// Package source asks the outside sources of information screens and reads their answers.
package source

import (
	"errors"
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // Windows has no zone database

	"okienko/internal/sheets/table"
	"okienko/office/queue"
	"okienko/office/signage"
)

// MaxAnswer is the size in bytes of the largest answer that is read.
const MaxAnswer = 8 << 20

// ErrPartial is wrapped in the error about a calendar of which only some events could be read.
// Read returns those beside it.
var ErrPartial = errors.New("the other events were read")

var errTooLarge = fmt.Errorf("the answer is larger than %d MB", MaxAnswer>>20)

// Read returns what an answer of a source tells at a moment, within the limits of signage.Data.
// Times without a zone are taken to be in loc, except those of the Polish services.
func Read(o signage.Origin, body []byte, now queue.Moment, loc *time.Location) (d signage.Data, err error) {
	defer func() { // a library that trips over an answer must not stop a member
		if p := recover(); p != nil {
			d, err = signage.Data{}, fmt.Errorf("the answer is damaged: %v", p)
		}
	}()
	switch {
	case len(body) > MaxAnswer:
		return d, errTooLarge
	case strings.TrimSpace(string(body)) == "":
		return d, errors.New("the answer is empty")
	}
	d, err = readFormat(o, body, now, loc)
	if err != nil && !errors.Is(err, ErrPartial) {
		return signage.Data{}, err
	}
	if field := d.Wrong(); field != "" {
		return signage.Data{}, fmt.Errorf("the answer has an impossible value in %s", field)
	}
	return d, err
}

func readFormat(o signage.Origin, body []byte, now queue.Moment, loc *time.Location) (d signage.Data, err error) {
	if isWebPage(body) {
		return d, errors.New("the answer is a web page: give the address of the data itself")
	}
	switch o.Format {
	case signage.Feed:
		d.News, err = readFeed(decode(body), o.Address, loc)
	case signage.ICalendar:
		d.Events, err = readCalendar(body, now.Time(), loc)
	case signage.Spreadsheet:
		var found table.Table
		found, err = table.Read(body, o.Columns, o.Reading)
		d.Table, d.Notes = found.Grid, found.Notes
	case signage.CAP:
		d.Warnings, err = readCAP(decode(body), o.Area, loc)
	case signage.IMGWWarnings:
		d.Warnings, err = readIMGWWarnings(decode(body), o.Area)
	case signage.RSO:
		d.Warnings, err = readRSO(decode(body), o.Area)
	case signage.IMGWWeather:
		d.Weather, err = readWeather(decode(body), o.Area)
	case signage.GIOSAir:
		d.Air, err = readAir(decode(body))
	default:
		err = fmt.Errorf("the format %q is unknown", o.Format)
	}
	d.Warnings = current(d.Warnings, now)
	return d, err
}

func isWebPage(body []byte) bool {
	start := strings.ToLower(strings.TrimLeft(string(body[:min(len(body), 512)]), "\ufeff \t\r\n"))
	return strings.HasPrefix(start, "<!doctype html") || strings.HasPrefix(start, "<html")
}
