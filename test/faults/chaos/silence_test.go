package chaos

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestSilenceIsTheLongestTimeWithoutAnAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var s silence
		answers := func(after ...time.Duration) time.Duration {
			s.begins()
			for _, d := range after {
				time.Sleep(d)
				s.ends()
			}
			return s.most()
		}
		if got := answers(time.Second, 3*time.Second, 2*time.Second); got != 3*time.Second {
			t.Errorf("the longest of 1, 3 and 2 seconds is %v", got)
		}
		time.Sleep(time.Hour) // time between steps is not measured
		if got := answers(time.Second); got != time.Second {
			t.Errorf("the next step had %v", got)
		}
	})
}
