package site

import (
	"fmt"
	"net/url"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// ownWord is in every text of the office. It would be an element if it were not escaped.
const ownWord = "<żuk>"

// untranslate leaves every name in Polish alone.
func untranslate(v reflect.Value) {
	switch n, isName := v.Interface().(plan.Names); {
	case isName && n.PL != "":
		v.Set(reflect.ValueOf(plan.Names{PL: n.PL + ownWord}))
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			untranslate(field)
		}
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			untranslate(v.Index(i))
		}
	}
}

var markedPolish = regexp.MustCompile(`<title>[^<]*|<(bdi|p)[^>]* lang="pl">[^<]*`)

func wantMarks(t *testing.T, name, html string) {
	t.Helper()
	if !strings.Contains(html, `<bdi lang="pl">`) || strings.Contains(html, ownWord) || strings.ContainsFunc(html, isMark) {
		t.Errorf("%s has no mark, a raw one, or unescaped text:\n%s", name, html)
	}
	for line := range strings.Lines(markedPolish.ReplaceAllString(html, "")) {
		if strings.Contains(line, "żuk") {
			t.Errorf("%s has Polish without its mark: %s", name, line)
		}
	}
}

func TestUntranslatedWordsAreMarkedOnEveryPage(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, func(p *plan.Plan) { untranslate(reflect.ValueOf(p).Elem()) }).withMail()
		w.adopt(func(p *plan.Plan) {
			cardsAtDesk8(25, 25)(p)
			p.Absences = append(p.Absences, plan.Absence{Desk: "desk-9", From: november(23), To: november(24)})
			p.Hours.Closures = []calendar.Closure{{Date: november(27), Reason: ownWord}}
			p.Sites[0].Address, p.Rules.PhoneTickets = ownWord, true
			p.Privacy = plan.Privacy{Controller: ownWord, Officer: ownWord, Authority: ownWord, Basis: plan.Names{PL: ownWord}}
			for i := range p.Desks {
				p.Desks[i].Room = ownWord + p.Desks[i].Room
			}
		})
		code, arrived := queue.NewPhoneCode("seed", 1), w.Book(novemberAt("23 11:00"))
		called := w.Arrive(arrived)
		waits := queue.TicketID(fmt.Sprintf("%032x", 1))
		w.Staff.Must(queue.ShowPhoneCode{Hall: "main", Digest: code.Digest()})
		w.Staff.Must(queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"})
		w.Staff.Must(queue.CallNext{Desk: "desk-3"})
		w.Staff.Must(queue.IssueTicket{Ticket: waits, Service: "pesel", Class: queue.Ordinary, Source: queue.FromClerk, Lang: "en", Place: "desk-3"})
		w.Staff.Must(queue.StopService{Service: "pesel", Until: novemberAt("23 12:00"), Reason: plan.Names{PL: "Awaria" + ownWord}})
		w.shows("/t/"+queue.StatusCode(waits), "Awaria")

		held, booked := w.resident().hold("24 09:00").token().Page(), w.resident().book("25 09:00").token().Page()
		mailed := w.resident().book("26 09:00", "mail", "resident@example.org").token()
		ticket := "t/" + queue.StatusCode(waits)
		for _, path := range []string{
			"", "embed", "quiet/monday", "privacy", "accessibility", "t/", ticket, ticket + "/give-up", "t/" + queue.StatusCode(called),
			"q/" + string(code), "tv", "tv/main", "tv/upstairs", "tv/3", "tv/9", "book", cardPath[1:], fundsPath[1:], "b/",
			held + "/contact", held + "/time", booked, booked + "/move", booked + "/cancel", mailed.Page(), w.ConfirmPath(mailed)[1:], arrived.Page(),
		} {
			for _, lang := range []string{"en", "uk"} {
				wantMarks(t, "/"+path, w.resident().open("/"+path+"?lang="+lang).says(200).body)
			}
			if body := w.resident().open("/" + path + "?lang=pl").body; strings.Contains(body, "<bdi") {
				t.Errorf("/%s marks the page's own language:\n%s", path, body)
			}
		}
		wantMarks(t, "the question whether to move", w.resident().open(fmt.Sprint("/", booked, "/move?at=", int64(novemberAt("26 11:00")))).says(200).body)
		wantMarks(t, "a search", w.resident().open("/book?q="+url.QueryEscape("\ufdd0\"><i>dowód\ufdef")).says(200, `value=""><i>dowód"`).body)

		server := virtual.Serve(t, w.site)
		v := request{snapshot: *w.site.latest.Load(), lang: "en"}
		plain := v.notification(v.tickets[public.KeyOf(called)], "", "").Body + w.resident().open("/now.json").body + w.resident().open("/"+booked+"/visit.ics").body
		for _, path := range []string{"/events", "/embed/events", "/" + ticket + "/events"} {
			u := (&stage{t: t, url: server.URL, client: server.Client()}).listen(path+"?lang=en").until("it begins", func(update) bool { return true })
			wantMarks(t, path, fmt.Sprint(u.Parts))
			plain += u.Title
		}
		if strings.ContainsFunc(plain, isMark) || strings.Contains(plain, "bdi") {
			t.Errorf("plain text has a mark: %q", plain)
		}
	})
}

func TestNumbersAndWhatWeTranslateAreNotMarked(t *testing.T) {
	m := marker{"en", "pl"}
	for _, c := range []struct{ room, floor, want string }{
		{"104a", "parter", "room 104a, ground floor"},
		{"B12", "0", "room B12, ground floor"},
		{"III", "0", "room III, ground floor"},
		{"Kasa", "antresola", `<bdi lang="pl">Kasa</bdi>, <bdi lang="pl">antresola</bdi>`},
	} {
		if got := string(withLanguages([]byte(formatRoom("en", m.room(c.room), m.floor(plan.Names{PL: c.floor}))))); unbroken(got) != unbroken(c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
