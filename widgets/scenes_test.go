package widgets_test

import (
	"testing"

	. "okienko/widgets"

	"okienko/test/kit/golden"
)

// The scenes combine widgets as the apps do, for reviewing spacing, weight and the two motifs. The
// per-widget pictures show what broke.

func TestKioskScene(t *testing.T) {
	contrastState := map[string]string{"day": "wyłączony", "contrast": "włączony"}
	for _, palette := range []string{"day", "contrast"} {
		mark := NewLogo(LogoView{Name: "okienko", Office: "Urząd Gminy Lesznowola"})
		title := NewParagraph("W jakiej sprawie przychodzisz?", TextStyle{Size: 46, Bold: true, Colour: Foreground})
		tile := func(v ServiceTileView) *ServiceTile {
			v.Size = 28
			return serviceTile(v, nil)
		}
		golden.Picture(t, "scene-kiosk-"+palette, picture(t, palette, 1080, 1280,
			spot{mark, 48, 40, 460, 76},
			spot{NewClock("10:42", "wtorek, 3 marca"), 732, 40, 300, 76},
			spot{title, 48, 160, 984, 64},
			spot{tile(ServiceTileView{Letter: "A", Label: "Dowody osobiste i ewidencja ludności", Detail: "8 osób czeka, około 25 minut", Focused: true}), 48, 260, 480, 200},
			spot{tile(ServiceTileView{Letter: "B", Label: "Podatki i opłaty lokalne", Detail: "2 osoby czekają"}), 552, 260, 480, 200},
			spot{tile(ServiceTileView{Letter: "C", Label: "Urząd Stanu Cywilnego", Detail: "Dziś nieczynne. Zapraszamy jutro od 8:00", Off: true}), 48, 484, 480, 200},
			spot{tile(ServiceTileView{Letter: "D", Label: "Gospodarka komunalna, odpady i ochrona środowiska", Detail: "Nikt nie czeka"}), 552, 484, 480, 200},
			spot{tile(ServiceTileView{Icon: IconDocument, Label: "Złożenie dokumentów"}), 48, 708, 480, 140},
			spot{tile(ServiceTileView{Icon: IconHand, Label: "Potrzebuję pomocy", Detail: "Ktoś do Ciebie podejdzie"}), 552, 708, 480, 140},
			spot{NewNoticeBand(NoticeView{Weight: Warning, Text: "Kasa jest dziś czynna do 14:00.", Size: 24}), 48, 884, 984, 64},
			spot{NewButton(ButtonView{Kind: Secondary, Icon: IconArrowLeft, Label: "Wróć", Size: 26}, nil), 48, 984, 300, 84},
			spot{NewButton(ButtonView{Kind: Quiet, Icon: IconInfo, Label: "Pomoc", Size: 26}, nil), 390, 984, 300, 84},
			spot{NewButton(ButtonView{Kind: Primary, Icon: IconTicket, Label: "Weź numer", Size: 26}, nil), 732, 984, 300, 84},
			spot{setting(SettingView{Icon: IconContrast, Label: "Kontrast", State: contrastState[palette], On: palette == "contrast", Size: 22}, nil), 48, 1120, 312, 100},
			spot{setting(SettingView{Icon: IconTextSize, Label: "Duże litery", State: "wyłączone", Size: 22}, nil), 384, 1120, 312, 100},
			spot{setting(SettingView{Icon: IconWheelchair, Label: "Niski ekran", State: "włączone", On: true, Size: 22, Focused: true}, nil), 720, 1120, 312, 100},
			spot{NewCountdown(), 48, 1250, 984, 10},
		))
	}
}

func TestDeskScene(t *testing.T) {
	for _, palette := range []string{"day", "contrast"} {
		button := func(v ButtonView) *DeskButton { return NewDeskButton(v, nil) }
		waiting := NewQueueList(nil)
		waiting.Set([]LineView{
			{ID: "1", Letter: "A", Number: "A 028", Text: "Dowód osobisty, odbiór", End: "14 min", On: true},
			{ID: "2", Letter: "A", Number: "A 029", Text: "Meldunek", End: "11 min", Icon: IconStar, Detail: "pierwszeństwo"},
			{ID: "3", Letter: "B", Number: "B 104", Text: "Podatek od nieruchomości", End: "9 min", Icon: IconPause, Detail: "odłożony"},
			{ID: "4", Letter: "K", Number: "K 9", Text: "Kasa", End: "2 min", Icon: IconUndo, Detail: "wrócił"},
		})
		golden.Picture(t, "scene-desk-"+palette, picture(t, palette, 1100, 800,
			spot{NewLogo(LogoView{Name: "Stanowisko 3", Office: "Anna Kowalska"}), 32, 24, 400, 60},
			spot{NewClock("10:42", ""), 868, 24, 200, 60},
			spot{NewNumberFrame(NumberFrameView{Number: "A 027", Above: "Przy stanowisku", Lit: true}), 32, 112, 420, 260},
			spot{button(ButtonView{Kind: Primary, Icon: IconArrowRight, Label: "Wezwij następną osobę", Shortcut: "F2"}), 32, 404, 420, 56},
			spot{button(ButtonView{Icon: IconRepeat, Label: "Wezwij ponownie", Shortcut: "F3", Focused: true}), 32, 476, 420, 52},
			spot{button(ButtonView{Icon: IconCheck, Label: "Zakończ", Shortcut: "F4"}), 32, 544, 202, 52},
			spot{button(ButtonView{Icon: IconPause, Label: "Odłóż", Shortcut: "F6"}), 250, 544, 202, 52},
			spot{button(ButtonView{Icon: IconUndo, Label: "Cofnij", Off: true}), 32, 612, 202, 52},
			spot{button(ButtonView{Kind: Danger, Label: "Nie przyszła"}), 250, 612, 202, 52},
			spot{waiting, 484, 104, 592, 256},
			spot{NewField("Nazwa użytkownika", nil), 496, 380, 260, 120},
			spot{fault("Kod"), 796, 380, 260, 120},
			spot{NewChoice("Stanowisko", []string{"1", "2", "3 Kasa", "4 Informacja"}, nil), 496, 520, 572, 90},
			spot{NewNoticeBand(NoticeView{Weight: Alarm, Text: "Drukarka w kiosku nie ma papieru."}), 32, 700, 510, 56},
			spot{NewNoticeBand(NoticeView{Text: "Pracujesz bez sieci. Zmiany zostaną wysłane."}), 558, 700, 510, 56},
		))
	}
}

func fault(label string) *Field {
	f := NewField(label, nil)
	f.SetText("zły kod")
	f.SetSecret(true)
	f.SetFault("To nie jest ten kod.")
	return f
}
