package queue

import (
	"slices"

	"okienko/office/feature"
)

// A stop or a hall message with an end time is over once the clock has passed that time. If the
// clock has only jumped there by mistake, staff expect it to apply again after the correction.

// Overtaken holds the stops and messages whose end was passed by the latest long jump of the clock
// that passed any. It is emptied when their day is sealed.
type Overtaken struct {
	Date     string    `json:"date"` // of their business day
	Stops    []Stop    `json:"stops,omitempty"`
	Messages []Message `json:"messages,omitempty"`
}

// noteOvertaken records the stops and messages that a jump is about to end.
func (s *State) noteOvertaken(jump ClockJump) {
	if !s.AtLevel(feature.ReturningDays) || jump.length() < longClockJump {
		return
	}

	stops := slices.DeleteFunc(slices.Clone(s.Stops), func(stop Stop) bool { return !hasPassed(stop.Until, jump.To) })
	messages := slices.DeleteFunc(slices.Clone(s.Messages), func(m Message) bool { return !hasPassed(m.Until, jump.To) })
	if len(stops)+len(messages) > 0 {
		s.Overtaken = Overtaken{Date: s.Day.Date, Stops: stops, Messages: messages}
	}
}

// restoreStopsAndMessages brings back what staff had told residents before the clock went wrong,
// unless it is over or they have said something newer.
func (s *State) restoreStopsAndMessages(stops []Stop, messages []Message, at Moment) {
	for _, stop := range stops {
		_, isKnown := s.Plan.Service(stop.Service)
		_, isStopped := s.Stopped(stop.Service, at)
		if isKnown && !isStopped && !stop.ByDesks && !hasPassed(stop.Until, at) { // the desks' own notes do not return
			s.Stops = append(s.Stops, stop)
		}
	}

	for _, message := range messages {
		_, isKnown := s.Plan.Hall(message.Hall)
		_, isShown := s.Message(message.Hall, at)
		if isKnown && !isShown && !hasPassed(message.Until, at) {
			s.Messages = append(s.Messages, message)
		}
	}
}
