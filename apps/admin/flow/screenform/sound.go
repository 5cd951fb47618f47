package screenform

import (
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Announcements returns the ways to announce a call.
func Announcements() []plan.Announcement {
	return []plan.Announcement{plan.SpokenOnce, plan.SpokenTwice, plan.ChimeOnly}
}

// AnnouncementName returns the label of a way to announce a call.
func AnnouncementName(a plan.Announcement) phrase.Text {
	switch a {
	case plan.SpokenTwice:
		return phrase.T("setup.announce_twice")
	case plan.ChimeOnly:
		return phrase.T("setup.announce_chime")
	}
	return phrase.T("setup.announce_once")
}

// SetVolume parses a volume in percent, such as "80" or "80%", and sets it in h. An empty text
// means full volume. It reports whether the text is valid.
func SetVolume(h *plan.Hall, text string) bool {
	text = strings.Trim(text, "% ")
	volume, _ := strconv.Atoi(text)
	if text != "" && (volume < 1 || volume > plan.FullVolume) {
		return false
	}
	h.Volume = volume
	return true
}

// SetQuietHours parses the hours in which a hall's calls are quiet, such as "12-14" or "22-6", and
// sets them in h. An empty text means none. If the text is not valid, it returns false and leaves h
// as it is.
func SetQuietHours(h *plan.Hall, text string) bool {
	// ParseHours is meant for opening hours. It refuses hours that pass midnight, but still returns them.
	span, isWithinOneDay := calendartext.ParseHours(text)
	passesMidnight := span.From > span.To
	if !isWithinOneDay && !passesMidnight {
		return false
	}
	return h.SetQuietSpan(span)
}
