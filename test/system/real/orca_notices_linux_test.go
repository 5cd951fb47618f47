package real

import (
	"net/http/httptest"
	"testing"

	website "okienko/apps/web/site"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/label"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/suite"
)

// The keys are Orca's own: 1 and 2 go to the next heading of that level, h to any, i to a list's point and t to a table.
func TestOrcaReadsTheNotices(t *testing.T) {
	suite.Real(t, "Orca")
	logVersions(t, "firefox-esr")
	address := serveNotices(t)
	l := newListener(t)
	l.startOrca()
	profile := t.TempDir()
	write(t, profile+"/user.js", firefoxSettings+firefoxWithoutWelcome)
	l.start("firefox", "env", "GNOME_ACCESSIBILITY=1", "MOZ_REMOTE_SETTINGS_DEVTOOLS=1", "firefox-esr", "--profile", profile, address)
	l.hears("Finished loading", "Przejdź do treści link")

	l.press("1", "Ogłoszenia", "heading")
	l.press("2", "Utrudnienia:", "Wymiana zasuw", "heading")
	l.press("i", "ul. Kwiatowa")
	l.press("h", label.Of("editor.variant.easy"))
	l.press("Down", "Nie będzie wody.")
	l.press("t", "Odbiór odpadów", "table with 3 rows 3 columns")
	l.press("alt+shift+Down", "Mysiadło")
	l.press("alt+shift+Right", "Papier", "8 grudnia")
	l.press("alt+shift+Down", "Łazy", "10 grudnia")
}

const firefoxWithoutWelcome = `user_pref("browser.aboutwelcome.enabled", false);
user_pref("browser.preonboarding.enabled", false);
user_pref("browser.startup.homepage_override.mstone", "ignore");
user_pref("browser.translations.enable", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
`

// serveNotices runs the example office with an outage and a table on the web. It returns the address of their page.
func serveNotices(t *testing.T) string {
	o := onlineoffice.Start(t, 1)
	o.Staff.Until("notices are known", func(s *office.State) bool { return s.Machines.Level >= feature.ItemsOnWeb })
	o.Staff.Must(signage.SetWeb{On: true})

	water := signage.Content{
		Kind: signage.Outage, Title: signage.Text{PL: "Wymiana zasuw"}, Streets: "ul. Kwiatowa\nul. Topolowa",
		Text: signage.Text{PL: "Wymieniamy zasuwy.", Easy: "Nie będzie wody."},
		At:   onlineoffice.At("24 08:00"), Until: onlineoffice.At("24 14:00"),
	}
	waste := signage.Content{Kind: signage.Table, Title: signage.Text{PL: "Odbiór odpadów"}}
	waste.Data.Table = signage.Grid{
		Typed:  true,
		Header: []string{"Miejscowość", "Papier", "Szkło"},
		Rows:   [][]string{{"Mysiadło", "8 grudnia", "9 grudnia"}, {"Łazy", "10 grudnia", "11 grudnia"}},
	}

	for id, content := range map[signage.ItemID]signage.Content{"water": water, "waste": waste} {
		edition := signage.Edition{Audience: signage.Audience{Web: []plan.UnitID{""}}, Content: content}
		o.Staff.Must(signage.SaveItem{Ref: signage.Ref{Item: id}, Phase: signage.Published, Edition: edition})
	}

	pages := website.New(website.Config{Client: o.Web().Client})
	go pages.Run(t.Context())
	o.Until("the site is ready", pages.Ready)
	server := httptest.NewServer(pages)
	t.Cleanup(server.Close)
	return server.URL + "/notices?lang=pl"
}
