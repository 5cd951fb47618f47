package view_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/a11y/a11ytest"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

const longRemark = "Działka 123/4 w Mysiadle, akta u pani kierownik. Przyniesie pełnomocnictwo od siostry i dwa odpisy aktu notarialnego."

func atDeskWithSurnames() *desktest.Desk {
	d := desktest.New().OfferAppointments().EnableSurnames()
	d.SignIn("d1")
	return d
}

// withFiles books a busy day, and one for tomorrow. Three have a remark.
func withFiles(d *desktest.Desk) *desktest.Desk {
	remarks := map[string]string{"Nowak": "Działka 7", "Brzęczyszczykiewicz-Wiśniewska": longRemark}
	for i, name := range strings.Fields("Kowalska Nowak Wójcik Bąk Brzęczyszczykiewicz-Wiśniewska Шевченко Mazur Lis Zając Król") {
		c := booking.Contact{Name: name, Phone: "600 000 014", Remark: remarks[name]}
		d.BookFor(c, []plan.ServiceID{"id", "move"}[i%2], desktest.At(0, 11+i/6, 20*(i/2%3)))
	}
	d.BookFor(booking.Contact{Name: "Sowa", Remark: "Akt urodzenia"}, "id", desktest.At(1, 11, 0))
	return d
}

// colleagueWrites saves another remark for the open appointment, at another desk.
func colleagueWrites(d *desktest.Desk, name, remark string) {
	for id, c := range d.Contacts {
		if c.Name != name {
			continue
		}
		c.Remark = remark
		b, _ := d.Office.Bookings.Booking(id)
		amend := booking.AmendOf(b)
		amend.Contact = new(d.MemberResponse(session.Seal{Booking: id, Contact: c}).(session.Answer).Sealed)
		d.Intents = nil
		d.Do(amend)
		for _, i := range d.Intents {
			d.Send(d.MemberResponse(i))
		}
	}
}

func withFilesShown(inputs ...any) *desktest.Desk {
	d := pressed(withFiles(atDeskWithSurnames()), action.OpenDiary)
	for _, input := range inputs {
		d.Send(flow.FormInput{Form: d.Screen().Diary.Name, Input: input})
		d.AnswerPending()
	}
	return d
}

func init() {
	addScenes(map[string]func() *desktest.Desk{
		"files": func() *desktest.Desk { return withFilesShown(page.Pressed{ID: diary.WeekID}) },
		"files-remarks": func() *desktest.Desk {
			return withFilesShown(page.Pressed{ID: diary.WeekID}, page.Pressed{ID: diary.RemarksID})
		},
		"files-week": func() *desktest.Desk { return withFilesShown(page.PickedDay{ID: diary.GridID, Date: "2026-11-24"}) },
		"files-conflict": func() *desktest.Desk {
			d := pressed(withFilesShown(), action.Accept)
			d.SendFormInput(page.Typed{ID: card.RemarkID, Text: "moja uwaga"})
			colleagueWrites(d, "Kowalska", longRemark)
			return d
		},
		"files-anyway": func() *desktest.Desk {
			d := pressed(withFilesShown(), action.Book, action.Accept)
			d.SendFormInput(page.Typed{ID: card.WhenID, Text: "2.12 9:10"})
			return pressed(d, action.Accept, action.Accept)
		},
	},
		shot{"files-en", "files", "en", 1100, 720},
		shot{"files-remarks-pl-small", "files-remarks", "pl", 900, 600},
		shot{"files-week-uk", "files-week", "uk", 1100, 720},
		shot{"files-conflict-uk-200-percent", "files-conflict", "uk", 880, 480},
		shot{"files-anyway-pl", "files-anyway", "pl", 1366, 720},
	)
}

func (c *keyedDesk) reads(text string) bool {
	return strings.Contains(strings.ReplaceAll(a11ytest.Text(c.tree()), "\u00a0", " "), text)
}

// tabTo presses Tab until the keyboard is on a control whose name begins with a text.
func (c *keyedDesk) tabTo(name string) {
	c.t.Helper()
	for range 40 {
		if n := c.tree().Focused(); n != nil && strings.HasPrefix(n.Name, name) {
			return
		}
		c.SendKey("Tab")
		c.settle()
	}
	c.t.Fatalf("Tab never reaches %q in\n%s", name, a11ytest.Text(c.tree()))
}

