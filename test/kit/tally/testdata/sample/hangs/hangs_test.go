package hangs

import (
	"testing"
	"time"
)

func TestWaitsForItsTurn(t *testing.T) { t.Parallel() }

func TestHangs(t *testing.T) { time.Sleep(time.Minute) }
