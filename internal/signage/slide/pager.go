package slide

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"math"
	"sort"
	"time"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

// The pager divides a long slide into pages. It sees the slide as a list of parts, such as words or
// rows (see [division]), and finds by trial layouts how many fit on each page. Trials are slow, so
// results are cached by pagingKey.

// Pages is the signage.Pager for these templates. It spreads a slide that is too long for one page
// evenly over the fewest pages. The result depends on neither the time nor the plan, so pages do
// not change in the middle of a playlist.
func Pages(whole signage.Slide, on signage.Screen, zone *time.Location) (pages []signage.Slide) {
	// A panic here would stop the loop that shows a hall's calls. The slide stays undivided, and
	// drawing it reports the error.
	defer func() {
		if recover() != nil {
			pages = []signage.Slide{whole}
		}
	}()

	if whole.Content.Footnote.In(whole.Variant) != "" {
		return pagesWithFootnote(whole, on, zone)
	}
	return paginateOrStandIn(whole, on, zone)
}

// paginateOrStandIn divides a slide, or the table that stands in for its chart.
func paginateOrStandIn(whole signage.Slide, on signage.Screen, zone *time.Location) []signage.Slide {
	if whole.Content.Kind == signage.Chart || whole.Reshaped {
		s := standIns.get(pagingKey(whole, on, zone), func() standIn { return standInFor(whole, on, zone) })
		if len(s.table.Rows) > 0 {
			whole = asTable(whole, s.table)
			whole.ForChart = s.illegible
		}
	}
	return paginate(whole, on, zone)
}

// standIn is the table that a screen shows in place of a chart. It is zero if the chart is drawn.
type standIn struct {
	table     signage.Grid
	illegible bool // the chart is sound, but not legible on this screen
}

var standIns = memo[[sha256.Size]byte, standIn]{size: 4 * signage.MaxItems}

// standInFor returns the table to show if a chart cannot be drawn, or if the table would be more
// legible.
func standInFor(chart signage.Slide, on signage.Screen, zone *time.Location) standIn {
	table := meaning.ChartTable(chart.Content.Data.Table, chart.Content.Shape)
	if chart.Reshaped || chartOf(chart).FallsBackToTable() {
		return standIn{table: table}
	}
	params := newPager(chart, on, zone).params
	legibilityOf := func(s signage.Slide) float64 { return legibility(paginate(s, on, zone), params) }
	own := legibilityOf(chart)
	if own < 1 && legibilityOf(asTable(chart, table)) > own {
		return standIn{table: table, illegible: true}
	}
	return standIn{}
}

// legibility returns the size of the smallest text on some pages as a share of the legible size,
// and at most 1.
func legibility(pages []signage.Slide, params Params) float64 {
	worst := 1.0
	for i, s := range pages {
		s.Page, s.Pages = i+1, len(pages)
		p := compose(s, params)
		worst = min(worst, p.smallest()/(roundingTolerance*p.minText()))
	}
	return worst
}

// paginate divides a slide into pages.
func paginate(whole signage.Slide, on signage.Screen, zone *time.Location) (pages []signage.Slide) {
	d := divisionOf(whole, on.Panel)
	if d.parts == 0 {
		return []signage.Slide{whole}
	}

	found := pagings.get(pagingKey(whole, on, zone), func() paging { return newPager(whole, on, zone).paging() })
	if found.pictureFirst {
		picture := whole
		c := whole.Content
		untitled := c.Untitled || fillsZone(c.Media[0], on) // the next page has the title
		picture.Content = signage.Content{
			Kind:     signage.Picture,
			Title:    c.Title,
			Untitled: untitled,
			Media:    c.Media,
			Cropped:  c.Cropped,
			Style:    c.Style,
		}
		whole.Content.Media = nil
		return append([]signage.Slide{picture}, Pages(whole, on, zone)...)
	}

	if len(found.tables) > 0 {
		for _, grid := range found.tables {
			pages = append(pages, Pages(asTable(whole, grid), on, zone)...)
		}
		return pages
	}

	if len(found.ends) == 1 {
		return []signage.Slide{whole}
	}
	pages = make([]signage.Slide, len(found.ends))
	from := 0
	for i, to := range found.ends {
		pages[i] = d.cut(from, to)
		pages[i].TypeSize = found.step
		from = to
	}
	return pages
}

// paging says after which parts the pages end, and at which step all of them fit. If pictureFirst
// or tables is set, the slide is instead replaced by others, which are divided in turn.
type paging struct {
	ends []int
	step float64

	pictureFirst bool           // a notice's picture needs a page of its own
	tables       []signage.Grid // what is shown in place of a table that is too wide, or whose rows are too tall
}

var pagings = memo[[sha256.Size]byte, paging]{size: 4 * signage.MaxItems}

