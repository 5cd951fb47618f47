package signage

import (
	"slices"
	"strings"
	"time"

	"okienko/office/queue"
)

// Slide is one page of an item in one variant: all that a template needs to draw it.
type Slide struct {
	Edition     Edition
	Content     Content // Media and Data hold only what is on this page
	Variant     Variant
	Page, Pages int // the first is 1
	Credit      Credit
	Length      time.Duration
}

// Credit says where a slide's data come from. It is zero for data typed by hand.
type Credit struct {
	Name     string
	Answered queue.Moment // the last good answer, or zero
	Silent   queue.Moment // since when there has been none; zero while the source answers
}

// credit returns the credit of a source. A screen that is cut off hears of no failure, so an
// answer that is long overdue counts as one.
func (s Source) credit(w *window) Credit {
	const missedAnswers = 3
	c := Credit{Name: s.Name, Answered: s.Answered, Silent: s.Failing}
	if s.Answered == 0 {
		c.Silent = earlier(c.Silent, s.Changed)
	} else if c.Silent == 0 && w.passed(s.Answered.Add(missedAnswers*s.Format.Every())) {
		c.Silent = s.Answered
	}
	return c
}

// Preview returns the slides that a post would have on a screen at a moment, whatever its audience
// and schedule.
func (s *State) Preview(item Item, screen Screen, at queue.Moment) []Slide {
	item.Live = item.Post()
	c := candidate{item: item, window: windowAt(at)}
	s.fill(&c)
	return c.slides(screen)
}

func (c candidate) slides(screen Screen) []Slide {
	post := c.item.Live
	content := post.Content
	content.Data = c.data
	pages := content.pages(screen)
	edition := Edition{Item: c.item.ID, Unit: c.item.Unit, Switched: c.item.Switched, Label: post.Label()}
	var slides []Slide
	for _, v := range content.variants(screen.Settings.Variants) {
		for i, page := range pages {
			length := max(page.readingTime(v), time.Duration(post.Seconds)*time.Second)
			if page.Kind == Film && len(page.Media) > 0 {
				length = page.Media[0].Length()
			}
			slides = append(slides, Slide{edition, page, v, i + 1, len(pages), c.credit, length})
		}
	}
	return slides
}

// variants returns those in which the content was written and that a screen wants. Films and
// documents are the same in all, and are shown once.
func (c Content) variants(wanted []Variant) []Variant {
	own := without(Variants(), func(v Variant) bool {
		return c.Title.Own(v)+c.Text.Own(v) == "" || len(wanted) > 0 && !slices.Contains(wanted, v)
	})
	switch {
	case len(own) == 0:
		return []Variant{Polish}
	case c.Kind == Film || c.Kind == Document || c.Kind == Gallery:
		return own[:1]
	}
	return own
}

// pages splits content into what fits one slide.
func (c Content) pages(screen Screen) []Content {
	switch c.Kind {
	case Gallery, Document:
		return split(c, 1, func(c *Content) *[]Media { return &c.Media })
	case News:
		return split(c, 1, func(c *Content) *[]Story { return &c.Data.News })
	case Warnings:
		return split(c, 1, func(c *Content) *[]Warning { return &c.Data.Warnings })
	case Table:
		return split(c, c.rowsOn(screen), func(c *Content) *[][]string { return &c.Data.Table.Rows })
	case Events:
		return split(c, c.rowsOn(screen), func(c *Content) *[]Event { return &c.Data.Events })
	case Contacts:
		return split(c, c.rowsOn(screen), func(c *Content) *[]Contact { return &c.Data.Contacts })
	}
	return []Content{c}
}

// split spreads a list evenly over the fewest pages that hold at most most elements each.
func split[T any](c Content, most int, list func(*Content) *[]T) []Content {
	all := *list(&c)
	pages := make([]Content, max(1, (len(all)+most-1)/most))
	for i := range pages {
		pages[i] = c
		*list(&pages[i]) = all[i*len(all)/len(pages) : (i+1)*len(all)/len(pages)]
	}
	return pages
}

// readingTime returns how long a page stays: 2.5 words a second, and longer in plain words.
func (c Content) readingTime(v Variant) time.Duration {
	const shortest, longest = 8 * time.Second, time.Minute
	perWord := 400 * time.Millisecond
	if v == Easy {
		perWord = 600 * time.Millisecond
	}
	texts := []string{c.Title.In(v), c.Text.In(v), c.Place}
	for _, m := range c.Media {
		texts = append(texts, m.Caption.In(v))
	}
	for _, row := range c.Data.Table.Rows {
		if c.Kind == Table {
			texts = append(texts, row...)
		}
	}
	for _, e := range c.Data.Events {
		texts = append(texts, e.Title, e.Place, "date time")
	}
	for _, p := range c.Data.Contacts {
		texts = append(texts, p.Name, p.Role, p.Phone, p.Mail, p.Room)
	}
	for _, n := range c.Data.News {
		texts = append(texts, n.Title, n.Text)
	}
	for _, w := range c.Data.Warnings {
		texts = append(texts, w.Title.In(v), w.Text.In(v))
	}
	length := time.Duration(len(strings.Fields(strings.Join(texts, " ")))) * perWord
	if c.Kind == Document || c.Kind == Map || c.Kind == Chart || c.Kind == Hours {
		length = max(length, 2*shortest) // their words cannot be counted
	}
	return max(shortest, min(length, longest)).Round(time.Second)
}
