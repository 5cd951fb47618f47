package station

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// FormatTime formats a time of day in the office's zone: "10:42".
func (s *Station) FormatTime(at queue.Moment) string {
	return phrase.Clock(at.Time().In(s.Zone))
}

// FormatElapsed formats an elapsed time in a way that cannot be taken for a time of day: "10 min".
func (s *Station) FormatElapsed(since queue.Moment) string {
	return i18n.Localize(s.Lang, phrase.Plural("common.brief.minutes", s.MinutesSince(since)))
}

// MinutesAgo formats an elapsed time in words: "4 minutes ago".
func (s *Station) MinutesAgo(since queue.Moment) string {
	if n := s.MinutesSince(since); n > 0 {
		return i18n.Localize(s.Lang, phrase.Plural("desk.ago", n))
	}
	return i18n.Localize(s.Lang, phrase.T("desk.ago_now"))
}

// MinutesSince returns an elapsed time in whole minutes.
func (s *Station) MinutesSince(since queue.Moment) int {
	return int(max(0, s.Now.Since(since)).Minutes())
}

// Today returns the date in the office's time zone.
func (s *Station) Today() calendar.Date { return calendar.DateOf(s.Now.Time(), s.Zone) }
