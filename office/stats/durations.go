package stats

import "slices"

// Durations collects durations in seconds, so that percentiles stay exact however many days are
// merged. A large collection becomes a histogram, which takes no more memory for ten years than
// for one.
type Durations struct {
	n          int // the number of durations
	sum        int64
	longest    int
	counts     []int32 // histogram by second; nil while there are few durations
	unbucketed []int32 // the durations that are not in counts
}

const (
	minForHistogram = 2048    // the number of durations above which a histogram is used
	histogramSize   = 1 << 18 // the longest duration that it holds: about three days
)

// Add records a duration.
func (d *Durations) Add(seconds int) {
	d.n++
	d.sum += int64(seconds)
	d.longest = max(d.longest, seconds)

	d.put(seconds, 1)
	if d.counts == nil && len(d.unbucketed) > minForHistogram {
		d.switchToHistogram()
	}
}

// put stores a duration the given number of times.
func (d *Durations) put(seconds int, times int32) {
	if d.counts != nil && seconds <= histogramSize {
		if seconds >= len(d.counts) {
			d.counts = append(d.counts, make([]int32, seconds+1-len(d.counts))...)
		}
		d.counts[seconds] += times
		return
	}
	for range times {
		d.unbucketed = append(d.unbucketed, int32(seconds))
	}
}

// switchToHistogram creates the histogram, and moves the durations so far into it.
func (d *Durations) switchToHistogram() {
	pending := d.unbucketed
	d.counts = make([]int32, min(d.longest, histogramSize)+1)
	d.unbucketed = nil
	for _, v := range pending {
		d.put(int(v), 1)
	}
}

// Merge adds all durations of o.
func (d *Durations) Merge(o *Durations) {
	d.n += o.n
	d.sum += o.sum
	d.longest = max(d.longest, o.longest)

	if d.counts == nil && (o.counts != nil || len(d.unbucketed)+len(o.unbucketed) > minForHistogram) {
		d.switchToHistogram()
	}
	for _, v := range o.unbucketed {
		d.put(int(v), 1)
	}
	for v, times := range o.counts {
		if times > 0 {
			d.put(v, times)
		}
	}
}

// Spread summarises a distribution of durations, in seconds.
type Spread struct {
	Count     int `json:"count,omitempty"`
	Mean      int `json:"mean,omitempty"` // rounded to the nearest second
	Median    int `json:"median,omitempty"`
	Ninetieth int `json:"ninetieth,omitempty"` // 90th percentile
	Longest   int `json:"longest,omitempty"`
}

// Spread summarises the durations. Percentiles use the nearest-rank method, so each is an observed
// duration.
func (d *Durations) Spread() Spread {
	if d.n == 0 {
		return Spread{}
	}
	slices.Sort(d.unbucketed)
	return Spread{
		Count:     d.n,
		Mean:      mean(d.sum, d.n),
		Median:    d.percentile(50),
		Ninetieth: d.percentile(90),
		Longest:   d.longest,
	}
}

// percentile returns a nearest-rank percentile. d.unbucketed must be sorted; its values exceed all
// values in the histogram.
func (d *Durations) percentile(percent int) int {
	rank := (d.n*percent + 99) / 100
	for seconds, times := range d.counts {
		rank -= int(times)
		if rank <= 0 {
			return seconds
		}
	}
	return int(d.unbucketed[rank-1])
}
