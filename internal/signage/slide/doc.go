// Package slide draws the templates of information screens in software. The viewer and the editor's
// preview show the same pixels. All functions are deterministic and safe for concurrent use.
//
// # Terms
//
// A template is a method of page that lays out one kind of content. To "set" something, as in
// typesetting, is to place it on the page. Templates are built from blocks, which lay themselves out
// in any width and at any scale. The scale is one number of pixels, the step: font sizes and gaps
// are multiples of it, and the largest step that fits is chosen. So the bare numbers in a template,
// as in stack(0.4, bold(2, c).text(s)), are sizes in steps. An em is the font size of the text in
// question. A page is crowded if some text is too small to read from the farthest seat, is broken
// inside a word, or has found no room.
//
// # Files
//
// A slide is first laid out as a page of elements, and then painted. slide.go has the entry point,
// [Draw].
//
//   - page.go and layout_*.go have the page and the blocks from which templates are built.
//   - text*.go measure and wrap text.
//   - pager*.go divide long content into pages.
//   - finish.go improves the look of a page as far as it has room.
//   - mosaic.go decorates the room that a message leaves empty.
//   - paint*.go turn elements into pixels. palette*.go and styles.go choose colours and styles.
//   - check*.go report what would be illegible or cut off on a screen.
//   - Each kind of content has its template in the files with its name: air_quality.go, alert*.go,
//     chart*.go, events*.go, hours.go, list*.go, map*.go, news.go, notice*.go, outage.go,
//     picture*.go, table*.go, warnings.go, weather*.go and webcode.go. idle.go fills a screen
//     without content.
//   - Templates share cancelled.go, dates.go, footer.go, footnote.go, link_qr.go, measurement.go,
//     omission.go, pictogram.go and subtitle.go.
package slide
