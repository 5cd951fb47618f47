package browser_test

import (
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/office/plan"
	"okienko/test/kit/onlineoffice"
)

func TestEveryLineAboutSMS(t *testing.T) {
	t.Parallel()
	for _, lang := range i18n.Codes() {
		t.Run(lang, func(t *testing.T) {
			b := newBooker(t, lang)
			b.office.SendSMS(1)
			gives := func(number string) {
				b.Fill("#phone", number)
				b.ClickAndLoad(submit)
			}
			holds := func() string {
				b.open(cards)
				b.ClickAndLoad(submit)
				return "/" + b.token().Page() + "/contact"
			}

			form := holds()
			b.office.Until("the form names the country", func() bool { b.open(form); return strings.Contains(b.Text("#phone-hint"), "+48") })
			b.Audit("book-sms-hint." + lang)

			gives("601 234 567")
			b.audit("sms-comes", "sms.comes")
			b.office.Until("the day's only SMS has gone out", func() bool { return len(b.office.Outside.SentSMS()) == 2 })

			holds()
			gives("500 600 701")
			b.audit("sms-fails", "sms.fails")
		})
	}
}

// This browser asks for none of the office's languages, like a phone set to Vietnamese or Russian.
func TestMailLeadsToPagesInItsLanguage(t *testing.T) {
	b := newBooker(t, "uk")
	b.office.Change(func(p *plan.Plan) { p.StatusAddress = b.url + "/t/" })
	b.open(cardsTomorrow)
	b.ClickAndLoad(submit)
	b.Fill("#mail", "resident@example.org")
	b.ClickAndLoad(submit)
	b.Navigate(b.office.Mail.Await(1)[0].Links()[0])
	b.expect("book.confirm_heading")
	b.ClickAndLoad(submit)
	booked := b.office.Mail.Await(2)[1]
	b.Navigate(b.url + onlineoffice.PathIn(booked, "/b/") + "?lang=uk")
	var file string
	b.Eval(`fetch(document.querySelector("a[href*='visit.ics']").href).then(r => r.text())`, &file)
	_, entry, _ := strings.Cut(strings.ReplaceAll(file, "\r\n ", ""), "\nURL:")
	for _, link := range append(booked.Links(), booked.Event.Props.Get("URL").Value, strings.Fields(entry)[0]) {
		b.Navigate(link)
		if !b.Is(`document.documentElement.lang === "uk"`) {
			t.Errorf("%s opens as %q, want Ukrainian", link, b.Text("h1"))
		}
	}
}
