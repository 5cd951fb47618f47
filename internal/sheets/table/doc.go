// Package table reads tables from CSV files, workbooks and copied cells.
//
// [Open] returns the cells of a file as a spreadsheet in the office's language shows them.
// [Workbook.Table] then finds the table among titles and footnotes, and cuts it to what a screen
// can show. Package meaning finds its amounts and sums. docs/reference/content.md lists what is
// guessed, and a [signage.Reading] holds the corrections that the editor has made to the guesses.
//
// In the comments, the editor is the member of staff who publishes the table, and a folded text
// is in lower case without accents (see [textmatch.Fold]). Examples separate cells with semicolons.
//
// # Files
//
//   - open.go opens a file. csv.go and encoding.go read delimited text, and workbook*.go read XLSX.
//   - format_*.go format numbers and dates as a spreadsheet shows them.
//   - table.go builds the [Table]. bounds.go finds where it lies in a sheet, and frontmatter.go
//     recognises sheets that only describe the other sheets.
//   - header*.go find the headings.
//   - surrounding_text.go and caption.go read the titles, footnotes and units around the table.
//   - source*.go read a spreadsheet that is fetched regularly, and apply the editor's choice of
//     columns and lines to each new version.
package table
