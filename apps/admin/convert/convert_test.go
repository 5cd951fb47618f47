package convert

import (
	"archive/zip"
	"bytes"
	"context"
	"image"
	"image/color"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/signage/media"
	"okienko/internal/text/i18n"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func save(t testing.TB, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// imported reads data under a name that says nothing about it.
func imported(t *testing.T, data []byte) Imported {
	t.Helper()
	got, err := Import(t.Context(), save(t, "plik.txt", data), time.UTC, nil)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func notes(i Imported) string {
	var keys []string
	for _, n := range i.Notes {
		keys = append(keys, strings.TrimPrefix(n.Key, "convert.note_"))
	}
	return strings.Join(keys, " ")
}

func decoded(t *testing.T, file Converted) image.Image {
	t.Helper()
	picture := must(media.DecodePicture(file.Bytes))
	if size := picture.Bounds().Size(); size != image.Pt(file.Width, file.Height) {
		t.Errorf("a picture of %v is said to be %d×%d", size, file.Width, file.Height)
	}
	return picture
}

var (
	red   = color.RGBA{255, 0, 0, 255}
	blue  = color.RGBA{0, 0, 255, 255}
	white = color.RGBA{255, 255, 255, 255}
	black = color.RGBA{0, 0, 0, 255}
)

func near(a color.Color, b color.RGBA) bool {
	c := color.RGBAModel.Convert(a).(color.RGBA)
	apart := func(x, y uint8) uint8 { return max(x, y) - min(x, y) }
	return max(apart(c.R, b.R), apart(c.G, b.G), apart(c.B, b.B), apart(c.A, b.A)) <= 8
}

// refused checks that the explanation has a key, and names the file in every language.
func refused(t *testing.T, err error, name string, want failure) {
	t.Helper()
	if err == nil {
		t.Fatalf("%s was accepted, want %s", name, want)
	}
	text := ErrorText(err)
	if text.Key != string(want) {
		t.Errorf("%v is explained by %s, want %s", err, text.Key, want)
	}
	for _, l := range i18n.Languages {
		if said := i18n.Localize(l.Code, text); !strings.Contains(said, name) || strings.Contains(said, "…") {
			t.Errorf("%s is explained as %q, want a whole text that names the file", name, said)
		}
	}
}

// Each file is just past the limit that its refusal states.
func TestARefusalForSizeStatesTheLimit(t *testing.T) {
	for name, c := range map[string]struct {
		head  string
		size  int64 // zeros follow the head
		limit string
	}{
		"a.pdf": {"%PDF-1.4\n", 200<<20 + 1, "200"},
		"a.gif": {"GIF89a\x71\x17\xf8\x2a\x00\x00\x00", 20, "66"}, // 6,001 by 11,000 pixels
		"a.svg": {`<svg xmlns="http://www.w3.org/2000/svg">`, 20<<20 + 1, "20"},
		"a.csv": {strings.Repeat("a;b\n", headBytes), 20<<20 + 1, "20"},
		"a.ics": {"BEGIN:VCALENDAR\r\n", 8<<20 + 1, "8"},
		"a.srt": {"1\n00:00:01,000 --> 00:00:02,000\na\n", 4<<20 + 1, "4"},
	} {
		path := save(t, name, []byte(c.head))
		if err := os.Truncate(path, c.size); err != nil {
			t.Fatal(err)
		}
		_, err := Import(t.Context(), path, time.UTC, nil)
		if err == nil {
			t.Fatalf("%s was accepted, want it refused", name)
		}
		for _, l := range i18n.Languages {
			if said := i18n.Localize(l.Code, ErrorText(err)); !slices.Contains(strings.Fields(said), c.limit) {
				t.Errorf("%s is refused with %q, want the limit of %s", name, said, c.limit)
			}
		}
	}
}

func TestWhatCannotBeShownIsRefusedWithARemedy(t *testing.T) {
	image.RegisterFormat("trips", "\x89PNG, but not", nil, func(io.Reader) (image.Config, error) { panic("index out of range") })
	withOffice(t)
	var letter bytes.Buffer
	archive := zip.NewWriter(&letter)
	must(must(archive.Create("word/document.xml")).Write([]byte("<document/>")))
	archive.Close()
	for name, c := range map[string]struct {
		data string
		want failure
	}{
		"empty.jpg":   {"", emptyFile},
		"iphone.jpg":  {"\x00\x00\x00\x18ftypheic\x00\x00\x00\x00mif1", phonePicture},
		"logo.svg":    {"<?xml version=\"1.0\"?>\n<svg></svg>", saveAsPNG},
		"torn.png":    {"\x89PNG\r\n\x1a\n\x00\x00", damagedPicture},
		"trips.png":   {"\x89PNG, but not", damagedPicture},
		"huge.gif":    {"GIF89a\x00\x20\x00\x20\x00\x00\x00", "convert.many_pixels"},
		"song.mp3":    {"ID3\x03\x00\x00", soundOnly},
		"letter.docx": {letter.String(), pasteText},
		"old.xls":     {"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", damagedFile},
		"setup.exe":   {"MZ\x90\x00\x03\x00", unknownFormat},
		"page.csv":    {"<html>a,b\nc,d\n</html>", unknownFormat},
		"note.txt":    {"Zapraszamy\nna koncert\n", unknownFormat},
		"nobody.vcf":  {"BEGIN:VCARD\nEND:VCARD\n", noContacts},
		"past.ics":    {event("DTSTART:20010101T100000"), noEvents},
		"endless.ics": {event(slices.Repeat([]string{"DTSTART:20200101T100000\r\nRRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30"}, 100)...), endlessCalendar},
		"torn.ics":    {event("DTSTART:jutro"), damagedCalendar},
	} {
		_, err := Import(t.Context(), save(t, name, []byte(c.data)), time.UTC, nil)
		refused(t, err, name, c.want)
	}
}

func TestFilesThatCannotBeRead(t *testing.T) {
	large := save(t, "large.png", []byte("\x89PNG"))
	if err := os.Truncate(large, maxBytes+1); err != nil {
		t.Fatal(err)
	}
	folder := filepath.Dir(large)
	for path, want := range map[string]failure{large: tooLarge, folder: notAFile, filepath.Join(folder, "gone.pdf"): "convert.gone"} {
		_, err := Import(t.Context(), path, time.UTC, nil)
		refused(t, err, filepath.Base(path), want)
	}
	ctx, stop := context.WithCancel(t.Context())
	stop()
	_, err := Import(ctx, save(t, "a.csv", []byte("a;b\n1;2")), time.UTC, nil)
	refused(t, err, "a.csv", "convert.cancelled")
}

func TestATableIsNamedAfterItsFile(t *testing.T) {
	got := must(Import(t.Context(), save(t, "Budżet_2027.v2.csv", []byte("BMI;Kwota\n"+strings.Repeat("a;1.613\n", 61))), time.UTC, nil))
	if got.Kind != signage.Table || got.Title != "Budżet 2027.v2" || got.Data.Table.Rows[0][1] != "1.613" || len(got.Book) != 1 {
		t.Errorf("got %+v, want a table with its title, its numbers and one sheet", got)
	}
}

func event(starts ...string) string {
	text := "BEGIN:VCALENDAR\r\n"
	for _, start := range starts {
		text += "BEGIN:VEVENT\r\nSUMMARY:Koncert\r\n" + start + "\r\nEND:VEVENT\r\n"
	}
	return text + "END:VCALENDAR\r\n"
}

func TestCalendarsSayWhatIsLeftOut(t *testing.T) {
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.FixedZone("", 3600))
	const start = "DTSTART:20270102T180000"
	for text, want := range map[string]string{
		event(start):                          "",
		event(start, "DTSTART:jutro"):         "feeds.note_unread_event",
		event(start + "\r\nRRULE:FREQ=DAILY"): "series",
	} {
		got := must(readCalendar([]byte(text), "", now))
		if notes(got) != want || !got.Data.Events[0].From.Time().Equal(now.Add(42*time.Hour)) {
			t.Errorf("%s: got notes %q and the first event %+v, want notes %q and an event in 42 hours", text, notes(got), got.Data.Events[0], want)
		}
	}
}

const cards = "\ufeffBEGIN:VCARD\r\nVERSION:3.0\r\nFN:Referat Podatków\\, Opłat\r\n  i Egzekucji\r\nORG:Urząd Gminy;Finanse\r\n" +
	"TEL;TYPE=WORK,FAX:22 000 00 09\r\nTEL;TYPE=CELL:600 000 000\r\nitem1.TEL;type=work:22 000 00 01\r\n" +
	"EMAIL;TYPE=HOME:dom@example.org\r\nEND:VCARD\r\n" +
	"BEGIN:VCARD\r\nVERSION:2.1\r\nN;CHARSET=ISO-8859-2;ENCODING=QUOTED-PRINTABLE:=A6wietlica;=\r\nNasza;;;\r\n" +
	"TITLE;QUOTED-PRINTABLE:Zaj=C4=99cia=\r\n dla dzieci\r\nTEL;HOME:600 000 001\r\nEND:VCARD\r\n" +
	"begin:vcard\r\nVERSION:4.0\r\nTEL;VALUE=uri;TYPE=\"voice,work\":tel:+48220000002\r\nEMAIL:gok@example.org\r\nend:vcard\r\n"

func TestCardsGiveWhatSuitsAPublicScreen(t *testing.T) {
	got := imported(t, []byte(cards))
	want := []signage.Contact{
		{Name: "Referat Podatków, Opłat i Egzekucji", Role: "Urząd Gminy, Finanse", Phone: "22 000 00 01"},
		{Name: "Nasza Świetlica", Role: "Zajęcia dla dzieci"},
		{Name: "gok@example.org", Phone: "+48220000002", Mail: "gok@example.org"},
	}
	if got.Kind != signage.Contacts || !slices.Equal(got.Data.Contacts, want) {
		t.Errorf("got %+v, want the contacts %+v", got, want)
	}
	if many := imported(t, []byte(strings.Repeat(cards, 21))); len(many.Data.Contacts) != signage.MaxEntries || notes(many) != "private contacts" {
		t.Errorf("got %d contacts and notes %q, want %d and both notes", len(many.Data.Contacts), notes(many), signage.MaxEntries)
	}
}

func FuzzContacts(f *testing.F) {
	f.Add([]byte(cards))
	f.Fuzz(func(t *testing.T, data []byte) {
		if got, _ := readContacts(data, ""); got.Data.Wrong() != "" {
			t.Errorf("got data past the limits: %+v", got.Data)
		}
	})
}

func TestACalendarWithoutAZoneIsInTheGivenOne(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		zone := time.FixedZone("office", 5*3600+1800)
		day := time.Now().AddDate(0, 0, 7).Format("20060102")
		text := "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nSUMMARY:Koncert\nDTSTART:" + day + "T180000\nEND:VEVENT\nEND:VCALENDAR\n"
		got := must(Import(t.Context(), save(t, "a.ics", []byte(text)), zone, nil))
		if at := got.Data.Events[0].From.Time().In(zone).Format("15:04"); at != "18:00" {
			t.Errorf("the event begins at %s, want 18:00", at)
		}
	})
}

func TestTitles(t *testing.T) {
	for name, want := range map[string]string{
		"święto_plonów.pdf": "Święto plonów", "2027 ferie.pdf": "2027 ferie", "Skansen 2027.jpg": "Skansen 2027", ".jpg": "",
		"IMG_2034.JPG": "", "skan_0012.pdf": "", "20261224_181500.jpg": "", "IMG-20261224-WA0003.jpg": "", "Zrzut ekranu 2026-12-24 181500.png": "",
	} {
		if got := titleOf(name); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}
