package table

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"okienko/office/signage"
)

// shown writes a grid with | between cells and / between rows.
func shown(g signage.Grid) string {
	rows := []string{strings.Join(g.Header, "|")}
	for _, r := range g.Rows {
		rows = append(rows, strings.Join(r, "|"))
	}
	return strings.Join(rows, " / ")
}

var layouts = map[string]struct{ file, want string }{
	"titles":          {"Budżet gminy\nStan na:;1.10.2026\n\nDział;Plan\nOświata;5\n", "Dział|Plan / Oświata|5"},
	"title in two":    {"Budżet;2026\nDział;Plan;Wykonanie\nOświata;5;4\n", "Dział|Plan|Wykonanie / Oświata|5|4"},
	"margins":         {";;;\n;Dział;;Plan\n;;;\n;Oświata;;5\n", "Dział|Plan / Oświata|5"},
	"no corner":       {";2025;2026\nZgony;5;6\nŚluby;7;8", "|2025|2026 / Zgony|5|6 / Śluby|7|8"},
	"two and corner":  {";2026\nZgony;5\nŚluby;7", "|2026 / Zgony|5 / Śluby|7"},
	"words only":      {";Sala;Kto\nTaniec;duża;dzieci\nChór;mała;dorośli", "|Sala|Kto / Taniec|duża|dzieci / Chór|mała|dorośli"},
	"stacked":         {";Plan;Plan\nDział;stary;nowy\nDrogi;5;6", "Dział|Plan stary|Plan nowy / Drogi|5|6"},
	"stray remark":    {"A;B\n\nx;y;uwaga\nx;1\nz;2", "A|B| / x|y|uwaga / x|1| / z|2|"},
	"thin end":        {"A;B;C;D\nx;1;2;3\n\nSport\ny;4", "A|B|C|D / x|1|2|3 / Sport||| / y|4||"},
	"groups and sums": {"Dział;Plan;Stan\nOświata\nSzkoły;5;4\n\nRazem;;4\n\nŹródło: GUS\nBez dotacji", "Dział|Plan|Stan / Oświata|| / Szkoły|5|4 / Razem||4"},
	"header again":    {"A;B\nx;1\nA;B\ny;2", "A|B / x|1 / y|2"},
	"doubled returns": {"Wieś;Ile\r\r\nŁazy;1\r\r\nMagdalenka\r\r\n", "Wieś|Ile / Łazy|1 / Magdalenka|"},
	"quoted title":    {"Sala;Tytuł\nduża;\"Lalka\" Prusa\nmała;\"Kot\nhol;Film \"Rejs\"", `Sala|Tytuł / duża|"Lalka" Prusa / mała|"Kot / hol|Film "Rejs"`},
	"open quote":      {"Sala;Co;Ile\nduża;\"Kot;5\nmała;Pies;6\nhol;Ekran 55\";7", `Sala|Co|Ile / duża|"Kot|5 / mała|Pies|6 / hol|Ekran 55"|7`},
	"list in a cell":  {"Co;Dokumenty\nUlga;\"wniosek\ndowód; zdjęcie\"", "Co|Dokumenty / Ulga|wniosek dowód; zdjęcie"},
	"as typed":        {"Co;Dni;Rozdział;Od\nBio;12;60016;7.05\nSzkło;4,18;=\"01010\";8.00", "Co|Dni|Rozdział|Od / Bio|12|60016|7.05 / Szkło|4,18|01010|8.00"},
	"spaced commas":   {"Wieś, Ile\nŁazy, 5\nWola, 7", "Wieś|Ile / Łazy|5 / Wola|7"},
	"ditto marks":     {"A\tB\tC\nx\t\"\t8\ny\t\"\t\"\nz\tw\t\"", `A|B|C / x|"|8 / y|"|" / z|w|"`},
	"only hours":      {"Środa;8.00-16.00\nPiątek;8.00-15.00", "| / Środa|8.00-16.00 / Piątek|8.00-15.00"},
	"two lines":       {"A,B\r\"raz\rdwa\",1\r", "A|B / raz dwa|1"},
}

func parse(data []byte, columns []string) (Table, error) {
	return Read(data, columns, signage.Reading{})
}

func TestTheTableIsFound(t *testing.T) {
	for name, c := range layouts {
		if got, err := parse([]byte(c.file), nil); shown(got.Grid) != c.want || err != nil {
			t.Errorf("%s: got %q, %v; want %q", name, shown(got.Grid), err, c.want)
		}
	}
}

