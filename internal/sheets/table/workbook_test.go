package table

import (
	"os"
	"testing"

	"okienko/office/signage"
)

func TestFormatsArePolish(t *testing.T) {
	const day = 46392.75 // 5 January 2027, 18:00
	const scaled = `[>=1000000]0.0,," mln zł";[>=1000]0," tys. zł";0" zł"`
	for _, c := range []struct {
		value      float64
		code, want string
	}{
		{1000, `#,##0.00\ "zł"`, "1 000,00 zł"}, {-1.005, `#,##0.00\ [$zł-415];[Red]\-#,##0.00\ [$zł-415]`, "-1,01 zł"}, {-3, "0;[Red]0", "-3"},
		{0, `_-* #,##0_-;\-* #,##0_-;_-* "-"??_-`, "-"}, {12500000, `0.0,," mln"`, "12,5 mln"}, {1204, `0" os."`, "1204 os."},
		{450, scaled, "450 zł"}, {1000, scaled, "1 tys. zł"}, {1250000, scaled, "1,3 mln zł"}, {-20, scaled, "-20 zł"},
		{2.0 / 3, "General", "0,667"}, {0.1 + 0.2, "General", "0,3"}, {4.3125, "General", "4,3125"}, {10, "000", "010"},
		{day, `[$-F800]dddd\,\ mmmm\ dd\,\ yyyy`, "wtorek, 5 stycznia 2027"}, {day, builtInFormats[17], "sty 27"}, {day, "mmmm yyyy", "styczeń 2027"},
		{day, "m/d/yy h:mm AM/PM", "05.01.2027 18:00"}, {day, `d.mm.yyyy" r."`, "5.01.2027 r."},
	} {
		if got := cellOf(localeOf("").formatNumber(c.value, c.code, "", false)).text; got != c.want {
			t.Errorf("%v as %s is %q, want %q", c.value, c.code, got, c.want)
		}
	}
}

func TestTheDatesOfAStrictWorkbookFollowTheirFormat(t *testing.T) {
	w := workbookReader{locale: localeOf("")}
	for _, c := range []struct{ stored, code, want string }{
		{"15:59:59.9999999999968050", "hh:mm", "16:00"},
		{"09:00:00", "h:mm", "9:00"},
		{"09:00:00", "[h]:mm", "09:00"},
		{"2027-01-05", "d mmmm yyyy", "5 stycznia 2027"},
		{"2027-01-05", "General", "05.01.2027"},
		{"2027-01-05T23:59:59.99999Z", builtInFormats[22], "06.01.2027 00:00"},
		{"1899-12-31T07:30:00", "h:mm", "7:30"},
		{"wkrótce", "h:mm", "wkrótce"},
	} {
		w.styles = []cellStyle{{format: c.code}}
		if got, _ := w.readCell(storedCell{Type: "d", Value: c.stored}, c.stored); got.text != c.want {
			t.Errorf("%s as %s is %q, want %q", c.stored, c.code, got.text, c.want)
		}
	}
}

func TestAWorkbookSavedByLibreOffice(t *testing.T) {
	file, err := os.ReadFile("testdata/libreoffice.xlsx")
	if err != nil {
		t.Fatal(err)
	}
	book, err := Open(file)
	if err != nil {
		t.Fatal(err)
	}
	for sheet, want := range map[string]string{
		"Budżet":  "progress[Wydatki Plan zł|Wydatki Wykonanie zł] Oświata 148000500 112400000; >– Szkoły 90000000 70000000; Drogi 52300000 31900000; =Ogółem 200300500 144300000 !hidden_rows",
		"Fundusz": "[Kwota zł] Łazy 61000; (2) Łazy _; Wola 1400",
		"Ludność": "[Osoby] 2025 35480; 2026 36900",
	} {
		if got, err := book.Table(nil, signage.Reading{Sheet: sheet}); charted(got) != want {
			t.Errorf("%s: %v\n got %s\nwant %s", sheet, err, charted(got), want)
		}
	}
	for sheet, want := range map[string]string{
		"":         "Kto|Pon|Wt|Śr / Wójt|8:00-15:30|8:00-15:30|8:00-15:30 / Radca|12-14|nie|nie!hidden_rows!struck", // the open one
		"Zebrania": "Wieś|Dzień|Godz.|Wybory / Łazy|5 stycznia 2027|18:30|PRAWDA",
	} {
		if got, err := book.Table(nil, signage.Reading{Sheet: sheet}); shown(got.Grid)+noted(got) != want {
			t.Errorf("%s: %v\n got %s\nwant %s", sheet, err, shown(got.Grid)+noted(got), want)
		}
	}
	if _, err := book.Table(nil, signage.Reading{Sheet: "2031"}); err == nil {
		t.Error("another sheet stood in for one that is gone")
	}
}
