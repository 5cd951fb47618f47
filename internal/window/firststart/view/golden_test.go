package view_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/window/firststart/flow"
	"okienko/internal/window/pagetest"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

var lesznowola = flow.Discovered{Offices: []flow.Office{
	{ID: "1", Name: "Urząd Gminy Lesznowola", Addresses: []string{"192.168.10.31:7411"}},
	{ID: "2", Name: "Urząd Gminy Lesznowola, filia Mysiadło", Addresses: []string{"192.168.20.4:7411"}},
}}

const key = "AGE-SECRET-KEY-1 7K2F MQ4D 9XWB 3TRA P5NC 8GZH 1VEJ 6YSM 0Q4R 7T2W 9B5K 3DXF 8N1A 2C4E 5F6"

// window returns the model after msgs.
func window(cfg flow.Config, msgs ...flow.Msg) flow.Model {
	cfg.Languages, cfg.LongDate = pagetest.Languages, i18n.LongDate
	cfg.CheckPIN = func(string) string { return "" }
	if cfg.Role == "" {
		cfg.Role = "admin"
	}
	m := flow.New(cfg)
	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

func pick(row string) flow.Msg       { return page.Picked{Row: row} }
func press(id string) flow.Msg       { return page.Pressed{ID: id} }
func write(id, text string) flow.Msg { return page.Typed{ID: id, Text: text} }

func join(msgs ...flow.Msg) flow.Model {
	return window(flow.Config{Role: "kiosk"}, append([]flow.Msg{lesznowola, write("code", "7KF2MQX4D")}, msgs...)...)
}

func found(msgs ...flow.Msg) flow.Model {
	return window(flow.Config{Machine: "Sekretariat", Random: 7}, append([]flow.Msg{
		pick("new"), write("office", "Urząd Gminy Lesznowola"),
		write("manager", "Zofia Żółkiewska"), write("pin", "735281"), write("pin_again", "735281"),
	}, msgs...)...)
}

var backups = flow.BackupsFound{Files: []flow.Backup{
	{Path: "/media/anna/KOPIE/okienko-m-1-20261129T200507Z.backup", Name: "okienko-m-1-20261129T200507Z.backup", Folder: "/media/anna/KOPIE", CreatedAt: time.Date(2026, 11, 29, 21, 5, 7, 0, time.UTC)},
	{Path: "/media/anna/KOPIE/okienko-m-2-20261128T203112Z.backup", Name: "okienko-m-2-20261128T203112Z.backup", Folder: "/media/anna/KOPIE", CreatedAt: time.Date(2026, 11, 28, 21, 31, 12, 0, time.UTC)},
}}

var held = flow.BackupSummary{
	Office:    map[string]string{"pl": "Urząd Gminy Lesznowola", "en": "Lesznowola Commune Office", "uk": "Адміністрація гміни Лешноволя"},
	CreatedAt: time.Date(2026, 11, 29, 21, 5, 7, 0, time.UTC), By: "Sekretariat", Tickets: 214, Days: 412, MissingDays: 1, Secrets: true, NoPINs: true,
	Services: 48, People: 23, Appointments: 137, Items: 31, Media: 18,
}

// beside returns the summary of a backup whose office still answers.
func beside(works bool) flow.BackupSummary {
	h := held
	h.Remains = flow.Remains{Addresses: []string{"192.168.10.31:7411", "192.168.10.32:7411"}, Works: works, Newest: h.CreatedAt.Add(14 * time.Hour)}
	return h
}

// withoutFiles returns the summary of a backup that was copied without its pictures and films.
func withoutFiles() flow.BackupSummary {
	h := held
	h.MissingMedia = h.Media
	return h
}

// unanswered returns the summary of a backup whose computers are off.
func unanswered() flow.BackupSummary {
	h := held
	h.Silent = []string{"Sekretariat", "Biletomat przy wejściu", "Ekran w holu", "Kancelaria", "Urząd Stanu Cywilnego"}
	return h
}

func restore(msgs ...flow.Msg) flow.Model {
	return window(flow.Config{Machine: "Sekretariat"}, append([]flow.Msg{pick("restore"), backups}, msgs...)...)
}

var sheet = keycopy.Saved{Path: "/home/anna/Dokumenty/Klucz odzyskiwania.pdf"}

var printers = keycopy.PrintersListed{Names: []string{"HP_LaserJet_Sekretariat", "Kyocera_korytarz_I_pietro"}}

// badFile is the failure for an invalid office file.
var badFile = flow.Failed{Reason: "welcome.bad_file", Details: []flow.FileError{
	{Line: 3, Column: 1, Message: []phrase.Text{phrase.T("mistake.unknown_key", "Key", "nmae"), phrase.T("mistake.did_you_mean", "Name", "name")}},
	{Line: 9, Column: 62, Message: []phrase.Text{phrase.T("mistake.found", "Written", "5 min"), phrase.T("mistake.want_number")}},
}}

// unlocked returns a window at the backup's summary.
func unlocked(msgs ...flow.Msg) flow.Model {
	return restore(append([]flow.Msg{pick(backups.Files[0].Path), write("secret", key), press("next"), flow.Progress{Percent: 40}}, msgs...)...)
}

// scenes returns the states of the first start for the golden tests.
func scenes() map[string]flow.Model {
	return map[string]flow.Model{
		"start":            window(flow.Config{Version: "0.3.540 (9beb424, 2026-11-20)"}),
		"start-desk":       window(flow.Config{Role: "desk", Version: "0.3.540 (9beb424, 2026-11-20)"}),
		"answers":          window(flow.Config{Role: "kiosk", Version: "0.3.540 (9beb424, 2026-11-20)"}, flow.AnswerFileChecked{File: "/etc/okienko/answers.yaml", First: badFile.Details[0]}),
		"removed":          window(flow.Config{Role: "hall", Belongs: true, Removed: true}),
		"removed-kiosk":    window(flow.Config{Role: "kiosk", Belongs: true, Removed: true, WasMember: true}, lesznowola, page.Pressed{ID: "next"}, write("code", "7KF2MQX4D")),
		"removed-desk":     window(flow.Config{Role: "desk", Belongs: true, Removed: true, WasMember: true}),
		"erase":            window(flow.Config{Role: "kiosk", Belongs: true, Removed: true, WasMember: true}, press("next"), press("erase_data")),
		"erased":           window(flow.Config{Role: "desk", Belongs: true, Removed: true}, press("erase_data"), press("erase_now"), flow.Erased{}),
		"closed":           window(flow.Config{Role: "kiosk", Belongs: true, Removed: true}),
		"stopped":          window(flow.Config{Belongs: true, Stopped: true}),
		"join":             join(),
		"join-desk":        window(flow.Config{Role: "desk"}, lesznowola),
		"digits-desk":      window(flow.Config{Role: "desk"}, write("code", "7KF"), press("next"), flow.CompareDigits{Digits: "482913"}),
		"nobody":           window(flow.Config{Role: "kiosk"}, flow.Discovered{}, press("next")),
		"joining":          join(press("next")),
		"digits":           join(press("next"), flow.CompareDigits{Digits: "482913"}),
		"digits-timed-out": waitingKiosk(slices.Repeat([]flow.Msg{flow.MembershipChecked{}}, 120)...),
		"interrupted":      window(flow.Config{Role: "kiosk", WasJoining: true, Version: "0.3.540 (9beb424, 2026-11-20)"}, lesznowola),
		"joined":           join(press("next"), flow.Joined{Name: "Biletomat przy wejściu", Role: "kiosk"}),
		"wrong-code":       join(press("next"), flow.Failed{Reason: "joining.wrong_code"}),
		"wrong-address":    join(write("address", "urzad.example.pl 17411"), press("next")),
		"other-data":       window(flow.Config{Role: "kiosk", Belongs: true}, lesznowola, write("code", "7KF2MQX4D"), press("next")),
		"no-office":        window(flow.Config{Role: "desk"}, write("code", "7KF2MQX4D"), press("next"), flow.Failed{Reason: "joining.nobody_there"}),
		"nobody-there":     join(press("next"), flow.Failed{Reason: "joining.nobody_there"}),
		"by-key":           byKey(),
		"by-key-stands":    byKey(press("next"), standsStill),
		"by-key-older":     byKey(press("next"), flow.NeedsUpgrade{Older: standsStill.Silent}),
		"by-key-done":      byKey(press("next"), admitted),
		"restore":          restore(),
		"restore-none":     window(flow.Config{}, pick("restore"), flow.BackupsFound{}, write("path", "/media/anna"), press("next"), flow.BackupsFound{In: "/media/anna"}),
		"restore-key":      restore(pick(backups.Files[0].Path), write("secret", key)),
		"reading":          unlocked(),
		"restore-typo":     unlocked(flow.Failed{Reason: "rescue.why_typo"}),
		"restore-other":    unlocked(flow.Failed{Reason: "welcome.backup_key"}),
		"restore-torn":     unlocked(flow.Failed{Reason: "welcome.backup_damaged"}),
		"restore-agree":    unlocked(held),
		"restore-aside":    window(flow.Config{Machine: "Sekretariat", Belongs: true}, pick("restore"), backups, pick(backups.Files[0].Path), write("secret", key), press("next"), held),
		"restore-quiet":    unlocked(unanswered()),
		"restore-runs":     unlocked(beside(true)),
		"restore-newer":    unlocked(beside(false)),
		"restore-trial":    unlocked(beside(true), press("trial")),
		"restore-lacks":    unlocked(withoutFiles(), press("trial")),
		"restore-force":    unlocked(beside(true), press("anyway")),
		"lost-kiosk":       window(flow.Config{Role: "kiosk", Lost: true}, lesznowola),
		"lost-desk":        window(flow.Config{Role: "desk", Lost: true}, lesznowola),
		"restoring":        unlocked(held, press("next"), flow.Progress{Percent: 70}),
		"restored":         unlocked(held, press("next"), flow.Restored{}),
		"found":            found(),
		"found-file":       found(lesznowola, page.Chose{ID: "plan", Option: 2}, press("next")),
		"bad-file":         found(page.Chose{ID: "plan", Option: 2}, write("file", "/media/anna/urzad.yaml"), press("next"), badFile),
		"key":              found(press("next"), flow.OfficeCreated{Key: key}, sheet),
		"key-printers":     found(press("next"), flow.OfficeCreated{Key: key}, press(keycopy.PrintID), printers),
		"check":            found(press("next"), flow.OfficeCreated{Key: key}, sheet, press("next"), press("next")),
		"founded":          window(flow.Config{Office: "Urząd Gminy Lesznowola", Key: key, Random: 7}, press("next"), write("group_a", "6YSM"), write("group_b", "0Q4R"), press("next"), flow.Finished{}, write("manager", "Zofia Żółkiewska"), write("pin", "735281")),
		"key-delete":       found(press("next"), flow.OfficeCreated{Key: key}, sheet, press(keycopy.DeleteID)),
		"key-left":         found(press("next"), flow.OfficeCreated{Key: key}, press("back"), press("back")),
		"key-anew":         window(flow.Config{Machine: "Sekretariat", Office: "Urząd Gminy Lesznowola", Key: key}),
	}
}

func inLanguage(m flow.Model, lang string) flow.Model {
	for m.Page().Lang != lang {
		m, _ = flow.Update(m, page.Pressed{ID: page.LanguageID})
	}
	return m
}

func TestPictures(t *testing.T) {
	for name, m := range scenes() {
		w := pagetest.Open(t, widgets.Day, 1100, 720)
		for _, lang := range pagetest.Languages {
			w.CheckGolden(t, name+"-"+lang, inLanguage(m, lang).Page())
		}
		w = pagetest.Open(t, widgets.Contrast, 1100, 720)
		m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
		w.CheckGolden(t, name+"-contrast", m.Page())
	}
}

// This includes objects that were created earlier and were hidden when the palette changed. A page with a frame
// sets its own colours.
func TestContrastReachesEveryPageForFingers(t *testing.T) {
	all := scenes()
	maps.DeleteFunc(all, func(_ string, m flow.Model) bool { return m.Page().Frame != nil })
	pages, want := map[string]page.Page{}, map[string]string{}
	for name, m := range all {
		m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
		fresh := pagetest.Open(t, widgets.Contrast, 1100, 720)
		fresh.Show(m.Page())
		pages[name], want[name] = m.Page(), golden.Layout(fresh.Canvas)
	}
	w := pagetest.OpenAsAProgram(t, widgets.Day, 1100, 720)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		w.Show(all[name].Page())
	}
	w.Recolour(widgets.Contrast)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		// Two scenes of one page would share what is selected on it.
		w.Show(page.Page{Name: "another", Left: []page.Block{{Kind: page.List, Rows: []page.Row{{ID: "another"}}}}})
		w.Show(pages[name])
		if changes := golden.Changes(want[name], golden.Layout(w.Canvas)); changes != "" {
			t.Errorf("%s differs from a window that was opened in high contrast:\n%s", name, changes)
		}
	}
}

