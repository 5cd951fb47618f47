package mail_test

import (
	"bytes"
	"flag"
	"fmt"
	"image/png"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"okienko/internal/mail"
	"okienko/internal/mail/mailtest"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

var update = flag.Bool("update", false, "rewrite the expected letters")

var (
	kinds = []booking.MailKind{
		booking.ConfirmMail, booking.BookedMail, booking.MovedMail, booking.CancelledMail, booking.ReminderMail, booking.EarlierMail,
	}
	holder = booking.Contact{Mail: resident, Token: "TOKEN", Secret: "SECRET"}
)

// letter returns a draft that is written in winter time about a visit in summer time.
func letter(t *testing.T, kind booking.MailKind, lang string) mail.Draft {
	t.Helper()
	warsaw, err := time.LoadLocation("Europe/Warsaw")
	if err != nil {
		t.Fatal(err)
	}
	at := func(day, hour int) queue.Moment { return queue.At(time.Date(2027, 3, day, hour, 15, 0, 0, warsaw)) }

	p := officetest.Plan()
	p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Minutes: 15, Places: 1, Online: 1}}
	p.Rules.EarlyMinutes, p.Rules.LateMinutes = 30, 10
	p.Departments[0].Room, p.Departments[0].Floor = "12", plan.Names{PL: "1"}
	p.Sites[0].Address, p.Sites[0].Phone = "Rynek 1, 00-001 Próbna", "22 000 00 00"
	p.Services[0].Name = plan.Names{PL: "Dowód osobisty", EN: "Identity card", UK: "Посвідчення особи"}
	p.Services[0].Bring = []plan.Names{{PL: "zdjęcie", EN: "a photograph", UK: "фотографія"}, {PL: "stary dowód"}}

	l := mail.Draft{Kind: kind, Plan: p, Zone: booking.ZoneOf(warsaw, at(22, 12)), From: mailtest.From, Now: at(22, 12)}
	l.Booking = booking.Booking{ID: holder.Token.ID(), Service: "id-card", At: at(30, 9), Minutes: 15, Phase: booking.Booked, Code: "042137", Lang: lang}
	switch kind {
	case booking.ConfirmMail:
		l.Booking.Phase, l.Booking.Until, l.Booking.Code = booking.Unconfirmed, at(22, 13), ""
	case booking.CancelledMail:
		l.Booking.Phase = booking.Cancelled
	case booking.EarlierMail:
		l.Proposal = booking.Booking{At: at(24, 10), Until: at(22, 15)}
	}
	return l
}

func catch(t *testing.T, server *mailtest.Server, l mail.Draft) mailtest.Mail {
	t.Helper()
	if p := deliver(t, server.Settings(), mailtest.Password, l.Compose(holder)); p != nil {
		t.Fatal(p, p.Detail)
	}
	all := server.Received()
	return all[len(all)-1]
}

func TestLettersAsTheyArrive(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		server := mailtest.Start(t)
		for _, lang := range i18n.Codes() {
			var got bytes.Buffer
			for _, kind := range kinds {
				l := letter(t, kind, lang)
				m := catch(t, server, l)
				from, err := m.Header.AddressList("From")
				if err != nil || m.Header.Get("Content-Language") != lang || strings.Contains(m.Subject, l.Plan.Services[0].Name.In(lang)) {
					t.Fatalf("%v in %v", err, m.Header)
				}
				fmt.Fprintf(&got, "From: %s <%s>\nSubject: %s\nCalendar: %q, QR: %v\n\n%s\n----\n", from[0].Name, from[0].Address, m.Subject, m.Method, m.Picture != nil, m.Text)
			}
			file := "testdata/" + lang + ".txt"
			if *update {
				_ = os.WriteFile(file, got.Bytes(), 0o644) // read below
			}
			if want, err := os.ReadFile(file); !bytes.Equal(got.Bytes(), want) {
				t.Errorf("%s differs (%v); if this is right, run with -update:\n%s", file, err, &got)
			}
		}
	})
}

