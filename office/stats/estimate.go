package stats

// Thresholds for an accurate estimate and for an underestimate, in seconds.
const (
	accurateSeconds      = 5 * 60
	accurateDivisor      = 4 // a quarter of the actual wait
	underestimateSeconds = 10 * 60
)

// estimateTotals compares the waits shown to residents with the actual waits. The estimate is the
// midpoint of the range shown. See [Estimate] for the meaning of the counts.
type estimateTotals struct {
	count, within, under, covered int
	absoluteError, bias           int64 // sums of seconds
}

// Estimate describes the accuracy of the estimates. Within, Under and Covered are counts out of
// Count.
type Estimate struct {
	Count   int `json:"count,omitempty"`   // called visits that had an estimate
	Error   int `json:"error,omitempty"`   // mean absolute error, in seconds
	Bias    int `json:"bias,omitempty"`    // mean of estimate minus wait, in seconds; positive if too high
	Within  int `json:"within,omitempty"`  // off by five minutes or a quarter of the wait at most
	Under   int `json:"under,omitempty"`   // waited over ten minutes longer than estimated
	Covered int `json:"covered,omitempty"` // wait was within the range, in whole minutes
}

func (e *estimateTotals) add(v *Visit) {
	told := (v.From + v.To) * 60 / 2
	absoluteError := max(told-v.Wait, v.Wait-told)

	e.count++
	e.absoluteError += int64(absoluteError)
	e.bias += int64(told - v.Wait)
	e.within += oneIf(absoluteError <= max(accurateSeconds, v.Wait/accurateDivisor))
	e.under += oneIf(v.Wait-told > underestimateSeconds)
	e.covered += oneIf(v.From <= v.Wait/60 && v.Wait/60 <= v.To)
}

func oneIf(set bool) int {
	if set {
		return 1
	}
	return 0
}

func (e *estimateTotals) merge(o estimateTotals) {
	e.count += o.count
	e.within += o.within
	e.under += o.under
	e.covered += o.covered
	e.absoluteError += o.absoluteError
	e.bias += o.bias
}

func (e estimateTotals) report() Estimate {
	return Estimate{
		Count:   e.count,
		Error:   mean(e.absoluteError, e.count),
		Bias:    mean(e.bias, e.count),
		Within:  e.within,
		Under:   e.under,
		Covered: e.covered,
	}
}

// mean returns sum/n rounded to the nearest integer, halves away from zero. It returns 0 if n is 0.
func mean(sum int64, n int) int {
	switch {
	case n == 0:
		return 0
	case sum < 0:
		return -mean(-sum, n)
	}
	return int((2*sum + int64(n)) / int64(2*n))
}
