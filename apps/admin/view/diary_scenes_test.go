package view_test

import (
	"maps"
	"slices"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
)

var sealedBoxes = map[booking.ID]booking.Contact{
	"0": {Name: "Bąk", Phone: "601 200 300"}, "1": {Name: "Nowak", Phone: "602 300 400"}, "4": {Name: "Шевченко", Phone: "500 300 400"},
	"2": {Name: "Brzęczyszczykiewicz-Wiśniewska", Phone: "600 100 200", Mail: "mieszkaniec@poczta.example", Remark: "Działka 123/4"},
}

// withBoxes applies messages, and opens the boxes for which the diary asks.
func withBoxes(m flow.Model, msgs ...flow.Msg) flow.Model {
	for _, msg := range msgs {
		var intents []flow.Intent
		m, intents = flow.Update(m, msg)
		for _, i := range intents {
			switch i := i.(type) {
			case session.OpenNames:
				m = withBoxes(m, session.Answer{Tag: i.Tag, Contacts: sealedBoxes})
			case session.OpenContacts:
				m = withBoxes(m, session.Answer{Tag: i.Tag, Contacts: sealedBoxes})
			case session.Find: // whatever is sought, these two are found
				m = withBoxes(m, session.Answer{Tag: i.Tag, Found: []booking.ID{"1", "2"}, Contacts: sealedBoxes})
			}
		}
	}
	return m
}

// inDiary is a week with surnames, a block, and two people to ring.
func inDiary(msgs ...flow.Msg) flow.Model {
	d := bookedMorning()
	all, p, later := d.Bookings.Bookings, &d.Queue.Plan, d.Bookings.Zone.Date(tomorrow(9, 0)).AddDays(1)
	for i := range all {
		all[i].Lang, all[i].Contact.HasName = "pl", !all[i].Contact.IsZero()
	}
	all[2].Contact.HasRemark = true
	all[1].Trouble = booking.MailRefused
	all[4].News, all[4].Was = booking.MovedMail, tomorrow(10, 0)
	*p = *p.WithEntry(plan.CalendarEntry{
		ID: "block", What: plan.Away, When: calendar.Between(later, later), During: calendar.Span{From: 10 * 60, To: 12 * 60},
		Who: plan.Subjects{Desks: []plan.DeskID{p.Desks[7].ID}},
	})
	p.Privacy.Surnames = true
	return withBoxes(watching(d), append([]flow.Msg{press("tab_appointments")}, msgs...)...)
}

// withHoldersOff is the week and a card while no box opens.
func withHoldersOff() flow.Model {
	m, off := inDiary(press("tab_now")), []machines.ID{"m-1"}
	for _, msg := range []flow.Msg{press("tab_appointments"), page.Picked{ID: diary.GridID, Row: "2"}} {
		var intents []flow.Intent
		m, intents = flow.Update(m, msg)
		for _, i := range intents {
			switch i := i.(type) {
			case session.OpenNames:
				m, _ = flow.Update(m, session.Answer{Tag: i.Tag, OfflineKeyHolders: off})
			case session.OpenContacts:
				m, _ = flow.Update(m, session.Answer{Tag: i.Tag, OfflineKeyHolders: off})
			}
		}
	}
	return m
}

func blockingAWedding() flow.Model {
	var desk plan.DeskID
	for _, d := range example().Desks {
		if desk == "" && d.Offers("marriage") {
			desk = d.ID
		}
	}
	return inDiary(press(diary.BlockID), page.Picked{ID: diary.BlockDeskID, Row: string(desk)}, write(diary.BlockHoursID, "14-16"))
}

// diaryScenes returns the pages of the appointment diary.
func diaryScenes() map[string]flow.Model {
	scenes := map[string]flow.Model{
		"appointments":  watching(bookedMorning(), press("tab_appointments"), page.PickedDay{ID: diary.GridID, Date: calendar.DateOf(tomorrow(9, 0).Time(), warsaw).String()}),
		"unreached":     withBoxes(befallen(missedMail), press("tab_appointments"), press(diary.CallsID)),
		"diary":         inDiary(),
		"diary-card":    inDiary(page.Picked{ID: diary.GridID, Row: "2"}),
		"diary-move":    inDiary(page.Picked{ID: diary.GridID, Row: "2"}, press("move")),
		"diary-list":    inDiary(press(diary.WeekID)),
		"diary-remarks": inDiary(page.Picked{ID: diary.GridID, Row: "2"}, press("close"), press(diary.WeekID), press(diary.RemarksID)),
		"diary-calls":   inDiary(press(diary.CallsID)),
		"diary-results": inDiary(write(diary.SearchID, "Nowak"), press("enter")),
		"diary-erasure": inDiary(write(diary.SearchID, "Nowak"), press("enter"), press(diary.EraseID), press(diary.EraseTickPrefix+"1")),
		"diary-holder":  withHoldersOff(),
		"diary-block":   blockingAWedding(),
	}
	maps.Copy(scenes, crowdedScenes())
	return scenes
}

func TestAConcernLeadsToWhoeverCannotBeToldOfAClosure(t *testing.T) {
	grid, _ := closedTomorrow(press("tab_attention"), press("to_ring:1")).Page().Block(diary.GridID)
	selected := ""
	for _, row := range grid.Rows {
		if row.On {
			selected = row.ID
		}
	}
	if selected != "3" {
		t.Errorf("got the appointment %q, want 3, which has no contact", selected)
	}
}

func TestAConcernAsksNobodyToCancelWhatIsCalledOff(t *testing.T) {
	var texts []string
	for _, b := range closedTomorrow(press("tab_attention")).Page().Blocks() {
		texts = append(texts, b.Text.Key, b.Hint.Key)
		for _, row := range b.Rows {
			texts = append(texts, row.Text.Key)
		}
	}
	if !slices.Contains(texts, "displaced.untold_more") || slices.Contains(texts, "displaced.are") {
		t.Errorf("got %v, want only the news that somebody cannot be told", texts)
	}
}
