package noticetext_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
	_ "time/tzdata"

	"okienko/internal/text/noticetext"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// november returns a time in November 2026, whose 23rd is a Monday.
func november(day, hour int) queue.Moment {
	return queue.At(time.Date(2026, time.November, day, hour, 0, 0, 0, warsaw))
}

var monday = november(23, 7).Time().In(warsaw)

// town is an office with a library. Both have turned the web on.
type town struct {
	screens signage.State
	queue   queue.State
}

func newTown() *town {
	p := officetest.Plan()
	p.Sites[0].Phone = "22 100 20 30"
	p.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 15 * 60}
	p.Units = []plan.Unit{{ID: "library", Name: plan.Names{PL: "Biblioteka", EN: "Library"}}}
	return &town{signage.State{WebUnits: p.UnitIDs()}, queue.State{Plan: p, Now: queue.At(monday)}}
}

// publish returns the stored item, which is valid until the next is published.
func (o *town) publish(unit plan.UnitID, c signage.Content) *signage.Item {
	edition := &signage.Edition{Content: c, Audience: signage.Audience{Web: []plan.UnitID{unit}}}
	id := signage.ItemID(fmt.Sprint("item", len(o.screens.Items)))
	o.screens.Items = append(o.screens.Items, signage.Item{ID: id, Unit: unit, Version: signage.Version{Phase: signage.Published, Live: edition}})
	return &o.screens.Items[len(o.screens.Items)-1]
}

// sent returns the notices of the office and of the library, as the web computer receives them on Monday.
func (o *town) sent() (office, library public.UnitNotices) {
	all, _ := noticetext.Today(&o.screens, &o.queue, monday)
	var received public.Notices
	if err := json.Unmarshal([]byte(encoded(all)), &received); err != nil {
		panic(err)
	}
	return received.Units[0], received.Units[1]
}

func encoded(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

// told writes items down for a reader of lang. What is pronounced in another language stands in brackets.
func told(items []noticetext.Item, lang string) string {
	var lines []string
	for _, item := range items {
		title := "# " + marked(item.Title, lang)
		if item.Urgent {
			title += " (urgent)"
		}
		lines = append(append(lines, title), toldBlocks(item.Blocks, lang)...)
		for _, line := range toldBlocks(item.Easy, lang) {
			lines = append(lines, "easy "+line)
		}
	}
	return strings.Join(lines, "\n")
}

func toldBlocks(blocks []noticetext.Block, lang string) (lines []string) {
	signs := map[noticetext.Kind]string{noticetext.Paragraph: "¶", noticetext.Heading: "##", noticetext.Bullets: "•", noticetext.Numbers: "№"}
	for _, b := range blocks {
		switch b.Kind {
		case noticetext.Link:
			lines = append(lines, "→ "+b.Address)
		case noticetext.Table:
			lines = append(lines, fmt.Sprintf("table in %s %q %q", b.Lang, b.Header, b.Rows))
		default:
			var parts []string
			for _, line := range b.Lines {
				parts = append(parts, marked(line, lang))
			}
			lines = append(lines, signs[b.Kind]+" "+strings.Join(parts, " / "))
		}
	}
	return lines
}

func marked(line noticetext.Line, lang string) (words string) {
	for _, t := range line {
		if t.Lang == lang {
			words += t.Value
		} else {
			words += "[" + t.Lang + ":" + t.Value + "]"
		}
	}
	return words
}
