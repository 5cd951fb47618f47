package cluster

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"

	"okienko/office/history"
)

// The simulator replays past days under changed settings. This file fetches these days from a
// member, one at a time, from the latest backwards. A working day is a sealed day on which tickets
// were issued.

// AboutWorkingDay takes WorkingDayAsked, and returns WorkingDay. It needs the right to the whole
// office's statistics.
const AboutWorkingDay = "working_day"

// The limits of [Client.WorkingDays].
const (
	MaxWorkingDays    = 120     // days in one call
	MaxWorkingTickets = 10_000  // tickets in one day
	maxWorkingDaySize = 1 << 25 // bytes of one day, unpacked
)

// ErrDayTooLarge means that a day has more than MaxWorkingTickets.
var ErrDayTooLarge = errors.New("a day has too many tickets to be simulated")

// WorkingDayAsked asks for the latest sealed day before a date on which tickets were issued.
type WorkingDayAsked struct {
	Before string `json:"before,omitempty"` // "" is the latest of all
}

// WorkingDay is a day without names, machines, the reasons of calls and the audit trail.
type WorkingDay struct {
	Date     string `json:"date,omitempty"`   // "" if there is no such day
	Packed   []byte `json:"packed,omitempty"` // its file, in gzip; none if the member lacks it
	Earlier  int    `json:"earlier"`          // how many working days precede it
	TooLarge bool   `json:"too_large,omitempty"`
}

// WorkingDays fetches the last n sealed days on which tickets were issued, oldest first and without
// names. A young office has fewer. missing counts the days among them that the member cannot read.
// progress, which may be nil, is called after each day.
func (c *Client) WorkingDays(ctx context.Context, n int, progress func(done, total int)) (days []history.Day, missing int, err error) {
	n = min(n, MaxWorkingDays)
	before := ""
	for done := 0; done < n; {
		var result WorkingDay
		err := c.Ask(ctx, AboutWorkingDay, WorkingDayAsked{before}, &result)
		switch {
		case err != nil:
			return nil, 0, err
		case result.Date == "":
			return days, missing, nil
		case result.TooLarge:
			return nil, 0, ErrDayTooLarge
		case result.Packed == nil:
			missing++
		default:
			day, err := result.Day()
			if err != nil {
				return nil, 0, fmt.Errorf("fetch the day %s: %w", result.Date, err)
			}
			days = append([]history.Day{day}, days...)
		}

		done++
		before = result.Date

		// Lower the goal if the office has fewer days left than were asked for.
		n = min(n, done+result.Earlier)
		if progress != nil {
			progress(done, n)
		}
	}
	return days, missing, nil
}

// PackDay encodes and compresses a day for sending. If the day is too large, the result has only
// its date and TooLarge.
func PackDay(d history.Day) (WorkingDay, error) {
	file, err := d.Encode()
	if err != nil || len(file) > maxWorkingDaySize {
		return WorkingDay{Date: d.Date, TooLarge: true}, err
	}

	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed) // the level is valid
	_, err = w.Write(file)
	err = errors.Join(err, w.Close())
	return WorkingDay{Date: d.Date, Packed: b.Bytes()}, err
}

// Day unpacks the day.
func (w WorkingDay) Day() (history.Day, error) {
	r, err := gzip.NewReader(bytes.NewReader(w.Packed))
	if err != nil {
		return history.Day{}, err
	}
	file, err := io.ReadAll(io.LimitReader(r, maxWorkingDaySize))
	if err != nil {
		return history.Day{}, err
	}
	return history.Decode(file)
}