func TestNumbers(t *testing.T) {
	// A heading and the cells below it, and their values with their unit and notes.
	for written, want := range map[string]string{
		"Ile|1 234,50|-0,5|− 7|(12)|3-":    "1234.5|-0.5|-7|-12|-3",
		"Ile|1\u00a0234|1'000|1,2E+03":     "1234|1000|1200",
		"Ile|1.234|1.234.567":              "1234|1234567",
		"Ile|1,234|1,234.5|.5":             "1234|1234.5|0.5",
		"Ile|1.234|0.125":                  "1.234|0.125",
		"Ile|1.613|379":                    "1613|379!thousands",
		"Ile|1,613|379":                    "1.613|379!fraction",
		"Ile|1 200,50 zł|-3 zł|17":         "1200.5|-3|17zł",
		"Ile|412,5 t|7 ton|80 kg":          "412.5|7|t!unread",
		"Ile|1,5 mln zł|3,2":               "1500000|zł!unread",
		"Udział %|12,5%|7 %":               "12.5|7%",
		`Agent|007|1 234|="010"`:           "",
		"Telefon|601 234 567|22 708 91 01": "",
		"Kiedy|1.10.2026|8:30|05-506":      "",
		"Gdzie|parter|piętro|3,4":          "",
	} {
		var file string
		for i, text := range strings.Split(written, "|") {
			file += fmt.Sprintf("w%d;%s\n", i, text)
		}
		found, err := parse([]byte(file), nil)
		if err != nil {
			t.Fatal(written, err)
		}
		c := found.Grid.Columns[1]
		if got := strings.Join(c.Values, "|") + c.Unit + noted(found); got != want {
			t.Errorf("%s became %s, want %s", written, got, want)
		}
	}
}

func TestOtherColumnsSettleADoubt(t *testing.T) {
	found, err := parse([]byte("A;B;C\nx;1.613;2.5\n"), nil)
	if got := charted(found); got != "[B|C] x 1.613 2.5" {
		t.Errorf("got %s, %v, want [B|C] x 1.613 2.5", got, err)
	}
}

func TestColumnsAreChosenByName(t *testing.T) {
	file := []byte("a;b;c;d;e;f;Województwo;liczba_zgonow\n1;2;3;4;5;6;łódzkie;7\n")
	if got, err := parse(file, []string{"Liczba zgonów", "wojewodztwo"}); shown(got.Grid) != "liczba_zgonow|Województwo / 7|łódzkie" || err != nil {
		t.Errorf("got %q, %v, want the two named columns", shown(got.Grid), err)
	}
	_, err := parse(file, []string{"a", "powiat"})
	if missing, ok := errors.AsType[*MissingColumn](err); !ok || missing.Name != "powiat" || len(missing.Header) != 8 {
		t.Errorf("got %v, want a MissingColumn for powiat, with 8 headings", err)
	}
}

func TestWhatIsPastTheLimitsIsCut(t *testing.T) {
	for file, want := range map[string]string{
		"a;b\n" + strings.Repeat("x;1\n", signage.MaxRows+1):             "!long",
		"a;b\n" + strings.Repeat("x;1\n", 70) + "Razem;70":               "!long!unequal",
		"a;b\n" + strings.Repeat(strings.Repeat("x", 2100)+";1\n", 2200): "!shortened!long",
		strings.Repeat("a;", 120) + "\n" + strings.Repeat("1;", 120):     "!wide!spare",
	} {
		if got, err := parse([]byte(file), nil); noted(got) != want || err != nil || (signage.Data{Table: got.Grid, Notes: got.Notes}).Wrong() != "" {
			t.Errorf("got %s, %v; want %s", noted(got), err, want)
		}
	}
}

func TestWhatIsNoTable(t *testing.T) {
	for file, want := range map[string]error{
		"": ErrNoTable, "a;b\n": ErrNoTable, "raz\ndwa\n": ErrNoTable, "{\"a\":1,\n\"b\":2,\n\"c\":3}": ErrNoTable, "a;b\n\x00;1": ErrNoTable,
		"UWAGA\nWójt informuje, że kasa nie działa\nProsimy o przelewy, dziękujemy":                        ErrNoTable,
		"Drodzy Mieszkańcy,\nw środę, 6 maja, kasa jest zamknięta.\nWpłaty, także gotówką, przyjmie bank.": ErrNoTable,
		"PK\x03\x04torn": ErrWorkbook, strings.Repeat("a", maxBytes+1): ErrTooLarge,
	} {
		if _, err := parse([]byte(file), nil); !errors.Is(err, want) {
			t.Errorf("%.20q: %v, want %v", file, err, want)
		}
	}
}

