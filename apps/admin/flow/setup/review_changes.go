package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A plan is an office's configuration: its services, desks, hours and people. The review is the
// page that lists what would change before another plan is put in force.
//
// The review finds the changes between two plans by comparing their forms: it matches the items of
// each list by key, and then compares their fields. So a new field appears in the review without
// any code here. What has no form, such as the calendar, is compared by functions of its own.
//
// Three similar names tell lists apart. part is the ID of the tab that shows a [list], and a tab may
// have several lists. l.path is the list's path in the plan, such as "desks". l.kind is what one of
// its items is, such as "desk".

// Change describes one difference between two plans.
type Change struct {
	Path          string      // path in the new plan
	Item          phrase.Text // the name of the item
	Detail        phrase.Text // the field, or "added" or "removed"
	Before, After string      // the values as the user reads them
	BlocksApply   bool        // blocks applying the plan; Detail says why

	fields func() []Change // lists an added item's main fields; a function, since only the review needs them
}

// Changes lists the differences between two plans, in page order and in language lang.
func Changes(old, new *plan.Plan, activity Activity, lang string) []Change {
	// The first offer of appointments may lower a weight of the call order. The user did not make
	// that change, so withFirstOffersWeight hides it by making it in a copy of the old plan too.
	c := comparison{old: withFirstOffersWeight(old, new), new: new, activity: activity, lang: lang}
	for _, p := range parts() {
		for _, l := range p.lists {
			c.compareList(p.id, l)
		}
	}

	c.compareExceptions() // dates in the format that preceded calendar entries
	c.compareEntries()    // calendar entries
	c.compareResting()    // services that stop or resume being offered
	c.compareGroupPictograms("menu", old.Menu, new.Menu)

	// No form here edits the address of the tickets' status page. It can still differ in a plan that
	// was read from an office file, or in the previous plan that an undo brings back.
	if old.StatusAddress != new.StatusAddress {
		c.add(Change{
			Item:   phrase.T("frame.online"),
			Detail: phrase.T("setup.field.status_address"),
			Before: old.StatusPage(),
			After:  new.StatusPage(),
		})
	}

	return c.all
}

// comparison collects the changes between two plans.
type comparison struct {
	old, new *plan.Plan
	activity Activity
	lang     string
	all      []Change
}

func (c *comparison) add(one Change) { c.all = append(c.all, one) }

// missingFrom lists the names that are not in other, after a sign, as in "+ Taxes, Roads". It
// returns "" if there are none.
func missingFrom(sign string, names, other []string) string {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(other, name) })
	if len(names) == 0 {
		return ""
	}
	return sign + " " + strings.Join(names, ", ")
}

// compareList compares the items of a list by key. A list without keys, such as the menu, is compared as
// a whole.
//
// The items of a derived list come and go with those of another list, as each unit has a brand. The
// other list reports what was added, removed or reordered, so only their fields are compared.
func (c *comparison) compareList(part string, l list) {
	if isSameList(l, c.old, c.new) {
		return
	}
	if l.key == nil {
		c.compareWhole(part, l)
		return
	}

	oldKeys := indexByKey(l, c.old)
	newKeys := indexByKey(l, c.new)
	for j := range l.size(c.new) {
		if i, exists := oldKeys[l.key(c.new, j)]; exists {
			c.compareItem(l, i, j)
		} else if !l.isDerived {
			c.add(Change{
				Path:   l.item(j),
				Item:   l.fullName(c.new, j, c.lang),
				Detail: phrase.T("setup.change_added"),
				fields: func() []Change { return c.mainFields(l, j) },
			})
		}
	}

	if l.isDerived {
		return
	}
	c.addRemoved(l, newKeys)
	if !slices.Equal(sharedKeys(l, c.old, newKeys), sharedKeys(l, c.new, oldKeys)) {
		c.add(Change{Path: l.path, Item: phrase.T("setup.part." + part), Detail: phrase.T("setup.change_order")})
	}
}

// compareWhole adds one change for a list that differs. The menu gets one for each service's tile instead, if any moved.
func (c *comparison) compareWhole(part string, l list) {
	if digest(l, c.old) == digest(l, c.new) {
		return
	}
	if part == "menu" {
		found := c.compareTiles()
		if found {
			return
		}
	}

	change := Change{Path: l.path, Item: phrase.T("setup.part." + part), Detail: phrase.T("setup.change_changed")}
	oldSize := l.size(c.old)
	newSize := l.size(c.new)
	if oldSize != newSize {
		change.Before = itoa(oldSize)
		change.After = itoa(newSize)
	}
	c.add(change)
}

