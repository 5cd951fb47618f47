package builder

import (
	"fmt"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// Option is one option of a drop-down or a choice.
type Option struct {
	ID            string // stays the same when other options come and go
	Label, Detail phrase.Text
	On            bool
	Choose        func()
}

// OneOf returns an option for each value. The option for chosen is on, and choosing an option calls
// set. Each ID is "=" followed by the value.
func OneOf[T comparable](chosen T, set func(T), name func(T) phrase.Text, values ...T) []Option {
	return Map(values, func(v T) Option {
		return Option{ID: "=" + fmt.Sprint(v), Label: name(v), On: v == chosen, Choose: func() { set(v) }}
	})
}

// Select adds a drop-down.
func (b *Builder) Select(id, label string, options []Option) *page.Block {
	rows := Map(options, func(o Option) page.Row {
		return page.Row{ID: o.ID, Text: o.Label, Detail: o.Detail, On: o.On}
	})
	block := page.Block{Kind: page.Select, ID: id, Text: phrase.T(label), Rows: rows}
	return b.Rows(block, func(i int) { options[i].Choose() })
}

// Choice adds a few options that are all in sight.
func (b *Builder) Choice(id, label string, options []Option) *page.Block {
	return b.WithOptions(b.Add(page.Block{Kind: page.Choice, ID: id, Text: phrase.T(label)}), options)
}

// WithOptions gives a choice its options, or a field its tabs.
func (b *Builder) WithOptions(block *page.Block, options []Option) *page.Block {
	block.Options = Map(options, func(o Option) phrase.Text { return o.Label })
	block.Chosen = slices.IndexFunc(options, func(o Option) bool { return o.On })
	b.On(block.ID, func(c page.Chose) {
		if 0 <= c.Option && c.Option < len(options) {
			options[c.Option].Choose()
		}
	})
	return block
}
