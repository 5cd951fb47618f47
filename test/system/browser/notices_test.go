package browser_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
	"okienko/test/kit/onlineoffice"
	"okienko/test/system/browser"
)

func townNotices() []public.Notice {
	pl := func(text string) signage.Text { return signage.Text{PL: text} }
	water := signage.Content{
		Kind: signage.Outage, At: onlineoffice.At("25 08:00"), Until: onlineoffice.At("25 14:00"),
		Title:   signage.Text{PL: "Przerwa w dostawie wody w Mysiadle i Nowej Iwicznej", EN: "No water in Mysiadło and Nowa Iwiczna"},
		Streets: "ul. Kwiatowa 1–27\nul. Topolowa\nal. Księdza Kardynała Stefana Wyszyńskiego 112A–140",
		Text: signage.Text{
			PL:   "Wymieniamy zasuwy na sieci wodociągowej. Beczkowóz stanie przed szkołą.\n\n1. Nabierz wody na zapas.\n2. Zakręć krany.",
			Easy: "W środę nie będzie wody.\nWoda wróci o godzinie 14.",
		},
		Link: "https://www.lesznowola.example/aktualnosci/2026/11/przerwa-w-dostawie-wody-mysiadlo-nowa-iwiczna",
	}

	waste := signage.Content{Kind: signage.Table, Title: pl("Odbiór odpadów w grudniu"), Footnote: pl("Pojemniki wystaw do godziny 6:00.")}
	waste.Data.Table = signage.Grid{
		Typed:  true,
		Header: []string{"Miejscowość", "Zmieszane", "Papier", "Szkło", "Metale i tworzywa", "Wielkogabarytowe"},
		Rows:   [][]string{{"Kolonia Lesznowola", "1, 15, 29", "8", "8", "4, 18", "12"}, {"Mysiadło", "2, 16, 30", "9", "9", "7, 21", ""}},
	}

	concert := signage.Content{Kind: signage.Notice, Title: pl("Koncert andrzejkowy"), At: onlineoffice.At("28 18:00"), Place: "Sala widowiskowa"}
	poster := signage.Content{Kind: signage.Picture, Title: pl("Szlachetna zbiórka"), Media: []signage.Media{{}}}

	return []public.Notice{
		{ID: "water", Content: water, Urgent: true, IsMarked: true, FirstPageSince: 1},
		{Content: waste}, {Content: concert, Cancelled: true, Remark: "Bilety zwraca kasa."}, {Content: poster},
	}
}

// serveNotices serves the example office with its notices and a library's. It returns the address of the site.
func serveNotices(t *testing.T) string {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	var s office.State
	s.Queue.Plan = p
	notices := &public.Notices{Units: []public.UnitNotices{
		{Name: p.Name, Phone: "22 000 00 01", Items: townNotices(), LeftOut: 3},
		{Unit: "library", Name: plan.Names{PL: "Gminna Biblioteka Publiczna w Lesznowoli"}},
	}}
	unheard, heard := context.WithCancel(t.Context())
	pages := site.New(site.Config{Client: stillOffice{heard: heard, view: cluster.Public{
		Version: cluster.PublicVersion{Setup: "1", Live: "1"}, At: tuesdayAtTen,
		Setup: &public.Setup{Office: public.OfficeOf(&s)}, Live: &public.Live{}, Notices: notices,
	}}})
	go pages.Run(t.Context())
	<-unheard.Done()
	server := httptest.NewServer(pages)
	t.Cleanup(server.Close)
	return server.URL
}

func TestNoticesAreAccessible(t *testing.T) {
	t.Parallel()
	tab, address := browser.Open(t), serveNotices(t)
	for _, lang := range i18n.Codes() {
		tab.Navigate(address + "/notices?lang=" + lang)
		tab.Audit("notices." + lang)
	}
	noFaultsInTheDark(t, tab)
	tab.Navigate(address + "/notices/library?lang=en")
	tab.Audit("notices-none.en")
	tab.Navigate(address + "/?lang=uk")
	tab.Audit("now-with-notices.uk")
	noFaultsInTheDark(t, tab)
}

func TestAnUrgentNoticeIsReachedFromTheFirstPageByKeyboardWithoutScript(t *testing.T) {
	t.Parallel()
	tab := browser.Open(t).WithoutScript()
	tab.Navigate(serveNotices(t) + "/?lang=pl")
	tab.Audit("now-urgent-without-script.pl")
	tab.TabTo("#urgent a")
	tab.Submit()
	tab.Until(`document.activeElement.innerText.startsWith("Pilne: Przerwa w dostawie wody")`)
}

func TestNoticesAreReadByKeyboardWithoutScript(t *testing.T) {
	t.Parallel()
	tab := browser.Open(t).WithoutScript()
	tab.Navigate(serveNotices(t) + "/?lang=pl")
	tab.TabTo("#notices")
	tab.Submit()
	tab.TabTo(`a[href="#notice-2"]`)
	tab.Press(browser.Enter)
	tab.Until(`document.activeElement.innerText === "Odbiór odpadów w grudniu"`)
	tab.TabTo(".scrolls")
	tab.Press(kb.ArrowRight)
	tab.Until("document.activeElement.scrollLeft > 0")
	tab.Audit("notices-without-script.pl")
	tab.TabTo(`a[href^="/notices/library"]`)
	status := tab.Submit()
	if heading := tab.Text("h1"); status != http.StatusOK || !strings.Contains(heading, "Biblioteka") {
		t.Errorf("the link leads to %q with status %d, want the library's notices", heading, status)
	}
}