// pagingKey returns a hash of everything that a slide's division depends on.
func pagingKey(s signage.Slide, on signage.Screen, zone *time.Location) [sha256.Size]byte {
	if s.Credit.Silent == 0 {
		s.Credit.Answered = 0 // not shown
	}
	s.Content.Data.Weather = nil // alone among the data, it could fail to be encoded

	data, _ := json.Marshal([]any{s.Content, stampKey(s), s.Agenda, s.Variant, s.Credit, on.Panel, on.Settings.Layout, on.Settings.Contrast, zone.String()})
	return sha256.Sum256(data)
}

// pager finds where the pages of one slide end on one shape of screen, by laying out trial pages. A
// step is the scale of a layout in pixels: font sizes and gaps are multiples of it, so a smaller
// step fits more on a page. An end is the index of the first part of the next page.
type pager struct {
	division
	params     Params
	targetStep float64 // the step at which pages are filled
	tableCache *tableCache
	finish     finish // plain, except to choose the step of pages whose ends are settled
}

func newPager(s signage.Slide, on signage.Screen, zone *time.Location) pager {
	const eventsReserve = 1.05 // room to spare, since the wording of a date changes as it comes near

	// Pages are measured as if seen so long before their date, when no day is yet called "today" or "tomorrow".
	const ahead = 8 * 24 * time.Hour
	if len(s.Whole.Table.Rows) > 0 {
		s.Whole.Table = meaning.Analysed(s.Whole.Table) // once, and not at every trial
	}

	c := s.Content
	seen := cmp.Or(first(c.Data.Events).From, c.At, c.Until).Add(-ahead)
	on.ID = "" // screens of one shape share the result
	g := pager{
		division:   divisionOf(s, on.Panel),
		params:     Params{Screen: on, Zone: zone, Now: seen},
		targetStep: minLegibleStep * on.Panel.UsualText(),
		tableCache: &tableCache{},
	}
	if c.Kind == signage.Events {
		g.targetStep *= eventsReserve
	}
	return g
}

// layOut returns the page that has the parts from up to, but not including, to, at a step of at
// most limit; 0 means no limit. A trial only finds out whether the parts fit at the limit itself,
// and leaves the page's step at 0 if they do not.
func (g pager) layOut(from, to int, limit float64, trial bool) *page {
	s := g.cut(from, to)
	s.TypeSize = limit
	s.Page, s.Pages = min(from+1, 2), 2 // templates only tell the first page from later ones
	if to-from == g.parts {
		s.Pages = 1
	}
	return laidOut(s, g.params, func(p *page) {
		p.isTrial = trial
		p.finish = g.finish
		p.tableCache = g.tableCache
		p.slide()
	}, 0)
}

// stepOf returns the largest step, up to limit, at which some parts fit on one page.
func (g pager) stepOf(from, to int, limit float64) float64 {
	return g.layOut(from, to, limit, false).step
}

// fits reports whether some parts fit on one page at the target step.
func (g pager) fits(from, to int) bool {
	return to-from <= g.maxParts && g.layOut(from, to, g.targetStep, true).step >= roundingTolerance*g.targetStep
}

// leavesPictureSmall reports whether a notice's words would leave little room to a large picture. A crest needs little.
func (g pager) leavesPictureSmall(m signage.Media) bool {
	const large = 800 // pixels
	little := 0.2     // of the zone
	if m.Height >= m.Width {
		little = 0.14 // it may still stand beside the words
	}
	p := g.layOut(0, g.parts, g.targetStep, true)

	// The picture is small if it covers less than the share little of the page, and less than half
	// of the area that it would have alone.
	return max(m.Width, m.Height) >= large && p.pictureElement().area() < min(little*p.whole.area(), p.whole.contain(m).area()/2)
}

// paging chooses how to divide the slide. After maps and notices with a picture, which are special,
// it prefers in this order: one page of text with a large headline, spacious pages of text, a single
// tight page, a table with its tall rows split, a table divided by columns, and evenly filled pages.
func (g pager) paging() paging {
	c := g.cut(0, 1).Content
	if c.Kind == signage.Map {
		return paging{ends: g.legendEnds(c.Media[0])}
	}

	single := g.fits(0, g.parts)
	isOnPhotograph := photographic(c) && !g.params.Screen.Settings.Contrast
	hasPictureBesideWords := c.Kind == signage.Notice && len(c.Media) > 0 && !isOnPhotograph
	switch {
	case hasPictureBesideWords && (!single || g.leavesPictureSmall(c.Media[0]) || g.squeezesLongText()):
		return paging{pictureFirst: true}
	case hasPictureBesideWords:
		return paging{ends: []int{g.parts}}
	}

	if g.suitsOnePage() {
		return paging{ends: []int{g.parts}}
	}
	if spacious, ok := g.spaciousPaging(); ok {
		return spacious
	}
	if single {
		return g.withRoomForTitle(paging{ends: []int{g.parts}})
	}

	if grid, halved := g.withTallRowsHalved(); halved && g.breaksInsideRow(grid) {
		return paging{tables: []signage.Grid{grid}}
	}

	ends := g.greedyEnds()
	if narrower, pages := g.byColumns(); len(narrower) > 0 && pages <= len(ends) {
		return paging{tables: narrower}
	}
	return g.withRoomForTitle(g.evenPaging(ends))
}

