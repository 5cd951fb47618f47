// Package nextweektest invents a planned week, for tests and pictures.
package nextweektest

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/staffing"
)

// Week answers a request with days from 8 to 16, of which the first ends at 18. The first department has too
// few desks on the first morning, the second has spare ones, the third misses the target with its only desk,
// and the fourth had too few visits.
func Week(q staffing.Request) staffing.Week {
	w := staffing.Week{PastDays: 22}
	for i := range 5 {
		w.Days = append(w.Days, staffing.Day{Date: q.First.AddDays(i), Booked: 11, AfterClosure: i == 3})
	}
	for n, department := range q.Plan.Departments {
		d := staffing.Department{ID: department.ID, TooLittle: n == 3}
		if n == 2 {
			d.Missed = staffing.SmallMiss
		}
		for day := 0; day < len(w.Days) && !d.TooLittle; day++ {
			var hours []staffing.Hour
			for clock := 8; clock < 16 || day == 0 && clock < 18; clock++ {
				h := staffing.Hour{Open: calendar.Span{From: calendar.TimeOfDay(60 * clock), To: calendar.TimeOfDay(60*clock + 60)}, Usual: 1 + (n+1)%3}
				h.Needed = h.Usual
				switch {
				case n%5 == 0 && (day == 0 || day == 3) && clock > 8 && clock < 12-day/3:
					h.Needed, h.Short = h.Usual+1, n == 0 && day == 0 && clock == 10
				case n%3 == 1 && clock > 16-day:
					h.Needed--
				}
				hours = append(hours, h)
			}
			d.Hours, d.Days = append(d.Hours, hours), append(d.Days, outlook(n, day))
		}
		w.Departments = append(w.Departments, d)
	}
	w.Open = staffing.Move{Department: w.Departments[0].ID, From: 9 * 60, To: 12 * 60, Wait: 9 * time.Minute, Saved: 20 * time.Hour}
	w.Spare = staffing.Move{Department: w.Departments[1].ID, Day: 4, From: 13 * 60, To: 16 * 60, Wait: 7 * time.Minute, Saved: -time.Hour}
	return w
}

func outlook(department, day int) staffing.Outlook {
	switch {
	case department == 0 && day == 0:
		return staffing.Outlook{Expected: 34 * time.Minute, Real: 31 * time.Minute, Miss: staffing.LargeMiss}
	case department%5 == 0 && (day == 0 || day == 3):
		return staffing.Outlook{Expected: 21 * time.Minute, Real: 17 * time.Minute, Miss: staffing.SmallMiss}
	}
	expected := time.Duration(3+(5*department+3*day)%8) * time.Minute
	return staffing.Outlook{Expected: expected, Real: expected + time.Duration((department+day)%3-1)*time.Minute}
}
