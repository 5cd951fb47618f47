package slide

import (
	"crypto/sha256"
	"encoding/json"
	"sort"
	"sync"
	"time"

	"okienko/office/signage"
)

// Pages is the signage.Pager of these templates: it lays a slide out, and spreads what is too much for
// one page evenly over the fewest. Neither the time nor the plan counts, so pages do not change in
// the middle of a round, and answers are remembered.
func Pages(whole signage.Slide, on signage.Screen, zone *time.Location) []signage.Slide {
	d := divisionOf(whole)
	if d.parts < 2 {
		return []signage.Slide{whole}
	}
	ends := pageEnds.of(pagingKey(whole, on, zone), func() []int { return d.ends(Look{Screen: on, Zone: zone}) })
	pages, from := make([]signage.Slide, len(ends)), 0
	for i, to := range ends {
		pages[i], from = d.cut(from, to), to
	}
	return pages
}

// division is a slide as parts between which a page may end.
type division struct {
	parts int
	cut   func(from, to int) signage.Slide
}

func divisionOf(s signage.Slide) division {
	if !rowsContinue(s) {
		return division{}
	}
	return division{s.Rows(), s.Cut}
}

func (d division) ends(l Look) (ends []int) {
	for from := 0; from < d.parts; {
		from += max(1, sort.Search(d.parts-from, func(n int) bool { return laidOut(d.cut(from, from+n+1), l, (*page).slide, 0).crowded() }))
		ends = append(ends, from)
	}
	return ends
}

type digest = [sha256.Size]byte

func pagingKey(s signage.Slide, on signage.Screen, zone *time.Location) digest {
	s.Content.Data.Weather = nil // alone among the data, it could fail to be encoded
	data, _ := json.Marshal([]any{s.Content, s.Variant, s.Credit.Name, on.Panel, on.Settings.Layout, on.Settings.Contrast, zone.String()})
	return sha256.Sum256(data)
}

var pageEnds = memo[digest, []int]{size: 4 * signage.MaxItems}

// memo remembers the results of a pure function: at least the last size of them, and at most twice as many.
type memo[K comparable, V any] struct {
	size         int
	mu           sync.Mutex
	newer, older map[K]V
}

func (m *memo[K, V]) of(key K, compute func() V) V {
	m.mu.Lock()
	v, known := m.newer[key]
	if !known {
		v, known = m.older[key]
	}
	m.mu.Unlock()
	if !known {
		v = compute()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.newer == nil || len(m.newer) >= m.size {
		m.older, m.newer = m.newer, map[K]V{}
	}
	m.newer[key] = v
	return v
}
