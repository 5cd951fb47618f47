package staffing

import "okienko/office/calendar"

// Stretch is a run of hours in which a department has too few desks, or more than it needs.
//
// Deprecated: use Move.
type Stretch struct {
	Date     calendar.Date
	From, To calendar.TimeOfDay
	Minutes  int // desk-minutes that are missing or spare
}

// Longest returns the stretch of a department with the most missing desk time, or for a sign of -1 with
// the most spare. Its Minutes are zero if there is none.
//
// Deprecated: use Week.Open and Week.Spare.
func (w *Week) Longest(d *Department, sign int) (most Stretch) {
	for i, hours := range d.Hours {
		var s Stretch
		for _, h := range hours {
			if sign*h.Missing() <= 0 {
				s.Minutes = 0
				continue
			}
			if s.Minutes == 0 || s.To != h.Open.From {
				s = Stretch{Date: w.Days[i].Date, From: h.Open.From}
			}
			s.To, s.Minutes = h.Open.To, s.Minutes+sign*h.Missing()*h.Open.Minutes()
			if s.Minutes > most.Minutes {
				most = s
			}
		}
	}
	return most
}

// Minutes returns a department's desk time that is missing and spare in the week.
//
// Deprecated: add up Hour.Missing.
func (d *Department) Minutes() (missing, spare int) {
	for _, hours := range d.Hours {
		for _, h := range hours {
			missing += max(0, h.Missing()) * h.Open.Minutes()
			spare += max(0, -h.Missing()) * h.Open.Minutes()
		}
	}
	return missing, spare
}