// expenses returns a workbook with a cover sheet, and a table that has merged cells, number
// formats, a hidden column and a hidden row.
func expenses(t testing.TB) []byte {
	const name = "Dane"
	book := excelize.NewFile()
	from1904 := true
	_, err := book.NewSheet(name)
	errs := []error{err, book.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &from1904}), book.SetCellValue("Sheet1", "A1", "Okładka")}

	for i, r := range [][]any{
		{"Wydatki"},
		{"Dział", "Dzień", "2026", nil, "Tajne", "Konto", "Kurs"},
		{nil, nil, "Plan", "Udział"},
		{"Oświata", 39082, 1234567.891, 0.125, "x", 7, 1.613},
		{nil, 39083, "1 200,5", 1, "x", 12, 2},
		{"Ukryty", 39084, 1, 1, "x", 1, 1},
	} {
		errs = append(errs, book.SetSheetRow(name, fmt.Sprint("A", i+1), &r))
	}

	code := "000"
	for column, style := range map[string]excelize.Style{"B": {NumFmt: 14}, "C": {NumFmt: 4}, "D": {NumFmt: 10}, "F": {CustomNumFmt: &code}} {
		id, err := book.NewStyle(&style)
		errs = append(errs, err, book.SetCellStyle(name, column+"4", column+"5", id))
	}

	for _, r := range []string{"A1:G1", "A2:A3", "C2:D2", "A4:A5"} {
		errs = append(errs, book.MergeCell(name, r[:2], r[3:]))
	}
	errs = append(errs, book.SetColVisible(name, "E", false), book.SetRowVisible(name, 6, false))

	file, err := book.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestAWorkbookIsReadAsExcelShowsIt(t *testing.T) {
	found, err := parse(expenses(t), nil)
	want := "Dział|Dzień|2026 Plan|2026 Udział|Konto|Kurs / Oświata|01.01.2011|1 234 567,89|12,50%|007|1,613 / Oświata|02.01.2011|1 200,5|100,00%|012|2"
	if got := shown(found.Grid); got != want || noted(found) != "!hidden_rows!hidden_columns" || err != nil {
		t.Errorf("got  %s, %v\nwant %s", got, err, want)
	}
}

// packed returns a workbook whose sheets all show the same rows, and whose one shared text has a length.
func packed(t *testing.T, sheets int, rows string, length int) []byte {
	var list string
	for i := range sheets {
		list += fmt.Sprintf(`<sheet name="s%d" sheetId="%[1]d" r:id="a"/>`, i+1)
	}

	const relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for name, text := range map[string]string{
		"_rels/.rels":                `<Relationships><Relationship Type="` + relations + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Target="worksheets/sheet1.xml"/></Relationships>`,
		"xl/workbook.xml":            `<workbook xmlns:r="` + relations + `"><sheets>` + list + `</sheets></workbook>`,
		"xl/worksheets/sheet1.xml":   `<worksheet><sheetData>` + rows + `</sheetData></worksheet>`,
		"xl/sharedStrings.xml":       `<sst><si><t>` + strings.Repeat("a", length) + `</t></si></sst>`,
	} {
		const main = ` xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
		text = strings.NewReplacer("<workbook", "<workbook"+main, "<sst", "<sst"+main,
			"<Relationships", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"`).Replace(text)
		part, err := archive.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(part, text)
	}
	archive.Close()
	return file.Bytes()
}

func TestASmallWorkbookThatRepeatsMuchIsRefused(t *testing.T) {
	const limit = 256 << 10
	const text, numbers = `<c t="s"><v>0</v></c>`, `<row><c><v>1</v></c><c><v>2</v></c></row>`
	row := func(cells int) string { return "<row>" + strings.Repeat(text, cells) + "</row>" }
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"a modest one":      {packed(t, 3, row(2)+numbers, 1000), nil},
		"unpacked":          {packed(t, 1, numbers, limit), ErrTooLarge},
		"a text in a row":   {packed(t, 1, row(300), 1000), ErrTooLarge},
		"a text in columns": {packed(t, 1, strings.Repeat(row(10), 100), 1000), ErrTooLarge},
		"a sheet":           {packed(t, 10, row(2)+numbers, 1), ErrTooLarge},
	} {
		if _, err := readWorkbook(c.file, limit, localeOf("")); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range layouts {
		f.Add([]byte(c.file), "")
	}
	f.Add([]byte("a;b\n-1 234,5 zł;(1.2e3)"), "b a")
	f.Add(expenses(f), "")
	f.Fuzz(func(t *testing.T, data []byte, columns string) {
		got, err := parse(data, strings.Fields(columns))
		if (signage.Data{Table: got.Grid, Notes: got.Notes}).Wrong() != "" || (err == nil) != (len(got.Grid.Rows) > 0) {
			t.Errorf("got %+v, %v, want a valid grid with rows, or an error", got.Grid, err)
		}
	})
}

func TestRowsThatAQuoteMayHaveJoinedAreNamed(t *testing.T) {
	for file, want := range map[string]string{
		"Sala;Co;Ile\nduża;\"Kot\nhol;Ekran 55\";7": "!joined",
		layouts["list in a cell"].file:              "",
	} {
		if got, err := parse([]byte(file), nil); noted(got) != want || err != nil {
			t.Errorf("%q: notes %q, %v, want %q", file, noted(got), err, want)
		}
	}
}