// Pages fit the minimum window size and a portrait kiosk.
func TestPagesFit(t *testing.T) {
	for name, m := range scenes() {
		for _, size := range []fyne.Size{{Width: 1100, Height: 720}, {Width: 1000, Height: 680}, {Width: 1080, Height: 1920}, {Width: 720, Height: 1280}} {
			w := pagetest.Open(t, widgets.Day, size.Width, size.Height)
			check := w.Check
			if size.Width < 1000 {
				check = w.CheckLayout // the narrowest kiosk cuts the names in the list of offices
			}
			for _, lang := range pagetest.Languages {
				check(t, name+" "+lang, inLanguage(m, lang).Page())
			}
		}
	}
}

// unasked stands for a kiosk's questions, which their own package pictures.
func unasked(page.Preferences, bool) (flow.DeviceSetup, []flow.ForDevice) {
	return openQuestions{}, nil
}

// openQuestions are never answered or drawn.
type openQuestions struct{ flow.DeviceSetup }

func (openQuestions) IsAsking() bool { return true }

func waitingKiosk(msgs ...flow.Msg) flow.Model {
	code := []flow.Msg{write("code", "7KF"), press("next"), flow.CompareDigits{Digits: "482913"}}
	return window(flow.Config{Role: "kiosk", AskDevice: unasked}, append(code, msgs...)...)
}

func TestAKeyThatChangesThePictureIsHeard(t *testing.T) {
	pages := map[string]page.Page{}
	for name, m := range scenes() {
		pages[name] = m.Page()
	}
	pagetest.CheckKeysAreHeard(t, pages)
}
