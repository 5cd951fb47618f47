// Package clock provides the machine's time, from which the office's time is derived. In test
// builds with the shiftedclock tag the clock can be shifted, so that a test need not wait for the
// next morning.
package clock
