package card_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// at reads a time of 2026, such as "23.11 9:00".
func at(text string) queue.Moment {
	t, err := time.ParseInLocation("2006 2.1 15:04", "2026 "+text, warsaw)
	if err != nil {
		panic(err)
	}
	return queue.At(t)
}

// host is a window with a card, the real rules, and a vault. It is Monday, 23 November, at 7:00. The office is open
// from 8 to 16, and offers the tax, at one desk, from 9 to 15 in half hours.
type host struct {
	*testing.T
	card     card.Model
	office   *office.State
	bookings session.Bookings
	boxes    map[string]booking.Contact
	level    int
	serial   uint64
	lang     string
	passed   time.Duration

	isSlow      bool // intents go to waiting, and are not answered
	isForbidden bool // the viewer has no rights
	isVaultAway bool // contacts can be neither encrypted nor decrypted
	waiting     []session.Intent
	slips       int // how many were printed
}

func newHost(t *testing.T, changes ...func(*plan.Plan)) *host {
	return newHostAt(t, office.Level, changes...)
}

func newHostAt(t *testing.T, level int, changes ...func(*plan.Plan)) *host {
	h := &host{T: t, office: office.New(), boxes: map[string]booking.Contact{}, level: level, lang: "en"}

	p := officetest.Plan()
	offer := plan.Offer{ID: "tax", Services: []plan.ServiceID{"tax"}, Minutes: 30, Horizon: 14, People: 3, WalkIn: plan.None}
	for d := time.Monday; d <= time.Friday; d++ {
		p.Hours.Week[d] = calendar.Span{From: 8 * 60, To: 16 * 60}
		offer.Hours[d] = calendar.Span{From: 9 * 60, To: 15 * 60}
	}
	p.Appointments = []plan.Offer{offer}
	p.Privacy.Surnames = true
	p.Services[2].Bring = []plan.Names{{PL: "Akt notarialny"}}
	p.Services[3].Bring = []plan.Names{{PL: "Numer konta"}}
	for _, change := range changes {
		change(&p)
	}

	h.must(queue.AdoptPlan{Plan: p})
	h.must(booking.SetZone{Zone: booking.ZoneOf(warsaw, at("23.11 7:00"))})
	return h
}

func (h *host) session() session.Session {
	h.serial++
	return session.Session{
		Office:      &h.office.Queue,
		Bookings:    &h.bookings,
		Viewer:      booking.Viewer{NoPINs: !h.isForbidden},
		Now:         at("23.11 7:00").Add(h.passed),
		Lang:        h.lang,
		IsConnected: true,
		NewToken:    booking.Token(fmt.Sprint("token", h.serial)),
		Forbids: func(interface{ Kind() string }) *queue.Refusal {
			if h.isForbidden {
				return &queue.Refusal{Code: office.NoRight}
			}
			return nil
		},
	}
}

// apply changes the office, and does not tell the window yet.
func (h *host) apply(c office.Command) office.Answer {
	h.Helper()
	if office.Needs(c) > h.level {
		h.Fatalf("%s needs level %d, want at most %d", c.Kind(), office.Needs(c), h.level)
	}
	h.serial++
	return h.office.Apply(office.Envelope{At: at("23.11 7:00").Add(h.passed), Origin: "m1", Client: "test", Seq: h.serial, Level: h.level, Command: c}).Answer
}

// sync passes the office's present state to the card.
func (h *host) sync() {
	h.bookings = h.bookings.Updated(h.office)
	h.bookings.Level = h.level
	h.run(h.card.Refresh(h.session()))
}

func (h *host) must(c office.Command) {
	h.Helper()
	if r := h.apply(c).Refusal; r != nil {
		h.Fatalf("%s was refused: %v", c.Kind(), *r)
	}
	h.sync()
}

func (h *host) seal(c booking.Contact) booking.Sealed {
	c.Token = ""
	if c == (booking.Contact{}) {
		return booking.Sealed{}
	}
	key := booking.Digest(fmt.Sprint(len(h.boxes)))
	h.boxes[key] = c
	return booking.Sealed{Key: key, Box: []byte{1}, HasMail: c.Mail != "", Unreachable: c.Mail+c.Phone == ""}
}

