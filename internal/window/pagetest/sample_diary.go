package pagetest

import (
	"fmt"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Diary returns sample blocks: a toolbar and a week with every kind of box. Tuesday is selected,
// and Thursday is too full to show all its boxes.
func Diary() []page.Block {
	literal := phrase.Literal
	box := func(kind page.BoxKind, from, minutes int, text, detail string) page.Box {
		return page.Box{
			ID:     text,
			Kind:   kind,
			From:   from,
			To:     from + minutes,
			Text:   literal(text),
			Detail: literal(detail),
			On:     text == "Kowalska",
		}
	}

	// One list for each day from Monday to Friday. Times are minutes after midnight: 480 is 8:00.
	boxes := [][]page.Box{
		{
			{Kind: page.Closed, To: 570, Text: literal("Closed")},
			box(page.Arrived, 480, 30, "Nowak", "has come"),
			box(page.Missed, 780, 60, "Wójcik", "did not come"),
		},
		{
			box(page.Booked, 660, 45, "Kowalska", "Divide a plot"),
			box(page.Booked, 675, 60, "Brzęczyszczykiewicz", "House number"),
			box(page.Booked, 840, 10, "Lis", ""),
		},
		{
			{Kind: page.Free, From: 480, To: 600, Text: literal("free")},
			box(page.Blocked, 600, 120, "Site visit", ""),
			box(page.NeedsPhoneCall, 780, 45, "Król", "Moved: ring them"),
		},
		nil,
		{{Kind: page.Closed, From: 720, To: 1440, Text: literal("Closed")}},
	}
	for i := range 80 { // Thursday has four appointments every twenty minutes
		boxes[3] = append(boxes[3], box(page.Booked, 480+i/4*20, 20, fmt.Sprint("Mazur ", i), ""))
	}

	week := page.Block{Kind: page.Diary, ID: "week", Text: literal("Tuesday"), Today: "2027-01-11"}
	for i, name := range []string{"Monday", "Tuesday", "Wednesday", "Thursday", "Friday"} {
		week.Diary = append(week.Diary, page.DiaryDay{
			Date:     fmt.Sprint("2027-01-", 11+i),
			Name:     literal(fmt.Sprint(name[:3], " ", 11+i)),
			FullName: literal(name),
			On:       i == 1,
			From:     480,
			To:       960,
			Boxes:    boxes[i],
		})
	}
	for _, b := range boxes[1] {
		week.Rows = append(week.Rows, page.Row{ID: b.ID, Number: phrase.HourMinute(b.From/60, b.From%60), Text: b.Text, Detail: b.Detail, On: b.On})
	}

	return []page.Block{
		{Kind: page.Toolbar, ID: "tools", Text: literal("11–15 January"), Items: []screen.Item{
			page.Button("earlier", literal("Previous week"), page.PreviousGlyph), page.Button("later", literal("Next week"), page.NextGlyph),
			page.Button("paper", literal("Print the day"), ""), page.Button("block", literal("Block time"), ""), page.Button("new", literal("New appointment"), ""),
		}},
		{Kind: page.Select, ID: "whose", Inline: true, Text: literal("Whose"), Rows: []page.Row{{ID: "mine", Text: literal("My department"), On: true}}},
		{Kind: page.Field, ID: "find", Inline: true, Steps: true, Text: literal("Find"), Empty: literal("Surname or code")},
		week,
	}
}