// isMainField reports whether the review lists a field of the new item j. It leaves out the fields
// that are folded under "More", translations, unticked boxes and a missing pictogram. A service's
// access (tickets or appointments) is listed only if it is by appointment only.
func (c *comparison) isMainField(f field, j int) bool {
	isTranslation := f.lang != "" && f.lang != c.new.Lang()
	isUnticked := f.kind == checkField && f.chosen(c.new)[0] == yesID(false)
	lacksPicture := f.isGrid && f.chosen(c.new)[0] == "" // a grid is a choice among pictograms
	switch {
	case f.label == lastDayField: // it is folded, but too important to leave out
		return true
	case f.rare, isTranslation, isUnticked, lacksPicture:
		return false
	case f.label == offeredField, f.label == seasonField: // the tile and the season have changes of their own
		return false
	case f.label == accessField:
		return c.new.Services[j].ByAppointment
	}
	return true
}

// mainFields returns a change for each field that the form of the new item j shows unfolded, apart
// from its name and empty fields.
func (c *comparison) mainFields(l list, j int) (all []Change) {
	itemName := l.fullName(c.new, j, c.lang)
	name := localize(c.lang, l.row(c.new, j, c.lang).Text)
	for k, f := range l.form(c.new, j) {
		if !c.isMainField(f, j) {
			continue
		}

		text := f.displayText(c.new, c.lang)
		isName := f.label == "name" || (k == 0 && strings.HasSuffix(name, text)) // as the number in "Desk 3"
		if text != "" && !isName {
			all = append(all, Change{Path: f.id, Item: itemName, Detail: f.title(), After: inOneLine(text)})
		}
	}
	return all
}

// compareTiles adds a change for each service whose tile was added, moved or removed, and reports whether
// there were any.
func (c *comparison) compareTiles() (found bool) {
	for i, s := range c.new.Services {
		oldGroups, had := edit.TilePlace(c.old.Menu, s.ID)
		newGroups, has := edit.TilePlace(c.new.Menu, s.ID)
		if had == has && slices.Equal(oldGroups, newGroups) {
			continue
		}

		change := Change{Path: "menu", Item: servicesList().fullName(c.new, i, c.lang), Detail: phrase.T("setup.change_no_tile")}
		if has {
			top := slices.IndexFunc(c.new.Menu, func(item plan.MenuItem) bool { return edit.OnMenu([]plan.MenuItem{item}, s.ID) })
			change.Path = itemPath("menu", top)
			change.Detail = phrase.T("setup.change_tile_first")
		}
		if len(newGroups) > 0 { // the tile lies within groups, not on the first page
			var groups []string
			for _, name := range newGroups {
				groups = append(groups, name.In(c.lang))
			}
			change.Detail = phrase.T("setup.change_tile", "Place", strings.Join(groups, " › "))
		}
		c.add(change)
		found = true
	}
	return found
}

// addRemoved adds a change for each old item whose key is not among newKeys.
func (c *comparison) addRemoved(l list, newKeys map[string]int) {
	for i := range l.size(c.old) {
		if _, exists := newKeys[l.key(c.old, i)]; exists {
			continue
		}
		change := Change{Path: l.path, Item: l.fullName(c.old, i, c.lang), Detail: phrase.T("setup.change_removed")}
		if l.kind == "series" { // a letter with which tickets are numbered
			change.Detail = phrase.T("setup.change_removed_series")
		}

		// Only for services and desks does inUse depend on what is going on in the office: waiting
		// tickets, or a signed-in clerk. These can appear after the item was removed from the
		// draft.
		if l.kind == "service" || l.kind == "desk" {
			if why := l.inUse(c.old, c.activity, i); !why.Empty() {
				change.Detail = why
				change.BlocksApply = true
			}
		}
		c.add(change)
	}
}

