package flow

import (
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
)

// mostQueues is how many queues are legible on one board. More are shown on rotating pages.
const mostQueues = 12

// RowsInZone is how many queues or waiting tickets are legible beside content.
const RowsInZone = 3

// queuePage returns the current page of queues and its page indicator.
func (m Model) queuePage() (list []Queue, part phrase.Text) {
	queues, most := m.queues, mostQueues
	if m.config.Zoned {
		most = RowsInZone
	}
	if parts := (len(queues) + most - 1) / most; parts > 1 {
		each := (len(queues) + parts - 1) / parts
		turn := int(m.now.Since(0)/rotation) % parts
		queues = queues[turn*each : min(len(queues), (turn+1)*each)]
		part = phrase.T("hall.part", "Part", itoa(turn+1), "Parts", itoa(parts))
	}
	for _, l := range queues {
		list = append(list, Queue{
			Letters: strings.Join(l.letters, " "),
			Name:    l.name.In(m.config.Lang),
			Waiting: l.waiting,
			Wait:    m.waitIn(l),
		})
	}
	return list, part
}

// waitIn returns the text for a queue's wait. It gives no forecast unless a desk is open.
func (m Model) waitIn(l departmentQueue) phrase.Text {
	wait, known := l.wait()
	switch {
	case m.now >= l.closes && (l.open || l.waiting == 0): // people still waiting must see that no desk is open
		return phrase.T("hall.not_today")
	case !l.open:
		return m.idle(l)
	case l.priorityOnly():
		return phrase.T("hall.priority_only")
	case l.tooLate():
		return phrase.T("hall.not_today")
	case !known:
		return phrase.Text{}
	}
	return phrase.Wait(wait.From, wait.To)
}

// idle returns why none of a queue's desks is calling.
func (m Model) idle(l departmentQueue) phrase.Text {
	if l.back > m.now {
		return phrase.T("hall.break_until", "Time", phrase.Clock(l.back.Time().In(m.config.Zone)))
	}
	if l.resting {
		return phrase.T("hall.break")
	}
	return phrase.T("hall.nobody_serves")
}

func itoa(n int) string { return strconv.Itoa(n) }
