package stats

// The queue length is sampled every minute and reported per quarter of an hour.
const (
	dayMinutes     = 24 * 60
	quarterMinutes = 15
	quarters       = dayMinutes / quarterMinutes
)

// queueChanges holds the change in queue length at each full minute of one day.
type queueChanges struct{ byMinute [dayMinutes + 1]int32 }

// add counts a visit as waiting for the length of its wait, up to its call or its end without one.
func (c *queueChanges) add(v *Visit) {
	from := fullMinute(v.Began + v.AtHome)
	to := fullMinute(v.Began + v.AtHome + v.Wait)
	c.byMinute[from]++
	c.byMinute[to]--
}

// fullMinute rounds second up to a minute of the day, clamped to the day.
func fullMinute(second int) int {
	if second <= 0 {
		return 0
	}
	return min((second+59)/60, dayMinutes)
}

// queueLength accumulates the queue length by time of day over several days.
type queueLength struct {
	days int
	sum  [quarters]int64 // of the lengths at each minute of the quarter, over all days
	peak [quarters]int32 // the greatest of these lengths
}

// add adds one day.
func (q *queueLength) add(changes *queueChanges) {
	q.days++
	length := int32(0)
	for minute := range dayMinutes {
		length += changes.byMinute[minute]
		quarter := minute / quarterMinutes
		q.sum[quarter] += int64(length)
		q.peak[quarter] = max(q.peak[quarter], length)
	}
}

// Quarter holds the queue length in one quarter of an hour.
type Quarter struct {
	Minute int `json:"minute"` // start, in minutes since midnight
	Mean   int `json:"mean"`   // in hundredths of a person
	Most   int `json:"most"`   // the greatest length on any day
}

// report returns the quarters from the first to the last in which anyone waited.
func (q *queueLength) report() []Quarter {
	first, last := quarters, -1
	for i, maximum := range q.peak {
		if maximum > 0 {
			first = min(first, i)
			last = i
		}
	}

	var all []Quarter
	for i := first; i <= last; i++ {
		all = append(all, Quarter{
			Minute: i * quarterMinutes,
			Mean:   mean(100*q.sum[i], q.days*quarterMinutes),
			Most:   int(q.peak[i]),
		})
	}
	return all
}
