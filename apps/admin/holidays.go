//go:build cgo

package main

import (
	"errors"

	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/internal/signage/source"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
)

// readHolidays reads a calendar file, or says why it gives no holidays.
func readHolidays(i setup.ReadHolidays) setup.HolidaysRead {
	data, ok := readHead(i.Path, source.MaxResponseSize+1)
	if !ok {
		return setup.HolidaysRead{Error: phrase.T("holidays.fault_file")}
	}

	found, err := source.ReadHolidays(data, i.Encoding, i.Now, i.Zone)
	if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); ok {
		return setup.HolidaysRead{Sample: ambiguous.Sample}
	}

	var unread source.UnreadEvent
	switch {
	case errors.Is(err, source.ErrNoHolidays):
		return setup.HolidaysRead{Error: phrase.T("holidays.fault_none")}
	case errors.Is(err, source.ErrManyHolidays):
		return setup.HolidaysRead{Error: phrase.T("holidays.fault_many")}
	case errors.As(err, &unread):
		return setup.HolidaysRead{Error: phrase.T("holidays.fault_event", "Title", unread.Title)}
	case err != nil:
		return setup.HolidaysRead{Error: phrase.T("holidays.fault_kind")}
	}

	read := setup.HolidaysRead{SkippedTimed: found.Timed}
	for _, h := range found.Days {
		read.Days = append(read.Days, holidayfile.Day(h))
	}
	return read
}
