package dailytasks

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"okienko/apps/admin/convert"
	"okienko/office/signage"
)

// PDF files are drawn by a child process, so these benchmarks also report the children's processor time.

func BenchmarkImportPDF(b *testing.B) {
	importFile(b, writePDF(b, 1), signage.Document, 1) // fills the cache
	for _, pages := range []int{10, 100} {
		b.Run(fmt.Sprint(pages, "-pages"), func(b *testing.B) { measurePDF(b, pages, func() {}) })
	}
}

// BenchmarkFirstPDF begins with an empty cache. Management prepares for imports when the editor
// opens the section, and that work is reported apart.
func BenchmarkFirstPDF(b *testing.B) {
	var preparing time.Duration
	measurePDF(b, 1, func() {
		b.Setenv("XDG_CACHE_HOME", b.TempDir())
		preparing += childrensTime(b, func() {
			if err := convert.PreparePDF(b.Context()); err != nil {
				b.Fatal(err)
			}
		})
	})
	b.ReportMetric(preparing.Seconds()*1000/float64(b.N), "prepare-cpu-ms/op")
}

func measurePDF(b *testing.B, pages int, prepare func()) {
	path := writePDF(b, pages)
	var used time.Duration
	measureAfter(b, prepare, func() {
		used += childrensTime(b, func() { importFile(b, path, signage.Document, min(pages, signage.MaxMedia)) })
	})
	b.ReportMetric(used.Seconds()*1000/float64(b.N), "child-cpu-ms/op")
}

// childrensTime returns the processor time of the child processes that a task runs.
func childrensTime(b *testing.B, task func()) time.Duration {
	total := func() time.Duration {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage); err != nil {
			b.Fatal(err)
		}
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	before := total()
	task()
	return total() - before
}

// writePDF returns the path of a document whose A4 pages are full of text.
func writePDF(b *testing.B, pages int) string {
	document := fpdf.New("P", "mm", "A4", "")
	document.SetFont("Helvetica", "", 12)
	for range pages {
		document.AddPage()
		document.MultiCell(0, 6, strings.Repeat("Rada Gminy zaprasza na zebranie w sprawie planu odbioru odpadow. ", 50), "", "", false)
	}
	return writeFile(b, "uchwala.pdf", document.Output)
}
