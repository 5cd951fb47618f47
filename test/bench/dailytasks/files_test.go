package dailytasks

import (
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/xuri/excelize/v2"

	"okienko/apps/admin/convert"
	"okienko/office/signage"
)

// These benchmarks convert the files that an editor chooses. They do not include the upload.

// writeFile returns the path of a new file with what write writes.
func writeFile(b *testing.B, name string, write func(io.Writer) error) string {
	file, err := os.Create(filepath.Join(b.TempDir(), name))
	if err != nil {
		b.Fatal(err)
	}
	defer file.Close()
	if err := write(file); err != nil {
		b.Fatal(err)
	}
	return file.Name()
}

// importFile converts a file, which must give content of a kind with so many pictures.
func importFile(b *testing.B, path string, want signage.Kind, pictures int) {
	got, err := convert.Import(b.Context(), path, warsaw, nil)
	if err != nil || got.Kind != want || len(got.Files) != pictures {
		b.Fatalf("got a %s with %d pictures and error %v, want a %s with %d", got.Kind, len(got.Files), err, want, pictures)
	}
}

func BenchmarkImportPhotograph(b *testing.B) {
	for _, size := range []image.Point{{2600, 1950}, {8160, 6120}} {
		b.Run(fmt.Sprint(size.X*size.Y/1e6+1, "-megapixels"), func(b *testing.B) {
			// The grain gives the file the size of a real photograph.
			random := rand.New(rand.NewPCG(*seed, 0))
			photo := image.NewYCbCr(image.Rectangle{Max: size}, image.YCbCrSubsampleRatio420)
			for i := range photo.Y {
				photo.Y[i] = uint8(i%size.X*200/size.X + random.IntN(24))
			}
			path := writeFile(b, "zdjecie.jpg", func(w io.Writer) error { return jpeg.Encode(w, photo, &jpeg.Options{Quality: 90}) })
			measure(b, func() { importFile(b, path, signage.Picture, 1) })
		})
	}
}

func BenchmarkImportWorkbook(b *testing.B) {
	for _, rows := range []int{500, 5000} {
		b.Run(fmt.Sprint(rows, "-rows"), func(b *testing.B) {
			book := excelize.NewFile()
			_ = book.SetSheetRow("Sheet1", "A1", &[]any{"Ulica", "Rejon", "Odbiory", "Opłata"})
			for n := 2; n <= rows; n++ {
				_ = book.SetSheetRow("Sheet1", fmt.Sprint("A", n), &[]any{fmt.Sprint("Ulica ", n), "Północ", n % 12, 1.5 * float64(n)})
			}
			path := writeFile(b, "odpady.xlsx", func(w io.Writer) error { return book.Write(w) })
			measure(b, func() { importFile(b, path, signage.Table, 0) })
		})
	}
}
