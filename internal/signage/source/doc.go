// Package source fetches and parses the external data that information screens show: news feeds,
// calendars, warnings, the weather and spreadsheets.
//
// # Files
//
//   - fetch.go downloads and caches responses. fetch_guard.go restricts the addresses that may be
//     contacted, and fetch_discovery.go finds the feed or calendar to which a web page links.
//   - read.go checks a response and passes it to the parser of its format.
//   - feed*.go parse RSS and Atom, and photographs.go downloads the pictures of their stories.
//   - calendar*.go and holidays.go parse iCalendar files.
//   - spreadsheet.go passes tables to package table.
//   - warnings*.go and cap*.go parse official warnings. area.go decides whether they apply here.
//   - weather*.go and air_quality.go parse measurements and forecasts.
//   - decode.go, html_text.go, text.go and times.go convert encodings, markup, text and times for
//     all formats.
package source
