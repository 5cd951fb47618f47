// Package forecastcache limits how often a window recomputes the forecast: at once for the
// first change, then once a second, and only while it is visible. A forecast costs a
// hundred times as much as applying a change, and a busy office has many changes a second.
package forecastcache

import (
	"sync"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// MaxAge is how long a forecast is reused.
const MaxAge = time.Second

// maxLag is how far the office's time may jump before even a fresh forecast is replaced at once. It jumps when a
// starting window gets an old copy of the state first, and then the log since.
const maxLag = 3 * MaxAge

// Read copies from the state what a later forecast needs, as forecast.Read does.
type Read func(*queue.State, queue.Moment) forecast.Later

// Cache holds the last forecast and the input of the next. It is a value, like the models
// that contain it.
type Cache struct {
	read       Read
	current    forecast.Forecast
	computedAt queue.Moment   // by the window's clock; 0 without a forecast
	basis      basis          // of the current forecast
	pending    forecast.Later // the next forecast; nil when nothing has changed

	currentAsOf, pendingAsOf queue.Moment // the times of their states
}

// basis is what a forecast assumes. When it changes, the cached forecast is dropped.
type basis struct {
	date    string
	open    bool
	version plan.Version
}

// New returns an empty cache. A nil read means forecast.Read.
func New(read Read) Cache {
	if read == nil {
		read = forecast.Read
	}
	return Cache{read: read}
}

// Update records a new state. Call it with each feed.Update.
func (c Cache) Update(s *queue.State, now queue.Moment, isVisible bool) Cache {
	newBasis := basis{
		s.Day.Date,
		s.Day.Open,
		s.Plan.Version(),
	}
	if newBasis != c.basis {
		c.current = forecast.Forecast{}
		c.computedAt = 0
		c.basis = newBasis
	}

	if !newBasis.open {
		c.pending = nil
		return c
	}

	c.pending = sync.OnceValue(c.read(s, s.Now)) // Latest and Refresh may both need it
	c.pendingAsOf = s.Now                        // in the office's time, so that all screens agree
	c, _ = c.Refresh(now, isVisible)
	return c
}

// Refresh recomputes an expired forecast, and reports whether it did. Call it when time
// passes or a page becomes visible.
func (c Cache) Refresh(now queue.Moment, isVisible bool) (Cache, bool) {
	if c.pending == nil || !isVisible || !c.isExpired(now) {
		return c, false
	}

	c.current = c.pending()
	c.currentAsOf = c.pendingAsOf
	c.computedAt = now
	c.pending = nil
	return c, true
}

// Latest returns the forecast for the state of the last Update, and computes it now if necessary.
func (c Cache) Latest() *forecast.Forecast {
	if c.pending != nil {
		return new(c.pending())
	}
	return &c.current
}

// IsDue reports whether a change is waiting for Refresh.
func (c Cache) IsDue() bool { return c.pending != nil }

// isExpired reports whether the forecast is too old, or the clock was set back.
func (c Cache) isExpired(now queue.Moment) bool {
	if c.computedAt == 0 {
		return true
	}
	clockWentBack := now < c.computedAt
	isOld := now.Since(c.computedAt) >= MaxAge
	lagsBehindOffice := c.pendingAsOf.Since(c.currentAsOf) >= maxLag
	return clockWentBack || isOld || lagsBehindOffice
}

// Forecast returns the cached forecast. It is empty while the day is closed.
func (c Cache) Forecast() *forecast.Forecast { return &c.current }
