package site

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// mornings offers four times on Tuesdays and on Thursdays, from 9:00 to 9:45.
func mornings(p *plan.Plan) {
	onlyOn(time.Tuesday, "09:00-10:00", 15)(p)
	hours := &p.Appointments[0].Hours
	hours[time.Thursday] = hours[time.Tuesday]
}

func TestAfterALostTimeTheSameDayIsOfferedFirst(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, mornings)
		page := w.resident().open(cardPath)
		w.Book(novemberAt("24 09:45"))
		page.pick(novemberAt("24 09:45")).says(409, "no longer free", "<h2>Thursday, 26 November").suggests(novemberAt("24 09:00"))

		for _, at := range []string{"24 09:00", "24 09:15", "24 09:30"} {
			w.Book(novemberAt(at))
		}
		full := func() bool { return !w.resident().open(cardPath).has(fmt.Sprint(int64(novemberAt("24 09:30")))) }
		w.Until("the site knows that the day is full", full)
		page.pick(novemberAt("24 09:30")).says(409, "no longer free").suggests(novemberAt("26 09:00"))
	})
}

func TestWhoseTimeTheOfficeGaveUpIsOfferedTheSameDayFirst(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, mornings)
		booked := w.resident().book("26 09:45")
		suggestsFirst := func(want queue.Moment) {
			t.Helper()
			_, links, _ := strings.Cut(booked.below("/move").body, "at=")
			if !strings.HasPrefix(links, fmt.Sprint(int64(want))) {
				t.Errorf("the first time is %.13s, want %d", links, want)
			}
		}
		giveThursday := func(hours calendar.Span, until string) {
			w.Change(func(p *plan.Plan) {
				p.Appointments[0].Hours[time.Thursday] = hours
				p.Hours.Week[time.Thursday] = hours
			})
			w.Until("the site has the new hours", func() bool { return !w.resident().open(cardPath + "/2026-11-26").has(until) })
		}
		suggestsFirst(novemberAt("24 09:00")) // whoever moves by her own wish may want any day

		giveThursday(calendar.Span{From: 9 * 60, To: 9*60 + 30}, fmt.Sprint(int64(novemberAt("26 09:30"))))
		suggestsFirst(novemberAt("26 09:00"))

		giveThursday(calendar.Span{}, fmt.Sprint(int64(novemberAt("26 09:00"))))
		suggestsFirst(novemberAt("24 09:00").Add(7 * 24 * time.Hour)) // the next day with times
	})
}