// evenPaging evens out full pages, and finds the largest step that suits them all. That step leaves
// room for the finish of a text, as far as the target step allows.
func (g pager) evenPaging(ends []int) paging {
	found := paging{ends: g.evenEnds(ends), step: math.Inf(1)}
	finished := g
	finished.finish = withSentences
	isText := takesFinish(g.cut(0, 1).Content.Kind)

	from := 0
	for _, to := range found.ends {
		found.step = min(found.step, max(g.targetStep, g.stepOf(from, to, found.step)))
		if isText {
			found.step = min(found.step, max(g.targetStep, finished.stepOf(from, to, found.step)))
		}
		from = to
	}
	return found
}

// byColumns divides a wide table into narrower ones, which keep more rows together, and counts their pages.
func (g pager) byColumns() (narrower []signage.Grid, pages int) {
	p := g.layOut(0, g.parts, g.targetStep, true)
	for _, columns := range p.columnPages {
		grid := withColumns(p.tableData().Grid, columns)
		narrower = append(narrower, grid)
		pages += len(Pages(asTable(p.Slide, grid), g.params.Screen, g.params.Zone))
	}
	return narrower, pages
}

// asTable returns a slide that shows g as a plain table, and is otherwise like s.
func asTable(s signage.Slide, g signage.Grid) signage.Slide {
	s.Content.Kind = signage.Table
	s.Content.Shape = ""
	s.Content.Data.Table, s.Whole.Table = g, g
	s.TypeSize = 0
	s.Reshaped = false
	return s
}

// greedyEnds fills each page in turn, and returns where the pages end. If one part alone is too
// much, as in a table that is too wide, more pages would not help. It then lowers the target step,
// and Check reports the small text.
func (g *pager) greedyEnds() (ends []int) {
	const stepShare = 0.98 // of the step at which the parts only just fit

	// n is how many parts fit on a page. Each page's count is the first guess for the next. The
	// loop starts again only at a step that is lower than before and above one pixel, so it ends.
	for from, n := 0, g.minParts; from < g.parts; {
		n = largestThat(g.parts-from, n, func(n int) bool { return g.fits(from, from+n) })
		if n == 0 {
			if step := stepShare * g.stepOf(from, min(g.parts, from+g.minParts), g.targetStep); step > 1 && step < g.targetStep {
				g.targetStep = step
				// Begin again from the first page, at the lower step.
				ends, from, n = nil, 0, g.minParts
				continue
			}
			n = min(g.maxParts, g.parts-from)
		}
		// The page may give up half of its parts to end at a better place.
		from = g.bestEnd(from+(n+1)/2, from+n, float64(from+n))
		ends = append(ends, from)
	}
	return ends
}

// evenEnds moves the ends of full pages back, so that the last page is not nearly empty and each
// page ends at a good place.
func (g pager) evenEnds(ends []int) []int {
	for i := len(ends) - 2; i >= 0; i-- {
		from := 0
		full, next := ends[i], ends[i+1]
		if i > 0 {
			from = ends[i-1]
		}
		// The next page could take so many parts more. That room is shared among it and the i+1 pages before it.
		spare := largestThat(full-1, 1, func(n int) bool { return g.fits(full-n, next) })
		ideal := float64(full) - float64(spare)*float64(i+1)/float64(i+2)
		ends[i] = g.bestEnd(max(full-spare, from+1), full, ideal)
	}
	return ends
}

// bestEnd returns the end between earliest and latest for which the distance from ideal plus the
// break's cost is least.
func (g pager) bestEnd(earliest, latest int, ideal float64) int {
	cost := func(end int) float64 { return math.Abs(float64(end)-ideal) + g.breakCost(end) }
	best := latest
	for end := latest - 1; end >= earliest; end-- {
		if cost(end) < cost(best) {
			best = end
		}
	}
	return best
}

// largestThat returns the largest number up to a limit that fits, or 0. It searches outwards from a guess.
func largestThat(limit, guess int, fits func(n int) bool) int {
	// Strides double until the answer lies between a number that fits and one that does not. A binary search does the rest.
	good, bad := 0, limit+1
	for n, stride := min(guess, limit), 1; good < n && n < bad; stride *= 2 {
		if fits(n) {
			good, n = n, n+stride
		} else {
			bad, n = n, n-stride
		}
	}
	return good + sort.Search(bad-good-1, func(i int) bool { return !fits(good + 1 + i) })
}
