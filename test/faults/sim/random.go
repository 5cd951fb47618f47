package sim

import (
	"slices"
	"time"
)

// A search draws its choices with the functions below. In a script each has a fixed answer, because the number of
// draws depends on what the cluster does, and so a seed would not fix them.

// anyOf returns a random item of a non-empty list. A script gets the first item.
func (site *Site) anyOf[T any](list []T) T {
	if site.settings.Scripted {
		return list[0]
	}
	return list[site.random.IntN(len(list))]
}

// anyOther is like [anyOf], but avoids the excluded item unless the list has no other.
func (site *Site) anyOther[T comparable](list []T, excluded T) T {
	others := slices.DeleteFunc(slices.Clone(list), func(item T) bool { return item == excluded })
	if len(others) == 0 {
		return excluded
	}
	return site.anyOf(others)
}

// shuffled returns a copy of a list in random order. A script gets the list's own order.
func (site *Site) shuffled[T any](list []T) []T {
	list = slices.Clone(list)
	if !site.settings.Scripted {
		site.random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	return list
}

// nextFromDeck returns the next item of a deck, which is filled from a list when it is empty. A short run thus
// meets every item.
func (site *Site) nextFromDeck[T any](deck *[]T, list []T) T {
	if len(*deck) == 0 {
		*deck = site.shuffled(list)
	}
	next := (*deck)[0]
	*deck = (*deck)[1:]
	return next
}

// oneIn returns true in one of n calls, and never in a script.
func (site *Site) oneIn(n int) bool { return !site.settings.Scripted && site.random.IntN(n) == 0 }

// upTo returns a random duration below d. A script gets a third of d.
func (site *Site) upTo(d time.Duration) time.Duration {
	if site.settings.Scripted {
		return d / 3
	}
	return time.Duration(site.random.Int64N(int64(d)))
}
