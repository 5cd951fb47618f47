package source

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"time"
	_ "time/tzdata" // Windows has no zone database

	"okienko/office/feature"
	"okienko/office/queue"
	"okienko/office/signage"
)

// MaxResponseSize is the size in bytes of the largest response that is read, in all formats but
// CAP.
const MaxResponseSize = 8 << 20

// sizeLimit is the size in bytes of the largest response in some format.
type sizeLimit int

func limitOf(f signage.Format) sizeLimit {
	if f == signage.CAP { // Meteoalarm lists each county apart for five days: 1 MB for a warning to all Poland
		return 4 * MaxResponseSize
	}
	return MaxResponseSize
}

func (l sizeLimit) check(size int64) error {
	if size > int64(l) {
		return failure{signage.TooLarge, fmt.Errorf("the answer is larger than %d MB", l>>20)}
	}
	return nil
}

// checkParts refuses a response with too many XML elements and JSON objects. A parser takes
// hundreds of bytes for each, however short it is.
func checkParts(f signage.Format, body []byte) error {
	count := func(s string) int { return bytes.Count(body, []byte(s)) }
	maxParts := 250_000
	if f == signage.CAP {
		maxParts *= 2
	}
	if f != signage.Spreadsheet && count("<")-count("</")+count("{") > maxParts {
		return failure{signage.TooLarge, fmt.Errorf("the answer has more than %d parts", maxParts)}
	}
	return nil
}

// ErrPartial is wrapped in the error about a calendar of which only some events could be read.
// [Read] returns those events together with the error.
var ErrPartial = errors.New("the other events were read")

// Read parses a source's response and returns the data that are current at now, within the limits
// of signage.Data. Times without a zone are taken to be in loc, except those of the Polish
// services.
func Read(o signage.Origin, body []byte, now queue.Moment, loc *time.Location) (signage.Data, error) {
	r, err := readResponse(o, document{body: body}, now, loc)
	return r.Data, err
}

// readResponse is like Read, but also returns the addresses of the stories' pictures, and any
// question about the encoding.
func readResponse(o signage.Origin, doc document, now queue.Moment, loc *time.Location) (r Result, err error) {
	defer func() { // a library that panics on a response must not stop a member
		if p := recover(); p != nil {
			r = Result{}
			err = fmt.Errorf("the answer is damaged: %v", p)
		}
	}()

	if err := cmp.Or(limitOf(o.Format).check(int64(len(doc.body))), checkParts(o.Format, doc.body)); err != nil {
		return r, err
	}
	if len(bytes.TrimSpace(doc.body)) == 0 {
		return r, errors.New("the answer is empty")
	}

	doc.chosen = o.Encoding
	if o.Format == signage.ICalendar {
		doc = doc.unfolded()
	}
	r, err = readFormat(o, doc, now, loc)
	if err != nil && !errors.Is(err, ErrPartial) {
		return Result{}, err
	}

	if o.Format != signage.Spreadsheet { // a table waits for the answer
		r = withEncodingQuestion(r, o, doc)
	}
	if field := r.Data.Wrong(); field != "" {
		return Result{}, fmt.Errorf("the answer has an impossible value in %s", field)
	}
	return r, err
}

func readFormat(o signage.Origin, doc document, now queue.Moment, loc *time.Location) (r Result, err error) {
	if isWebPage(doc.body) {
		return r, errors.New("the answer is a web page: give the address of the data itself")
	}

	d := &r.Data // shorthand: it also sees what is assigned to r or r.Data below
	switch o.Format {
	case signage.Feed:
		r, err = readFeed(doc.text(), o.Address, now, loc)
	case signage.ICalendar:
		r.Data, err = readCalendar(doc.text(), now.Time(), loc)
		if o.Reading.Level < feature.EventIDs { // an office at an older level refuses data whose events have IDs
			for i := range d.Events {
				d.Events[i].ID = ""
			}
		}
	case signage.Spreadsheet:
		r.Data, err = readSpreadsheet(o, doc)
	case signage.CAP:
		d.Warnings, err = readCAP(doc.text(), o.Area, loc)
	case signage.IMGWWarnings:
		d.Warnings, err = readIMGWWarnings(doc.text(), o.Area)
	case signage.RSO:
		d.Warnings, err = readRSO(doc.text(), o.Area)
	case signage.IMGWWeather:
		d.Weather, err = readWeather(doc.text(), o.Area)
	case signage.METForecast:
		d.Weather, err = readForecast(doc.text(), o.Area, now.Time())
	case signage.GIOSAir:
		d.Air, err = readAir(doc.text())
	default:
		err = fmt.Errorf("the format %q is unknown", o.Format)
	}

	d.Warnings = currentWarnings(d.Warnings, now)
	return r, err
}

// pageStart matches the opening of HTML, after any byte order mark, spaces, XML declaration and comments.
var pageStart = regexp.MustCompile(`(?i)^(\x{feff}|\s|<\?xml[^>]*>|<!--([^-]|-[^-])*-->)*<(!doctype html|html|head[\s>])`)

func isWebPage(body []byte) bool { return pageStart.Match(body[:min(len(body), 4096)]) }

// note returns a remark for the source's editor, from a catalogue key and its parameters.
func note(key string, pairs ...string) signage.Note { return signage.Note{Key: key, Pairs: pairs} }

// withFirstNote puts a note before the others, and drops the last note if there is no room for it.
func withFirstNote(d signage.Data, first signage.Note) signage.Data {
	d.Notes = append([]signage.Note{first}, d.Notes[:min(len(d.Notes), signage.MaxNotes-1)]...)
	return d
}
