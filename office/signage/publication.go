package signage

import (
	"reflect"

	"okienko/office/feature"
	"okienko/office/queue"
)

// An editor who has published something by mistake needs to know for how long people could read it,
// and to remove it for good.

// notePublication records the time if the next version publishes the item for the first time, or
// takes it off all screens and the web (its Live edition becomes nil). It must be called before
// [Item.Switched] is updated, since a zero Switched shows that the item was never published.
func (i *Item) notePublication(next Version, now queue.Moment) {
	wasNeverPublished := i.Switched == 0
	switch {
	case next.Live != nil && wasNeverPublished:
		i.FirstPublished = now
	case next.Live == nil && i.Live != nil:
		i.TakenDown = now
	}
}

// IsConfirmed reports whether the item's last change was to send it again unchanged. That is how the
// answer "it is still true" is stored.
func (i Item) IsConfirmed() bool {
	isSent := i.Phase == Published || i.Phase == Submitted
	if !isSent || i.Before == nil {
		return false
	}
	return reflect.DeepEqual(i.Before.Edition(), i.Edition()) && reflect.DeepEqual(i.Before.Published(), i.Published())
}

// ErasableFrom returns the feature level from which EndConsent can erase an item in this phase,
// although it needs no consent. It returns false if no level allows that.
func (p Phase) ErasableFrom() (level int, isErasable bool) {
	switch p {
	case Deleted:
		return feature.ErasingDeletedItems, true
	case Withdrawn:
		return feature.ErasingWithdrawnItems, true
	}
	return 0, false
}