func (c *keyedDesk) clickField(name string) {
	c.t.Helper()
	c.d.Wait(time.Second) // or it would be the second half of a double click
	r := c.find(c.t, a11y.Field, name).Bounds
	at := fyne.NewPos(r.X+r.W/2, r.Y+r.H/2)
	o, inside := underPointer(c.canvas.Content(), at)
	e := &desktop.MouseEvent{PointEvent: fyne.PointEvent{AbsolutePosition: at, Position: inside}, Button: desktop.MouseButtonPrimary}
	o.(desktop.Mouseable).MouseDown(e)
	o.(desktop.Mouseable).MouseUp(e)
	if field, is := o.(fyne.Focusable); is { // as the window's driver does
		c.canvas.Focus(field)
	}
}

// playInDiary plays steps: keys or the names of what is clicked, typed texts in quotes, ">" before what Tab is to reach,
// "@" before a field to click, "?" before what the window must read and "!" before what it must not.
func (c *keyedDesk) playInDiary(steps string, byKeys bool, meanwhile func(*desktest.Desk)) {
	c.t.Helper()
	for step := range strings.SplitSeq(steps, "|") {
		switch {
		case step == "meanwhile":
			meanwhile(c.d)
			c.show()
		case step[0] == '?' || step[0] == '!':
			if c.reads(step[1:]) != (step[0] == '?') {
				c.t.Fatalf("want %s in\n%s", step, a11ytest.Text(c.tree()))
			}
		case step[0] == '@':
			c.clickField(step[1:])
		case step[0] == '>':
			c.tabTo(step[1:])
		case byKeys || step[0] == '"':
			c.SendKey(step)
		default:
			c.clickNamed(step)
		}
		c.settle()
	}
}

func hasBooking(d *desktest.Desk, fits func(booking.Booking) bool) bool {
	return slices.ContainsFunc(d.Office.Bookings.Bookings, fits)
}

func TestTheDiarysStoriesByMouseAndByKeys(t *testing.T) {
	offices := map[string]func() *desktest.Desk{
		"without PINs": atDeskWithSurnames,
		"with PINs": func() *desktest.Desk {
			d := desktest.NewWithPINs().OfferAppointments().EnableSurnames()
			d.SignInWithPIN("anna", "d1")
			return d
		},
	}
	for _, story := range []struct {
		name, keys, mouse string
		meanwhile         func(*desktest.Desk)
		endsWell          func(*desktest.Desk) bool
	}{
		{
			name:  "today's files",
			keys:  `Ctrl+6|?z uwagą|!Działka 7|!umówiona|>Lista|Space|>Pokaż uwagi|Space|?Uwaga: Działka 7|!Akt urodzenia`,
			mouse: `Wizyta o|?z uwagą|!Działka 7|!Twoje stanowisko|Lista|Pokaż uwagi|?Uwaga: Działka 7|Ukryj uwagi|!Działka 7`,
		},
		{
			name:  "tomorrow's files",
			keys:  `Ctrl+6|Ctrl+K|?10 wizyt|>Lista|Space|>Pokaż uwagi|Space|?Uwaga: Akt urodzenia|>Tydzień|Space|?Wójcik`,
			mouse: `Wizyta o|wtorek|?Sowa|Lista|Pokaż uwagi|?Uwaga: Akt urodzenia|Tydzień|?Wójcik`,
		},
		{
			name:      "two clerks write a remark",
			keys:      `Ctrl+6|Enter|>Uwaga|"moja uwaga"|meanwhile|?uwaga koleżanki|Enter|?Jeszcze nie zapisano|?uwaga koleżanki|Enter|?Zapisano`,
			mouse:     `Wizyta o|11:00–11:20, Kowalska|@Uwaga|"moja uwaga"|meanwhile|Zapisz|?Jeszcze nie zapisano|?uwaga koleżanki|Zapisz|?Zapisano`,
			meanwhile: func(d *desktest.Desk) { colleagueWrites(d, "Kowalska", "uwaga koleżanki") },
			endsWell: func(d *desktest.Desk) bool {
				return hasBooking(d, func(b booking.Booking) bool { return d.Contacts[b.ID].Remark == "moja uwaga" })
			},
		},
		{
			name:  "an hour in the next week",
			keys:  `Ctrl+U|"m"|Enter|"2.12 10:00"|?nowy termin|Enter|>Więcej:|Space|>Ile minut|"60"|!Umów mimo to|Enter`,
			mouse: `Wizyta o|Nowa wizyta|Meldunek|"2.12 10:00"|?nowy termin|Więcej:|@Ile minut|"60"|!Umów mimo to|Umów`,
			endsWell: func(d *desktest.Desk) bool {
				return hasBooking(d, func(b booking.Booking) bool { return b.Minutes == 60 })
			},
		},
		{
			name:     "an exception",
			keys:     `Ctrl+U|"m"|Enter|"25.11 9:10"|Enter|!Zaznacz|Space|"601 234 567"|Enter`,
			mouse:    `Wizyta o|Nowa wizyta|Meldunek|"25.11 9:10"|9:10|Umów mimo to|"601 234 567"|Umów`,
			endsWell: hasException,
		},
		{
			name:     "an exception, without looking up",
			keys:     `Ctrl+U|"m"|Enter|"25.11 9:10"|Enter|"601 234 567"|Enter|Enter|?Zaznacz|Space|Enter`,
			mouse:    `Wizyta o|Nowa wizyta|Meldunek|"25.11 9:10"|9:10|"601 234 567"|Umów|?Zaznacz|Umów mimo to|Umów`,
			endsWell: hasException,
		},
	} {
		for office, seat := range offices {
			for way, steps := range map[string]string{"keys": story.keys, "mouse": story.mouse} {
				t.Run(story.name+" by "+way+" "+office, func(t *testing.T) {
					c := atKeyedDesk(t, withFiles(seat()))
					c.playInDiary(steps, way == "keys", story.meanwhile)
					hasFailed := story.endsWell != nil && !story.endsWell(c.d)
					if hasFailed || len(c.d.Refusals) > 0 {
						t.Errorf("the story ends badly, with the refusals %v, in\n%s", c.d.Refusals, a11ytest.Text(c.tree()))
					}
				})
			}
		}
	}
}

