package forms

import (
	"strings"

	"okienko/office/plan"
)

// A field's ID contains the index of its item, as in "services[3].minutes". Whoever remembers
// something by that ID must translate it when items move or are removed.

// RemapID returns the ID that a field of oldPlan has in newPlan, or false if the field is gone. Once
// the first service is removed, "services[3].minutes" becomes "services[2].minutes".
func RemapID(oldPlan, newPlan *plan.Plan, id string) (string, bool) {
	for _, part := range Parts {
		for _, l := range part.Lists {
			if newID, exists := remapInList(listIn{l, oldPlan}, listIn{l, newPlan}, id); exists {
				return newID, true
			}
		}
	}
	return "", false
}

// listIn is a list in one particular plan.
type listIn struct {
	List
	plan *plan.Plan
}

// remapInList is [RemapID] for one list. A nested list can have different paths in the two plans,
// because its path contains the index of the item that owns it.
func remapInList(from, to listIn, id string) (string, bool) {
	for i, end := from.candidates(from.plan, id); i < end; i++ {
		j, exists := counterpart(from, to, i)
		if !exists {
			continue
		}

		for _, f := range from.Form(from.plan, i) {
			if f.ID == id {
				return to.fieldID(j, f.RelativeID(from.List, i))
			}
			if f.Kind == ListField && strings.HasPrefix(id, f.ID+"[") {
				return remapInList(listIn{from.Inner(f.ID, i), from.plan}, listIn{to.Inner(f.ID, j), to.plan}, id)
			}
		}
	}
	return "", false
}

// counterpart returns the index that item i of one list has in the other, or false if it is gone. An
// item is found by its key, and keeps its index in a list without keys.
func counterpart(from, to listIn, i int) (int, bool) {
	isInRange := i < to.Size(to.plan)
	if from.Key == nil {
		return i, isInRange
	}

	key := from.Key(from.plan, i)
	if isInRange && to.Key(to.plan, i) == key {
		return i, true
	}
	j, exists := IndexByKey(to.List, to.plan)[key]
	return j, exists
}

// fieldID returns the full ID of a field of item i, or false if its form has no such field.
func (l listIn) fieldID(i int, relativeID string) (string, bool) {
	for _, f := range l.Form(l.plan, i) {
		if f.RelativeID(l.List, i) == relativeID {
			return f.ID, true
		}
	}
	return "", false
}