func TestThePictureScansAsTheCode(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		picture, err := png.Decode(bytes.NewReader(catch(t, mailtest.Start(t), letter(t, booking.BookedMail, "pl")).Picture))
		if err != nil {
			t.Fatal(err)
		}
		bitmap, _ := gozxing.NewBinaryBitmapFromImage(picture)
		scan, err := qrcode.NewQRCodeReader().Decode(bitmap, nil)
		if err != nil || scan.GetText() != booking.ScanText("042137") {
			t.Error(scan, err)
		}
	})
}

func TestLettersOfAnOfficeWithoutWebPagesOrTheService(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for _, kind := range kinds[1:] {
			l := letter(t, kind, "de")
			l.Plan.StatusAddress, l.Booking.Service = "", "gone"
			m := l.Compose(holder)
			if !strings.Contains(strings.ToLower(m.Text), "kontaktuj się z urzędem") || strings.Contains(m.Text, "TOKEN") || strings.Contains(m.Text, ":\n") || m.Lang != "pl" {
				t.Errorf("%s:\n%s", kind, m.Text)
			}
		}
	})
}

func TestALetterNamesTheRoomOfTheDesks(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		l := letter(t, booking.CancelledMail, "en")
		l.Plan.Departments[0].Room, l.Plan.Departments[0].Floor = "", plan.Names{}
		for i := range l.Plan.Desks {
			l.Plan.Desks[i].Room = "104"
		}
		if text := l.Compose(holder).Text; !strings.Contains(text, "104") {
			t.Errorf("no room in:\n%s", text)
		}
	})
}

func TestStaleLetters(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for _, kind := range kinds {
			l := letter(t, kind, "pl")
			over, arrived := l, l
			over.Now, arrived.Booking.Phase = l.Booking.Ends(), booking.Arrived
			if l.IsStale() || !over.IsStale() || !arrived.IsStale() {
				t.Errorf("%s is stale: now %v, after the visit %v, after arriving %v", kind, l.IsStale(), over.IsStale(), arrived.IsStale())
			}
		}
		late, calledOff := letter(t, booking.ReminderMail, "pl"), letter(t, booking.ReminderMail, "pl")
		late.Now = late.Booking.At
		calledOff.Booking.Withdrawn = true
		if !late.IsStale() || !calledOff.IsStale() {
			t.Errorf("a reminder is stale: at the visit's time %v, once that is withdrawn %v", late.IsStale(), calledOff.IsStale())
		}
		expired, withdrawn := letter(t, booking.ConfirmMail, "pl"), letter(t, booking.EarlierMail, "pl")
		expired.Now, withdrawn.Proposal = expired.Booking.Until, booking.Booking{}
		if !expired.IsStale() || !withdrawn.IsStale() {
			t.Error(expired.IsStale(), withdrawn.IsStale())
		}
	})
}

func TestEveryMessageToAFamilySaysForHowMany(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for lang, want := range map[string]string{"pl": "(4 osoby)", "en": "(4 people)", "uk": "(4 особи)"} {
			for _, kind := range kinds {
				if kind == booking.ConfirmMail { // it may reach a stranger, and has only the time
					continue
				}
				l := letter(t, kind, lang)
				l.Booking.People, l.Booking.Minutes = 4, 60
				m := l.Compose(holder)
				texts := []string{m.Text}
				if slices.Contains(textedKinds, kind) {
					texts = append(texts, l.SMS("").Text)
				}
				if kind == booking.BookedMail {
					entry := strings.ReplaceAll(string(m.Attachments[0].Content), "\r\n ", "")
					texts = append(texts, entry)
					if !strings.Contains(entry, "DTEND:20270330T081500Z") {
						t.Errorf("the entry does not last an hour:\n%s", entry)
					}
				}
				for _, text := range texts {
					if !strings.Contains(text, want) {
						t.Errorf("%s lacks %q:\n%s", kind, want, text)
					}
				}
			}
		}
	})
}
