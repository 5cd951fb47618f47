package changes

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file compares one item, such as a service, field by field. A field that is a mirror shows a
// value which is reported elsewhere, so it is skipped.

// item is an item of a list in one of the two plans, with its form.
type item struct {
	list   forms.List
	plan   *plan.Plan
	index  int
	fields []forms.Field
}

func itemOf(l forms.List, p *plan.Plan, i int) item { return item{l, p, i, l.Form(p, i)} }

// field returns the item's field with a name, such as "minutes", or false if its form has none.
func (it item) field(name string) (forms.Field, bool) {
	k := slices.IndexFunc(it.fields, func(f forms.Field) bool { return it.nameOf(f) == name })
	if k < 0 {
		return forms.Field{}, false
	}
	return it.fields[k], true
}

func (it item) nameOf(f forms.Field) string { return f.RelativeID(it.list, it.index) }

// value returns the content of a field, as a string that is only for comparing.
func (it item) value(f forms.Field) string {
	switch f.Kind {
	case forms.TextField:
		return f.Get(it.plan)
	case forms.ListField:
		return digest(it.list.Inner(f.ID, it.index), it.plan)
	default:
		return strings.Join(f.Chosen(it.plan), ",") // IDs, so that a renamed option is not a change
	}
}

// digest serialises a list for comparing: the values of all its items' fields, and of nested lists.
func digest(l forms.List, p *plan.Plan) string {
	var b strings.Builder
	for i := range l.Size(p) {
		it := itemOf(l, p, i)
		b.WriteString("[")
		for _, f := range it.fields {
			if !f.IsMirror {
				b.WriteString(f.Label + "=" + it.value(f) + "\n")
			}
		}
		b.WriteString("]")
	}
	return b.String()
}

// inItem returns the changes of an item that has index i in the old plan, and j in the new.
func (c comparison) inItem(l forms.List, i, j int) []Change {
	if l.Equal != nil && l.Equal(c.old, c.new, i, j) {
		return nil
	}

	was, is := itemOf(l, c.old, i), itemOf(l, c.new, j)
	all := c.changedFields(was, is)

	// An offer of bookable times loses its weekdays' fields when it starts to follow the opening
	// hours, and that must not read as closing on those days.
	if l.Kind != forms.OfferKind {
		all = append(all, c.lostFields(was, is)...)
	}
	return all
}

// changedFields returns a change for each field of the new form whose value was another, or missing.
func (c comparison) changedFields(was, is item) (all []Change) {
	for _, f := range is.fields {
		if f.IsMirror {
			continue
		}

		oldField, existed := was.field(is.nameOf(f))
		from, to := "", is.value(f)
		if existed {
			from = was.value(oldField)
		}
		if from == to {
			continue
		}

		change := Change{
			Path:   f.ID,
			Item:   is.list.FullName(c.new, is.index, c.lang),
			Detail: c.fieldLabel(f, was.index),
			After:  forms.InOneLine(f.DisplayText(c.new, c.lang)),
		}
		if existed {
			change.Before = forms.InOneLine(oldField.DisplayText(c.old, c.lang))
		}

		// Of several options, only the removed and added ones are named. An empty selection is
		// shown whole, since it may mean "all".
		if f.Kind == forms.MultiSelectField && from != "" && to != "" {
			had, has := oldField.ChosenNames(c.old, c.lang), f.ChosenNames(c.new, c.lang)
			change.Before = missingFrom("−", had, has)
			change.After = missingFrom("+", has, had)
		}
		all = append(all, change)
	}
	return all
}

// missingFrom lists the names that are not in other, after a sign, as in "+ Taxes, Roads". It
// returns "" if there are none.
func missingFrom(sign string, names, other []string) string {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(other, name) })
	if len(names) == 0 {
		return ""
	}
	return sign + " " + strings.Join(names, ", ")
}

// lostFields returns a change for each field that had a value, and that the new form lacks.
func (c comparison) lostFields(was, is item) (all []Change) {
	for _, f := range was.fields {
		if _, stays := is.field(was.nameOf(f)); stays || f.IsMirror || was.value(f) == "" {
			continue
		}
		all = append(all, Change{
			Path:   is.list.Item(is.index),
			Item:   is.list.FullName(c.new, is.index, c.lang),
			Detail: c.fieldLabel(f, was.index),
			Before: f.DisplayText(c.old, c.lang),
		})
	}
	return all
}

// fieldLabel names a changed field of the old plan's item i. For an occupied desk that is renumbered
// it names the clerk, because residents are on their way to the old number.
func (c comparison) fieldLabel(f forms.Field, i int) phrase.Text {
	if f.Role == forms.DeskNumber {
		if clerk := c.activity.Clerks[c.old.Desks[i].ID]; clerk != "" {
			return phrase.T("setup.change_used_desk", "Clerk", clerk)
		}
	}
	if f.IsInOtherLanguage(c.new.Lang()) {
		return phrase.Literal(i18n.Localize(c.lang, f.Title()) + " (" + i18n.Localize(c.lang, forms.LanguageName(f.Lang)) + ")")
	}
	return f.Title()
}

// mainFields returns a change for each field that the form of the new item j shows unfolded, apart
// from its name and empty fields.
func (c comparison) mainFields(l forms.List, j int) (all []Change) {
	itemName := l.FullName(c.new, j, c.lang)
	name := i18n.Localize(c.lang, l.Row(c.new, j, c.lang).Text)
	for k, f := range l.Form(c.new, j) {
		if !c.isMainField(f, j) {
			continue
		}

		text := f.DisplayText(c.new, c.lang)
		isName := f.Role == forms.ItemName || (k == 0 && strings.HasSuffix(name, text)) // as the number in "Desk 3"
		if text != "" && !isName {
			all = append(all, Change{Kind: Added, Path: f.ID, Item: itemName, Detail: f.Title(), After: forms.InOneLine(text)})
		}
	}
	return all
}

// isMainField reports whether a field of the new item j is worth listing. That leaves out the fields
// that are folded under "More", translations, unticked boxes and a missing pictogram.
func (c comparison) isMainField(f forms.Field, j int) bool {
	switch f.Role {
	case forms.LastDay: // it is folded, but too important to leave out
		return true
	case forms.ServicePlace, forms.ServiceSeason: // the tile and the season have changes of their own
		return false
	case forms.ServiceAccess:
		return c.new.Services[j].ByAppointment
	}

	isUnticked := f.Kind == forms.CheckField && !f.IsTicked(c.new)
	lacksPicture := f.IsGrid && f.Chosen(c.new)[0] == ""
	return !f.IsRare && !f.IsInOtherLanguage(c.new.Lang()) && !isUnticked && !lacksPicture
}
