package calendar

// A HolidayList says which days are public holidays. The zero value stands for Poland's. An office
// in another country has its own list, which a manager must extend from year to year.
type HolidayList struct {
	Own  bool      `json:"Own"`            // Days replaces Poland's holidays, even if it is empty
	Days []Closure `json:"Days,omitempty"` // the Reason of each is the holiday's name
}

// MaxHolidays is the most days that an office's own list may have.
const MaxHolidays = 400

// OwnHoliday is the catalogue key of every holiday from an office's own list.
const OwnHoliday = "holiday.own"

// On returns the catalogue key of the holiday on d and, for an office's own list, its name. It
// returns false if d is no holiday.
func (l HolidayList) On(d Date) (key, name string, ok bool) {
	if !l.Own {
		key, ok = HolidayOn(d)
		return key, "", ok
	}

	for i := range l.Days {
		if l.Days[i].Date == d {
			return OwnHoliday, l.Days[i].Reason, true
		}
	}
	return "", "", false
}

// Last returns the date of the latest holiday in l.Days, or the zero Date if there is none.
func (l HolidayList) Last() (last Date) {
	for _, h := range l.Days {
		if last.IsZero() || last.Before(h.Date) {
			last = h.Date
		}
	}
	return last
}

// RunsOut reports whether l is an office's own list that has no holiday on or after by.
func (l HolidayList) RunsOut(by Date) bool { return l.Own && l.Last().Before(by) }
