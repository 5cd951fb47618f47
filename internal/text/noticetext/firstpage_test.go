package noticetext_test

import (
	"slices"
	"testing"
	"time"

	"okienko/internal/text/noticetext"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAFirstPageListsTheThreeNewestUrgentTitlesThatHaveNotEnded(t *testing.T) {
	now := time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC)
	published := func(title string, since queue.Moment) public.Notice {
		return public.Notice{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}}, Urgent: true, FirstPageSince: since}
	}
	ended := published("ended", 9)
	ended.Until = queue.At(now)
	units := []public.UnitNotices{
		{Items: []public.Notice{published("oldest", 1), published("third", 2), published("not approved", 0), ended}},
		{Unit: "waterworks", Items: []public.Notice{published("second", 3), published("first", 4)}},
	}

	var got []string
	for _, h := range noticetext.Headlines(units, "pl", now) {
		got = append(got, h.Title.String())
	}
	if want := []string{"first", "second", "third"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
