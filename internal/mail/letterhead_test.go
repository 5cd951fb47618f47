package mail_test

import (
	"bytes"
	"html"
	"image/png"
	"regexp"
	"strings"
	"testing"

	"okienko/internal/brand/brandtest"
	"okienko/internal/mail/mailtest"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func TestALetterheadAddsToTheTextAndChangesNothingInIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		server, l := mailtest.Start(t), letter(t, booking.BookedMail, "pl")
		l.Plan.Name.PL = "Urząd <b>Gminy</b> & Miasta"
		plain := catch(t, server, l)
		l.Plan.Colour, l.Plan.Crest = "#00843d", plan.Crest(brandtest.Wide())
		m := catch(t, server, l)
		if m.Text != plain.Text || !bytes.Equal(m.Picture, plain.Picture) || m.Event == nil {
			t.Error("the letter with a crest has lost a part")
		}
		if _, err := png.Decode(bytes.NewReader(m.Inline["cid:crest.png"])); err != nil || strings.Contains(m.HTML, "<b>") {
			t.Errorf("the crest is missing (%v), or a name has become markup", err)
		}
		for _, want := range []string{`src="cid:crest.png"`, "#00843d", html.EscapeString(l.Plan.Name.PL), "Termin: wtorek", "- stary dowód"} {
			if !strings.Contains(m.HTML, want) {
				t.Errorf("the HTML lacks %q", want)
			}
		}
	})
}

var (
	tag     = regexp.MustCompile(`<[^>]*>`)
	address = regexp.MustCompile(`https://\S+`)
)

func TestEveryLinkHasALabel(t *testing.T) {
	for _, kind := range kinds {
		m := letter(t, kind, "en").Compose(holder)
		for _, link := range address.FindAllString(m.Text, -1) {
			if !strings.Contains(m.HTML, `href="`+html.EscapeString(link)+`"`) {
				t.Errorf("%s: the HTML has no link to %s", kind, link)
			}
		}
		if bare := address.FindString(tag.ReplaceAllString(m.HTML, " ")); bare != "" {
			t.Errorf("%s: the HTML shows the address %s, want a label", kind, bare)
		}
	}
}

func TestOnlyACodeToComeWithIsLarge(t *testing.T) {
	large := regexp.MustCompile(`font-size:44px[^>]*>042.137<`)
	for kind, want := range map[booking.MailKind]bool{booking.BookedMail: true, booking.ReminderMail: true, booking.ConfirmMail: false, booking.WithdrawnMail: false} {
		if got := large.MatchString(letter(t, kind, "pl").Compose(holder).HTML); got != want {
			t.Errorf("%s: the code is large: %t, want %t", kind, got, want)
		}
	}
}

func TestTheMapOfAnotherAddressIsALink(t *testing.T) {
	move := plan.CalendarEntry{What: plan.OtherRoom, Who: plan.Subjects{Services: []plan.ServiceID{"id-card"}}, Address: "Polna 7"}
	l := withEntry(letter(t, booking.RelocatedMail, "en"), 0, move)
	l.Plan.Colour = "#00843d"
	if got := l.Compose(holder).HTML; !strings.Contains(got, `href="`+html.EscapeString(plan.Site{Address: move.Address}.MapLink())) {
		t.Errorf("got %s, want a link to the map", got)
	}
}
