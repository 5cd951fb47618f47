// Package answers contains only a test, which compares what paper, kiosk, hall, phone and desk say
// about the same office.
package answers