// run executes the card's intents, and gives it their results.
func (h *host) run(intents []session.Intent) {
	if h.isSlow {
		h.waiting = append(h.waiting, intents...)
		return
	}
	for _, intent := range intents {
		switch i := intent.(type) {
		case feed.Send:
			h.do(feed.Answered{Tag: i.Tag, Answer: h.apply(i.Command)})
			h.sync()
		case session.Seal:
			h.answer(session.Answer{Tag: i.Tag, Sealed: h.seal(i.Contact)})
		case session.OpenContacts:
			b, _ := h.office.Bookings.Booking(i.Bookings[0])
			h.answer(session.Answer{Tag: i.Tag, Contacts: map[booking.ID]booking.Contact{b.ID: h.boxes[b.Contact.Key]}})
		case session.PrintSlip:
			h.slips++
		}
	}
}

func (h *host) answer(a session.Answer) {
	if h.isVaultAway {
		a = session.Answer{Tag: a.Tag, Failure: phrase.Literal("The vault is away.")}
	}
	h.do(a)
}

// do gives input to the card. A string is typed into the focused field.
func (h *host) do(input ...any) {
	for _, msg := range input {
		if text, is := msg.(string); is {
			msg = typed(h.page().Focus, h.block(h.page().Focus).Value+text)
		}
		h.run(h.card.Update(h.session(), msg))
	}
}

func typed(id, text string) page.Typed { return page.Typed{ID: id, Text: text} }
func click(id string) page.Pressed     { return page.Pressed{ID: id} }

const enter = card.Enter

var unfold = click(card.MoreID)

var byOffice = page.Chose{ID: card.WhoID, Option: 1}

func (h *host) begin(input ...any) {
	h.card = card.New(h.session(), card.Prefill{})
	h.do(input...)
}

// rival returns the command with which a colleague books the tax at a time.
func (h *host) rival(when string, c booking.Contact) booking.BookByStaff {
	return booking.BookByStaff{Booking: booking.Token(when).ID(), Service: "tax", At: at(when), Lang: "pl", Contact: h.seal(c)}
}

// openBooked opens an appointment for tomorrow at ten.
func (h *host) openBooked(c booking.Contact) {
	book := h.rival("24.11 10:00", c)
	h.must(book)
	h.open(book.Booking)
}

func (h *host) open(id booking.ID) {
	var intents []session.Intent
	h.card, intents = card.Open(h.session(), id)
	h.run(intents)
}

func (h *host) page() page.Page { return h.card.Page(h.session()) }

func (h *host) block(id string) page.Block {
	b, _ := h.page().Block(id)
	return b
}

func (h *host) saved() booking.Booking {
	b, _ := h.office.Bookings.Booking(h.card.Booking())
	return b
}

func (h *host) contact() booking.Contact { return h.boxes[h.saved().Contact.Key] }

func (h *host) text() string {
	p := h.page()
	all := []phrase.Text{p.Title, p.Subtitle, p.Line.Text}
	for _, b := range p.Blocks() {
		all = append(all, b.Text, phrase.Literal(b.Value), b.Hint, b.Error, b.Empty)
		for _, r := range b.Rows {
			all = append(all, r.End)
		}
	}
	return plain(h.session().Join(all...).Literal)
}

func plain(text string) string { return strings.Join(strings.Fields(text), " ") }

func (h *host) shows(texts ...string) {
	h.Helper()
	for _, text := range texts {
		if !strings.Contains(h.text(), plain(text)) {
			h.Errorf("the card reads %q, want %q in it", h.text(), text)
		}
	}
}

func (h *host) hides(texts ...string) {
	h.Helper()
	for _, text := range texts {
		if strings.Contains(h.text(), plain(text)) {
			h.Errorf("the card reads %q, want no %q", h.text(), text)
		}
	}
}

func want[T comparable](h *host, what string, got, wanted T) {
	h.Helper()
	if got != wanted {
		h.Fatalf("%s: got %v, want %v; the card reads %q", what, got, wanted, h.text())
	}
}

func (h *host) wantTime(when string) {
	h.Helper()
	want(h, "the time", h.session().FormatDateTime(h.saved().At), h.session().FormatDateTime(at(when)))
}

func (h *host) wantBookings(n int) {
	h.Helper()
	want(h, "bookings", len(h.office.Bookings.Bookings), n)
}
