package content

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// An item of news shows the stories of an outside source, such as the feed of the office's website.
// This file has the part of its form that says which of those stories the screens will show.

// defaultNewsDays is the age in days at which a story from a source is no longer shown.
const defaultNewsDays = 30

// newsDays asks how old a story may be, and warns if that leaves none of the stories.
func (pb *sourcePages) newsDays(stories []signage.Story) {
	days := &pb.editor.buffer.Edition.Content.NewsDays
	name := func(n int) phrase.Text {
		if n == 0 {
			return phrase.T("feeds.any_age")
		}
		return phrase.T("feeds.days", "Days", strconv.Itoa(n))
	}
	options := pb.editor.bufferOptions(*days, builder.Setter(days), name, 7, 14, defaultNewsDays, 90, 0)
	pb.Select("news_days", "feeds.field_days", options)

	shown := func(v signage.Story) bool {
		return v.At == 0 || pb.office.now.Since(v.At) < time.Duration(*days)*24*time.Hour
	}
	if *days > 0 && len(stories) > 0 && !slices.ContainsFunc(stories, shown) {
		pb.Warning(phrase.T("feeds.all_old"))
	}
}

// storyNotes names the stories that are true only on the day of their writing, and says where the
// source has been cut off if it has too many.
func (pb *sourcePages) storyNotes(stories []signage.Story) {
	for _, story := range stories {
		if !story.OfItsDay() {
			continue
		}
		if story.At == 0 {
			pb.Warning(phrase.T("feeds.of_unknown_day", "Title", story.Title))
		} else {
			pb.SmallPrint(phrase.T("feeds.of_its_day", "Title", story.Title))
		}
	}

	if n := len(stories); n == signage.MaxStories {
		pb.SmallPrint(phrase.T("feeds.only_newest", "Number", strconv.Itoa(n), "Title", stories[n-1].Title))
	}
}