// compareItem compares one item field by field. It has index i in the old plan, and j in the new.
func (c *comparison) compareItem(l list, i, j int) {
	if l.equal != nil && l.equal(c.old, c.new, i, j) {
		return
	}

	oldFields := l.form(c.old, i)
	newFields := l.form(c.new, j)
	for _, f := range newFields {
		// A mirror shows a value that another field or comparison reports already.
		if f.isMirror {
			continue
		}
		name := f.relativeID(l, j)
		from, shown := "", "" // the old value as compared, and as the user reads it
		k := slices.IndexFunc(oldFields, func(oldField field) bool { return oldField.relativeID(l, i) == name })
		if k >= 0 {
			from = c.value(l, oldFields[k], c.old, i)
			shown = oldFields[k].displayText(c.old, c.lang)
		}

		if to := c.value(l, f, c.new, j); from != to {
			change := Change{
				Path:   f.id,
				Item:   l.fullName(c.new, j, c.lang),
				Detail: c.fieldLabel(l, i, f),
				Before: inOneLine(shown),
				After:  inOneLine(f.displayText(c.new, c.lang)),
			}

			// For a choice of several options, only the removed and added options are named, unless
			// a side is empty: an empty selection may mean "all". A non-empty from also means that
			// the old field exists, so k is valid.
			if f.kind == multiSelectField && from != "" && to != "" {
				had := oldFields[k].chosenNames(c.old, c.lang)
				has := f.chosenNames(c.new, c.lang)
				change.Before = missingFrom("−", had, has)
				change.After = missingFrom("+", has, had)
			}
			c.add(change)
		}
	}

	// The rest reports fields that the form has lost. An offer (of bookable times) is exempt: it
	// loses its weekdays' fields when it starts to follow the opening hours, and that must not read as
	// closing on those days.
	if l.kind == "offer" {
		return
	}
	for _, oldField := range oldFields {
		name := oldField.relativeID(l, i)
		isGone := !slices.ContainsFunc(newFields, func(f field) bool { return f.relativeID(l, j) == name })
		if isGone && !oldField.isMirror && c.value(l, oldField, c.old, i) != "" {
			c.add(Change{
				Path:   l.item(j),
				Item:   l.fullName(c.new, j, c.lang),
				Detail: c.fieldLabel(l, i, oldField),
				Before: oldField.displayText(c.old, c.lang),
			})
		}
	}
}

// fieldLabel names the changed field. For an occupied desk that is renumbered it names the clerk,
// because residents are on their way to the old number.
func (c *comparison) fieldLabel(l list, i int, f field) phrase.Text {
	if l.path == "desks" && f.label == "number" {
		if clerk := c.activity.Clerk(c.old.Desks[i].ID); clerk != "" {
			return phrase.T("setup.change_used_desk", "Clerk", clerk)
		}
	}
	if f.lang != "" && f.lang != c.new.Lang() {
		return phrase.Literal(localize(c.lang, f.title()) + " (" + localize(c.lang, languageName(f.lang)) + ")")
	}
	return f.title()
}

// value returns the content of a field of item i in p, as a string that is only for comparing. It
// includes a nested list.
func (c *comparison) value(l list, f field, p *plan.Plan, i int) string {
	switch f.kind {
	case textField:
		return f.get(p)
	case selectField, multiSelectField, checkField:
		return strings.Join(f.chosen(p), ",") // IDs, so that a renamed option is not a change
	}
	inner, _ := l.nested(f.id[strings.LastIndex(f.id, ".")+1:], i) // "desks[0].weights" opens the list "weights"
	return digest(inner, p)
}

// digest serialises a list for comparison: the values of all its items' fields, including nested
// lists. It leaves out the mirrors, whose values are reported elsewhere.
func digest(l list, p *plan.Plan) string {
	var b strings.Builder
	for i := range l.size(p) {
		b.WriteString("[")
		for _, f := range l.form(p, i) {
			if f.isMirror {
				continue
			}

			b.WriteString(f.label + "=")
			switch f.kind {
			case textField:
				b.WriteString(f.get(p))
			case listField:
				if inner, ok := l.nested(f.id[strings.LastIndex(f.id, ".")+1:], i); ok {
					b.WriteString(digest(inner, p))
				}
			default:
				b.WriteString(strings.Join(f.chosen(p), ","))
			}
			b.WriteString("\n")
		}
		b.WriteString("]")
	}

	return b.String()
}

// isSameList reports whether a list is known to be identical in both plans.
func isSameList(l list, old, new *plan.Plan) bool {
	n := l.size(new)
	if l.equal == nil || l.size(old) != n {
		return false
	}
	for i := range n {
		if !l.equal(old, new, i, i) {
			return false
		}
	}
	return true
}

// indexByKey maps each key in a list to the index of its first item.
func indexByKey(l list, p *plan.Plan) map[string]int {
	indexes := make(map[string]int)
	for i := range l.size(p) {
		if _, exists := indexes[l.key(p, i)]; !exists {
			indexes[l.key(p, i)] = i
		}
	}
	return indexes
}

// sharedKeys returns the keys of a list that are also in other, in list order.
func sharedKeys(l list, p *plan.Plan, other map[string]int) (keys []string) {
	for i := range l.size(p) {
		if _, there := other[l.key(p, i)]; there {
			keys = append(keys, l.key(p, i))
		}
	}
	return keys
}
