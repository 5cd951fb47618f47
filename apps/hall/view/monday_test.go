package view_test

import (
	"fmt"
	"image"
	"maps"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// monday is a crowded town hall, whose displays are driven by real commands. Each department has one
// service, which is named by its letter, and desk n is in room n.
type monday struct {
	*testing.T
	state  *office.State
	now    queue.Moment
	issued map[string]int // by letter
}

func newMonday(t *testing.T) *monday {
	week, _ := calendar.ParseWeek(map[time.Weekday]string{time.Monday: "8:00-18:00"})
	p := plan.Plan{
		Revision: 1, Name: plan.Names{PL: "Urząd Gminy Lesznowola"}, Zone: "UTC", StatusAddress: "https://x/", Hours: calendar.Calendar{Week: week},
		Sites: []plan.Site{{ID: "s", Name: plan.Names{PL: "Ratusz"}}},
		Halls: []plan.Hall{{ID: "h", Site: "s", Name: plan.Names{PL: "Parter"}}},
	}
	for i, name := range shortNames[:7] {
		letter := "ABCDEFG"[i : i+1]
		id := strings.ToLower(letter)
		p.Departments = append(p.Departments, plan.Department{ID: plan.DepartmentID(id), Site: "s", Name: name})
		p.Series = append(p.Series, plan.Series{Letters: letter, First: 1, Last: 999})
		p.Services = append(p.Services, plan.Service{ID: plan.ServiceID(id), Department: plan.DepartmentID(id), Name: name, Series: letter, Minutes: 10})
		p.Menu = append(p.Menu, plan.MenuItem{Service: plan.ServiceID(id)})
		p.Desks = append(p.Desks, plan.Desk{
			ID: plan.DeskID(id), Number: i + 1, Department: plan.DepartmentID(id), Room: fmt.Sprint(i + 1),
			Halls: []plan.HallID{"h"}, Services: []plan.ServiceID{plan.ServiceID(id)},
		})
	}

	m := &monday{T: t, state: office.New(), now: queue.At(time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC)), issued: map[string]int{}}
	m.do(queue.AdoptPlan{Plan: p}, queue.OpenDay{Date: "2026-11-23", Opens: m.now.Add(-2 * time.Hour), Closes: m.now.Add(8 * time.Hour)})
	for _, d := range p.Desks {
		m.do(queue.TakeDesk{Desk: d.ID, Clerk: string(d.ID)})
	}
	return m
}

func (m *monday) do(commands ...queue.Command) {
	m.Helper()
	for _, c := range commands {
		if _, _, r := m.state.Queue.Apply(c, m.now); r != nil {
			m.Fatalf("%s: %+v", c.Kind(), *r)
		}
	}
}

func ticketOf(letter string, no int) queue.TicketID {
	return queue.TicketID(fmt.Sprintf("%x%030x", letter, no))
}

func (m *monday) issue(letter string, count int) {
	for range count {
		m.issued[letter]++
		id := ticketOf(letter, m.issued[letter])
		m.do(queue.IssueTicket{Ticket: id, Service: plan.ServiceID(letter), Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	}
}

// display returns a display that has just heard of the state.
func (m *monday) display(size image.Point, inches float64, layout signage.Layout, lang string) flow.Display {
	d := flow.Display{
		Queue:  flow.New(flow.Config{Display: "s", Lang: lang, Distance: 5000}),
		Player: player.New(player.Config{Machine: "s", Distance: 5000, Zone: time.UTC}),
	}
	for _, msg := range []flow.Msg{
		flow.DisplayConfigured{BoardConfigured: flow.BoardConfigured{Hall: "h", Diagonal: inches}, Content: layout},
		flow.Resized{Width: float32(size.X), Height: float32(size.Y)},
		feed.Contact{Current: true},
		feed.Update{State: m.state, Now: m.now},
		feed.Tick{Now: m.now},
	} {
		d, _ = flow.UpdateDisplay(d, msg)
	}
	return d
}

// boardSize returns what the content leaves of a display's screen.
func boardSize(d flow.Display, size image.Point) fyne.Size {
	if f := d.Player.Frame(); f.Board == player.InZone {
		width, height := f.Screen.Zone()
		if width < size.X {
			size.X -= width
		} else {
			size.Y -= height
		}
	}
	return fyne.NewSize(float32(size.X), float32(size.Y))
}

// The flow only estimates the view's layout when it decides how much room the slides keep.
func TestCallsTakeRoomFromTheSlidesBeforeTheyHideTheList(t *testing.T) {
	m := newMonday(t)
	for _, d := range m.state.Queue.Plan.Desks {
		m.issue(string(d.ID), 6)
	}

	for calls, desk := range m.state.Queue.Plan.Desks[:6] {
		m.do(queue.CallTicket{Desk: desk.ID, Ticket: ticketOf(string(desk.ID), 2)})
		for _, size := range []image.Point{{1280, 720}, {1920, 1080}, {1080, 1920}} {
			for _, inches := range []float64{43, 55} {
				what := fmt.Sprintf("%d calls on %v of %v inches", calls+1, size, inches)
				d := m.display(size, inches, signage.Beside, "pl")
				b := d.Queue.Board()
				if calls < 2 && !b.Zoned {
					t.Errorf("%s: the slides are hidden", what)
				}

				zone := boardSize(d, size)
				v, c := onCanvas(t, b, zone.Width, zone.Height)
				seen := map[string]float32{}
				for b.Turn = range 4 {
					v.Show(b)
					maps.Copy(seen, textSizes(c))
				}
				wantWholeList(t, what, b, seen)
				for _, call := range b.Calls {
					if !call.Awaited || seen[call.Number] == 0 {
						t.Errorf("%s: the call of %s is not shown as awaited", what, call.Number)
					}
				}
			}
		}
	}
}