func hasException(d *desktest.Desk) bool {
	return hasBooking(d, func(b booking.Booking) bool { return b.Extra && d.Contacts[b.ID].Phone == "601 234 567" })
}

func atKeyedDesk(t *testing.T, d *desktest.Desk) *keyedDesk {
	c := &keyedDesk{t: t, live: &live{open(t, 1366, 768), d}}
	c.Now = func() time.Time { return c.d.Now.Time() }
	c.keys.Canvas = c.canvas
	c.Attach(keyedCanvas{Canvas: c.canvas, keys: &c.keys})
	c.show()
	return c
}

func TestAColleaguesValueIsShownOnATicketsCard(t *testing.T) {
	colleagueSetsNeeds := func(d *desktest.Desk) {
		d.ApplyUnchecked(queue.NoteTicket{Desk: "d1", Ticket: d.TicketByNumber("A001").ID, Needs: []queue.Need{queue.LargePrint}})
	}
	for way, steps := range map[string]string{
		"keys":  `Ctrl+E|2|meanwhile|?„duży druk”|Enter|?„duży druk”|Enter`,
		"mouse": `A001|Wsparcie|język migowy|Wsparcie|meanwhile|?„duży druk”|Zapisz|?„duży druk”|Zapisz`,
	} {
		t.Run(way, func(t *testing.T) {
			c := atKeyedDesk(t, desktest.NewWithTicketsToCorrect())
			c.playInDiary(steps, way == "keys", colleagueSetsNeeds)
			if got := c.d.TicketByNumber("A001").Needs; !slices.Equal(got, []queue.Need{queue.SignLanguage}) {
				t.Errorf("got the needs %v, want hers", got)
			}
		})
	}
}

func TestAChangeOfAnotherFieldIsNoConflictOnATicketsCard(t *testing.T) {
	colleagueGivesPriority := func(d *desktest.Desk) {
		d.ApplyUnchecked(queue.ChangeClass{Desk: "d1", Ticket: d.TicketByNumber("A001").ID, Class: queue.Preferential})
	}
	c := atKeyedDesk(t, desktest.NewWithTicketsToCorrect())
	const byKeys = true
	c.playInDiary(`Ctrl+E|2|meanwhile|?A001|!Ktoś inny|?w tym czasie`, byKeys, colleagueGivesPriority)
}
