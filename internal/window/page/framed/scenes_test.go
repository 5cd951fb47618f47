package framed_test

import (
	"fmt"
	"strconv"
	"testing"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/framed"
	"okienko/internal/window/pagetest"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// The sample pages and the short constructors that all tests of this package share.

var words = phrase.Literal

func texts(all ...string) (said []phrase.Text) {
	for _, s := range all {
		said = append(said, words(s))
	}
	return said
}

// item returns a button whose ID is its label.
func item(label, key string) screen.Item {
	return screen.Item{ID: label, Label: words(label), Value: key}
}

func primary(label, key string) screen.Item {
	it := item(label, key)
	it.Primary = true
	return it
}

// framing returns a page with a sample frame, and the blocks in its left column.
func framing(blocks ...page.Block) page.Page {
	f := &page.Frame{
		Office: words("Urząd Gminy Lesznowola"), Find: item("Search", "Ctrl+K"), Help: item("Help", "Ctrl+/"), Account: words("Zofia Lewandowska"),
		Footer: []screen.Item{item("Alert", "F1")},
		Menu:   []screen.Item{item("Lock", "Ctrl+L"), item("Larger", "Ctrl++"), item("Smaller", "Ctrl+-"), item("Usual size", "Ctrl+0")},
	}
	for _, name := range []string{"Now", "Statistics", "Services", "People", "Computers"} {
		f.NavItems = append(f.NavItems, page.NavItem{Item: item(name, "")})
	}
	f.NavItems[2].On, f.NavItems[2].Group, f.NavItems[4].Badge = true, words("The office"), 2
	return page.Page{Name: "page", Lang: "en", Title: words("A page"), Help: "page", Frame: f, Left: blocks}
}

// rows returns n rows whose IDs are their numbers. Row on is selected; -1 selects none.
func rows(n, on int) (all []page.Row) {
	names := []string{"Meldunek", "Łowiectwo", "Żłobek", "Lokale", "Zwrot", "Ślub"}
	for i := range n {
		all = append(all, page.Row{
			ID: strconv.Itoa(i), Letter: string(rune('A' + i%6)), Text: words(fmt.Sprint(names[i%6], " ", i)), On: i == on,
			Cells: []page.Cell{{Text: words("Sprawy obywatelskie")}, {Text: words(strconv.Itoa(20 - i%17)), Order: int64(20 - i%17)}},
		})
	}
	return all
}

func services(n, on int) page.Page {
	p := framing(page.Block{
		Kind: page.Table, ID: "table", Filter: true, Rows: rows(n, on), Items: []screen.Item{item("Move up", ""), item("Remove", "F7")},
		Columns: []page.Column{{Header: words("Service")}, {Header: words("Where"), Extra: true}, {Header: words("Minutes"), Number: true}},
	})

	p.Right = []page.Block{
		{Kind: page.Lead, Text: words("Identity card")},
		{Kind: page.Field, ID: "name", Text: words("Name"), Value: "Dowód osobisty", Form: true, Options: texts("Polish", "English", "Ukrainian")},
		{Kind: page.Select, ID: "select", Text: words("Department"), Rows: rows(n, 1), HalfWidth: true},
		{Kind: page.Field, ID: "date", Text: words("From"), Today: "2027-01-31", Empty: words("today"), HalfWidth: true, Hint: words("At the opening.")},
		{Kind: page.Field, ID: "long", Text: words("What to bring"), Multiline: true, Value: "Stary dowód\nJedno zdjęcie"},
		{Kind: page.Choice, ID: "choice", Text: words("Tickets"), Options: texts("Kiosk", "Desk", "Both")},
		{Kind: page.Check, ID: "check", Text: words("Can be booked"), On: true},
		{Kind: page.Fold, ID: "fold", Text: words("Numbers and limits")},
		{Kind: page.Tiles, Items: []screen.Item{{Label: words("Dowód osobisty"), Glyph: "B"}}},
		{Kind: page.Field, ID: "file", Text: words("Form"), Browse: &page.ChooseFile{}, Error: words("There is no such file.")},
	}

	p.LeftShare, p.Subtitle, p.Bar = 0.63, words(strconv.Itoa(n)), words("2 changes not yet applied.")
	p.Header, p.Menu = []screen.Item{item("Import a list…", ""), item("Add a service", "F2")}, []screen.Item{item("Export", ""), item("Compare", "")}
	p.Tabs, p.Buttons = []screen.Item{item("All", ""), item("Series", "")}, []screen.Item{item("Discard", ""), primary("Review and apply", "Ctrl+S")}
	p.Tabs[0].On, p.Keys = true, []screen.Item{item("Back", "Esc")}
	return p
}

// overview returns a dashboard with a note, a table, figures and charts.
func overview() page.Page {
	table := page.Block{Kind: page.Table, ID: "table", Rows: rows(5, -1), Columns: []page.Column{{Header: words("Department")}, {Header: words("Wait")}}}
	heat := page.Block{Kind: page.HeatMap, Text: words("Busy hours"), HalfWidth: true, Sheet: page.SheetData{Headers: texts("", "8", "9", "10")}}
	for i := range table.Rows {
		table.Rows[i].Cells = []page.Cell{{Text: words("20–35 min"), Tone: page.Tone(i % 4)}}
		heat.Sheet.Rows = append(heat.Sheet.Rows, page.SheetRow{Cells: []phrase.Cell{phrase.TextCell(words("Monday")), phrase.CountCell(i), phrase.CountCell(3 * i), {}}})
	}
	p := framing(table)
	p.Top = []page.Block{{Kind: page.Note, Text: words("Opening desk 4 would save about 25 minutes a person."), Items: []screen.Item{item("Why?", ""), primary("Ask for desk 4", "")}}}
	p.Bottom = []page.Block{
		{Kind: page.Stats, ID: "stats", Rows: []page.Row{
			{Text: words("Served today"), End: words("63"), Detail: words("usually 58 by now")},
			{ID: "on", Text: words("Switched on"), End: words("11 of 12"), Detail: words("Kiosk: no paper"), Warn: true},
		}},
		{Kind: page.Chart, Text: words("Tickets by hour"), Hint: words("so far"), HalfWidth: true, Chart: screen.Chart{
			Form: screen.ColumnChart, Labels: texts("8:00", "9:00", "10:00", "11:00"),
			Series: []screen.Series{{Name: words("today"), Values: []int{8, 17}}, {Name: words("usual"), Values: []int{10, 14, 16, 9}}},
		}},
		heat,
	}
	return p
}

// form returns a page with a form, previews and a notice.
func form() page.Page {
	p := framing(
		page.Block{Kind: page.LabelValues, Rows: []page.Row{{Text: words("Address"), End: words("192.0.2.4")}, {Text: words("Paper"), End: words("none"), Warn: true}}},
		page.Block{Kind: page.Field, ID: "pin", Text: words("PIN"), Secret: true, Required: true, Form: true, HalfWidth: true},
		page.Block{Kind: page.Field, ID: "again", Text: words("Again"), Required: true, Form: true, HalfWidth: true},
		page.Block{Kind: page.List, ID: "list", MultiSelect: true, Rows: rows(3, 1)},
		page.Block{Kind: page.Note, Severity: page.Warning, Text: words("This cannot be undone.")},
	)
	call := page.Row{Text: phrase.T("hall.head_desk"), Letter: "4", Detail: words("room 3"), End: words("B014")}
	p.Right = []page.Block{
		{Kind: page.Calls, Rows: []page.Row{call, call}},
		{Kind: page.Queues, Rows: []page.Row{{Text: words("Dowody"), Detail: words("B001–B004")}}},
		{Kind: page.Code, Value: "K7M-2QX"},
	}
	p.Top = []page.Block{{Kind: page.Note, Severity: page.Alarm, Text: words("The office does not answer.")}}
	p.Breadcrumbs, p.Buttons = []screen.Item{item("Above", "")}, []screen.Item{item("Cancel", "Esc"), primary("Save", "Enter")}
	p.Line = page.StatusLine{Text: words("The changes are applied."), Action: item("Undo", "")}
	return p
}

func open(t testing.TB, p page.Page) *pagetest.Window {
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	w.Show(p)
	return w
}

func TestPictures(t *testing.T) {
	contrast, zoomed, searching := services(26, 4), services(26, 4), form()
	contrast.Contrast, zoomed.Frame.Zoom, searching.Frame.Search = true, 200, &page.Search{Text: "m", Hits: rows(4, -1)}
	for _, scene := range []struct {
		name, click string
		page        page.Page
	}{
		{"calendar", "date calendar", services(26, 4)}, {"overview", framed.AccountKey, overview()}, {"form", "Address", form()},
		{"search", page.SearchID, searching}, {"contrast", "select", contrast}, {"zoom", "Minutes", zoomed},
	} {
		w := open(t, scene.page)
		w.Click(scene.click)
		w.Check(t, scene.name, scene.page)
		golden.Screen(t, scene.name, w.Canvas, w.Screenshot)
	}
}
