package panics

import (
	"testing"
	"time"
)

func TestPanics(t *testing.T) {
	go panic("in a goroutine")
	time.Sleep(time.Minute)
}
