package calendar

import (
	"encoding/json"
	"reflect"
	"testing"
	"time"
)

// Logs, snapshots and backups store calendars in this form.
func TestACalendarKeepsItsStoredKeys(t *testing.T) {
	const stored = `{"Week":["-","08:00-16:00","-","-","-","-","-"],` +
		`"Closures":[{"Date":"2026-11-23","Reason":"Remont"}],` +
		`"Special":[{"Date":"2026-12-31","Hours":"08:00-12:00","Reason":"Sylwester"}],` +
		`"Holidays":{"Own":true,"Days":[{"Date":"2026-12-25","Reason":"Święta"}]}}`
	full := Calendar{
		Week:     Week{time.Monday: {From: 8 * 60, To: 16 * 60}},
		Closures: []Closure{{Date: Date{2026, 11, 23}, Reason: "Remont"}},
		Special:  []Special{{Date: Date{2026, 12, 31}, Hours: Span{From: 8 * 60, To: 12 * 60}, Reason: "Sylwester"}},
		Holidays: HolidayList{Own: true, Days: []Closure{{Date: Date{2026, 12, 25}, Reason: "Święta"}}},
	}

	const alwaysWritten = `{"Week":["-","-","-","-","-","-","-"],"Closures":null,"Special":null`
	for text, calendar := range map[string]Calendar{
		stored:              full,
		alwaysWritten + `}`: {},
		alwaysWritten + `,"Holidays":{"Own":true}}`: {Holidays: HolidayList{Own: true}},
	} {
		written, err := json.Marshal(calendar)
		if err != nil || string(written) != text {
			t.Errorf("wrote %s, %v, want %s", written, err, text)
		}

		var read Calendar
		if err := json.Unmarshal([]byte(text), &read); err != nil || !reflect.DeepEqual(read, calendar) {
			t.Errorf("read %+v, %v, want %+v", read, err, calendar)
		}
	}
}
