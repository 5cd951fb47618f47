package framed

import (
	"slices"

	"okienko/internal/ui/page"
)

// The hours of a diary's week differ in height. Each is just high enough to give its shortest
// appointment a full line, so that one short visit does not push the rest of the day out of sight.

const (
	minHourHeight = 32
	minBoxMinutes = 5 // a shorter appointment is drawn with this length
)

// hourScale converts between times of day and distances from the top of the week.
type hourScale struct {
	from    int       // the first minute; a whole hour
	heights []float32 // of each hour
}

// newHourScale returns a scale that covers the days' hours and appointments. Any room that is left
// of height goes to the lowest hours.
func newHourScale(days []page.DiaryDay, height float32) hourScale {
	from, to := hoursOf(days)
	s := hourScale{from: from, heights: slices.Repeat([]float32{minHourHeight}, (to-from)/minutesPerHour)}

	for _, d := range days {
		for _, box := range d.Boxes {
			if !box.IsAppointment() {
				continue
			}
			end := drawnEnd(box)
			needed := float32(minBoxHeight * minutesPerHour / (end - box.From))
			for hour := s.hourOf(box.From); hour <= s.hourOf(end-1); hour++ {
				s.heights[hour] = max(s.heights[hour], needed)
			}
		}
	}

	for range int(height - s.height()) {
		s.heights[slices.Index(s.heights, slices.Min(s.heights))]++
	}
	return s
}

// drawnEnd returns the minute at which an appointment's box ends.
func drawnEnd(box page.Box) int { return max(box.To, box.From+minBoxMinutes) }

// hoursOf returns the range of whole hours that covers the days' hours and all their appointments,
// in minutes after midnight.
func hoursOf(days []page.DiaryDay) (from, to int) {
	const (
		wholeDay        = 24 * minutesPerHour
		defaultFromHour = 8
		defaultToHour   = 16
	)

	from = wholeDay
	for _, d := range days {
		if d.From < d.To {
			from = min(from, d.From)
			to = max(to, d.To)
		}
		for _, box := range d.Boxes {
			if box.IsAppointment() {
				from = min(from, box.From)
				to = max(to, drawnEnd(box))
			}
		}
	}

	if from >= to { // closed all week
		return defaultFromHour * minutesPerHour, defaultToHour * minutesPerHour
	}

	// Round the start down and the end up to a whole hour.
	return from / minutesPerHour * minutesPerHour, min(wholeDay, (to+59)/minutesPerHour*minutesPerHour)
}

// to returns the minute at which the scale ends.
func (s hourScale) to() int { return s.from + len(s.heights)*minutesPerHour }

func (s hourScale) height() float32 { return s.offsetOf(s.to()) }

// hourOf returns the index of the hour that holds a minute, or of the last hour if the minute is later.
func (s hourScale) hourOf(minute int) int {
	return min((minute-s.from)/minutesPerHour, len(s.heights)-1)
}

// offsetOf returns the distance of a time of day from the top, clamped to the scale.
func (s hourScale) offsetOf(minute int) (offset float32) {
	for i, height := range s.heights {
		elapsed := max(0, min(minute-s.from-i*minutesPerHour, minutesPerHour))
		offset += float32(int(height) * elapsed / minutesPerHour)
	}
	return offset
}

// minuteAt returns the time of day at a distance from the top, clamped to the scale.
func (s hourScale) minuteAt(offset float32) int {
	for i, height := range s.heights {
		if offset < height {
			return s.from + i*minutesPerHour + int(max(0, offset)*minutesPerHour/height)
		}
		offset -= height
	}
	return s.to() - 1
}

// slice returns the part of a column that lies between two times of day.
func (s hourScale) slice(column rect, from, to int) rect {
	top := s.offsetOf(from)
	return area(column.X, column.Y+top, column.W, s.offsetOf(to)-top)
}
