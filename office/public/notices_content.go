package public

import (
	"slices"
	"strconv"

	"okienko/office/signage"
)

// noticeOf returns the public part of an item. It copies, field by field, only what the screens
// show for the item's kind. An item may contain more, which must stay private: a file's name, the
// hidden rows of a spreadsheet, or what was typed while it was of another kind.
func noticeOf(item signage.WebItem) Notice {
	source := item.Content
	notice := Notice{
		ID:             item.ID,
		Until:          item.Until,
		Urgent:         item.Urgent,
		IsMarked:       item.IsMarked,
		Cancelled:      item.Cancelled,
		Remark:         item.Remark,
		NewDate:        item.NewDate,
		FirstPageSince: item.FirstPageSince,
	}

	content := signage.Content{Kind: source.Kind, Language: source.Language, Text: source.Text}
	// The title of an untitled item, or of a list of warnings, only names it in the editors' lists.
	isTitleHidden := source.Untitled || source.Kind == signage.Warnings
	if !isTitleHidden {
		content.Title = source.Title
	}
	if !item.Cancelled { // as on the screens, since the link would invite people
		content.Link = source.Link
	}

	if source.Kind.TakesPictures() || source.Kind == signage.Countdown {
		content.At = source.At
		content.Until = source.Until
		content.Timing = source.Timing
		content.Place = source.Place
	}
	if source.Kind.TakesPictures() || source.Kind == signage.Film || source.Kind == signage.Map {
		for _, media := range source.Media {
			content.Media = append(content.Media, signage.Media{Caption: media.Caption, Description: media.Description})
		}
	}

	switch source.Kind {
	case signage.Outage:
		content.Topic = source.Topic
		content.Streets = source.Streets
	case signage.Film:
		content.Subtitles = source.Subtitles
	case signage.Map:
		content.Marks = roomsOf(source.Marks)
	case signage.Table, signage.Chart:
		content.Footnote = source.Footnote
		content.Data.Table = shownCells(source)
		notice.IsPart = source.Data.Table.Omitted.Rows != "" || len(source.Data.Table.Omitted.Columns) > 0
	case signage.Events:
		for _, event := range source.Data.Events {
			row := signage.Event{
				Title:   event.Title,
				Place:   event.Place,
				From:    event.From,
				Until:   event.Until,
				AllDay:  event.AllDay,
				RealEnd: event.RealEnd,
			}
			notice.Events = append(notice.Events, NoticeEvent{Event: row, Cancelled: event.Cancelled, Remark: event.Remark})
		}
	case signage.News:
		for _, story := range source.Data.News {
			content.Data.News = append(content.Data.News, signage.Story{Title: story.Title, Text: story.Text, Link: story.Link})
		}
	case signage.Warnings, signage.Weather, signage.Air:
		content.Data = signage.Data{Warnings: source.Data.Warnings, Weather: source.Data.Weather, Air: source.Data.Air}
	}

	notice.Content = content
	return notice
}

// roomsOf returns the marks of a map that label rooms. It leaves out the marks "you are here",
// which are true only in front of their screens.
func roomsOf(marks []signage.Mark) (rooms []signage.Mark) {
	for _, m := range marks {
		if m.Screen == "" {
			rooms = append(rooms, signage.Mark{Label: m.Label, Room: m.Room})
		}
	}
	return rooms
}

// shownCells returns a table's cells. Of a chart it returns only the columns that are drawn.
func shownCells(c signage.Content) signage.Grid {
	grid := c.Data.Table
	shown := signage.Grid{Typed: grid.Typed, Rows: make([][]string, len(grid.Rows))}
	for column, heading := range grid.Header {
		if c.Kind == signage.Chart && !isDrawn(grid, column) {
			continue
		}
		shown.Header = append(shown.Header, heading)
		for n, row := range grid.Rows {
			shown.Rows[n] = append(shown.Rows[n], row[column])
		}
	}
	return shown
}

// isDrawn reports whether a chart draws a column of its grid.
//
// A grid that was stored before feature.TypedTables does not say what its columns are for. Unless
// the caller has worked that out, its first column counts as the labels, and any other column is
// published only if it holds nothing but numbers.
func isDrawn(g signage.Grid, column int) bool {
	if column < len(g.Columns) {
		role := g.Columns[column].Role
		return role == signage.LabelColumn || role == signage.SeriesColumn
	}

	hasText := func(row []string) bool {
		_, err := strconv.ParseFloat(row[column], 64)
		return err != nil && row[column] != ""
	}
	return column == 0 || !slices.ContainsFunc(g.Rows, hasText)
}
