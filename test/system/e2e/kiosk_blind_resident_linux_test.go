package e2e

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/internal/text/spoken"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/label"
)

// TestArrivingByEar gives a code with the keypad alone. Each key waits until the headphones have
// played the answer to the one before. The next listener books a time instead of a long wait, and is
// interrupted by an evacuation.
func TestArrivingByEar(t *testing.T) {
	t.Parallel()
	o := &speaking{town: prepare(t)}
	clock := o.morning()
	o.kioskAlone()
	o.watchCalendar()
	id, at := booking.Token("by ear").ID(), queue.At(clock.at(8, 30))
	o.check(o.Observer.Do(o.ctx, booking.BookByStaff{Booking: id, Service: "identity-card", At: at, Lang: "en"}))
	var b booking.Booking
	var tiles int
	o.until("the appointment's code", func(s *office.State) bool {
		b, _ = s.Bookings.Booking(id)
		tiles = len(s.Queue.Plan.Menu)
		return b.Code != ""
	})

	o.shows(o.kiosk, "kiosk", label.Of("arrival.button"))
	o.answers("pl", label.Of("kiosk.say_keys"), jackIn)
	place := label.Of("speech.place", "At", "1", "Of", "6")
	o.answers("pl", label.Of("arrival.button")+", "+label.Of("speech.button")+", "+place+".", moves(tiles)...)
	o.answers("pl", label.Of("arrival.code_title")+".", keypadSelect)
	o.entersCode(b.Code)
	o.answers("en", label.In("en", "arrival.yours")+": "+label.In("en", "arrival.today_at", "Time", "8:30")+".", keypadSelect)

	from := len(heardIn(o.headphones))
	o.check(o.kiosk.Key(o.ctx, keypadSelect))
	var ticket queue.Ticket
	o.until("the appointment's printed ticket", func(s *office.State) bool {
		b, _ = s.Bookings.Booking(id)
		ticket, _ = s.Queue.Ticket(b.Ticket)
		return ticket.Print.State == queue.Printed
	})
	o.hears(from, "en", label.In("en", "kiosk.your_number")+": "+ticket.Number()+".")
	if ticket.Booked != at || ticket.Lang != "en" {
		t.Errorf("the ticket is %+v, want one in English, booked for %v", ticket, at)
	}
	o.comesBackLater()
	o.hearsOfAnEvacuation()
	o.silent("loudspeaker", o.sound)
}

func (o *speaking) comesBackLater() {
	o.check(o.Observer.Do(o.ctx, queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"}))
	for i := range 8 {
		o.check(o.Observer.Do(o.ctx, queue.IssueTicket{
			Ticket: queue.TicketID(fmt.Sprintf("%032x", i+1)), Service: "identity-card", Class: queue.Ordinary, Source: queue.FromClerk, NoPaper: true,
		}))
	}
	o.check(o.kiosk.Key(o.ctx, keypadSelect, jackOut))
	o.shows(o.kiosk, "kiosk", label.Of("arrival.button"))
	o.answers("pl", label.Of("kiosk.say_keys"), jackIn)
	o.check(o.kiosk.Key(o.ctx, keypadSelect))
	o.shows(o.kiosk, "kiosk-come-back", label.Of("comeback.today"))
	o.answers("pl", label.Of("comeback.title")+".", keypadPrevious, keypadSelect)
	b := o.untilBooking("from the kiosk", func(b booking.Booking) bool { return b.Kiosk.Machine == o.FrontDoor.ID })
	papers, err := o.paper.Wait(o.ctx, 2)
	o.check(err)
	text := decode(o.t, papers[1].Image())
	if code, _ := booking.CodeOfScan(text); code != b.Code {
		o.t.Errorf("the paper of %s says %q", b.Code, text)
	}
}

func (o *speaking) hearsOfAnEvacuation() {
	const text = "Wyjdź z budynku najbliższym wyjściem."
	from := len(heardIn(o.headphones))
	o.check(o.Observer.Do(o.ctx, signage.RaiseAlert{
		Alert: "fire", Title: signage.Text{PL: "Ewakuacja"}, Text: signage.Text{PL: text},
		Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5,
	}))
	o.hears(from, "pl", text)
}

// kioskAlone starts the members, and of the windows only a kiosk with a loudspeaker and headphones.
func (o *speaking) kioskAlone() {
	var err error
	o.kiosk, err = o.Display("kiosk", kioskWidth, kioskHeight)
	o.check(err)
	o.sound, err = o.Sound(o.ctx)
	o.check(err)
	o.headphones, err = o.sound.Headphones(o.ctx)
	o.check(err)
	file, err := os.ReadFile(o.FrontDoor.File)
	o.check(err)
	// The keys come faster than from any finger.
	o.check(os.WriteFile(o.FrontDoor.File, bytes.Replace(file, []byte("kiosk:\n"), []byte("kiosk:\n  double_press_ms: 0\n"), 1), 0o600))
	for _, m := range o.Machines() {
		_, err = o.Member(m)
		o.check(err)
	}
	_, err = o.Window("kiosk", o.FrontDoor, o.kiosk.Env(), o.sound.Env())
	o.check(err)
}

// moves returns the keys that move the focus by n controls, backwards if n is negative.
func moves(n int) []string {
	if n < 0 {
		return slices.Repeat([]string{keypadPrevious}, -n)
	}
	return slices.Repeat([]string{keypadNext}, n)
}

func (o *speaking) entersCode(code string) {
	focus := 0
	for _, digit := range code {
		next := strings.IndexRune("1234567890", digit)
		o.answers("pl", label.Of("arrival.typed", "Digit", string(digit))+".", append(moves(next-focus), keypadSelect)...)
		focus = next
	}
}

// answers presses keys, and waits to hear a sentence.
func (o *speaking) answers(lang, sentence string, keys ...string) {
	o.t.Helper()
	from := len(heardIn(o.headphones))
	o.check(o.kiosk.Key(o.ctx, keys...))
	o.hears(from, lang, sentence)
}

// hears waits for a sentence in what the headphones have played after a sample.
func (o *speaking) hears(from int, lang, sentence string) {
	o.t.Helper()
	want := withoutPauses(atKioskVolume(rendered(o.t, lang, spoken.Text(lang, sentence, nil))))
	want = want[sampleRate/10:] // a busy sound server may lose the very beginning
	var best float64
	defer func() { o.t.Logf("likeness %.3f: %s", best, sentence) }()
	o.eventually(strconv.Quote(sentence), func() bool {
		best = likeness(heardIn(o.headphones)[from:], want)
		return best > 0.9
	})
}

// atKioskVolume makes samples 12 dB quieter, which turns more of them into digital silence.
func atKioskVolume(samples []float64) []float64 {
	for i := range samples {
		samples[i] /= 4
	}
	return samples
}
