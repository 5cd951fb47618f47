// Package calendartext parses and formats hours and dates as people write them, so that the same
// text means the same in a form, a file and a pasted list.
//
//	calendartext.ReadHours("od 8 do 16")           // 08:00-16:00
//	calendartext.ReadDay("w środę", today, today)  // the next one from today on
//	calendartext.ReadDays("24.12–2.01.2027", today) // each day from 2026-12-24 to 2027-01-02
//
// All kinds of spaces and hyphens are accepted, since text is pasted from other programs.
package calendartext
