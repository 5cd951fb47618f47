package main

import (
	"bytes"
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
)

// pdfiumModule, with which Management converts PDF files, contains PDFium 8193 as WebAssembly, but
// not its licences. They are read from pdfiumPackage, conda-forge's package of PDFium 7713.
var pdfiumModule = module{Path: "github.com/klippa-app/go-pdfium", Version: "v1.22.0"}

const (
	pdfiumPackage = "pypdfium2=5.6.0=py314h0f05182_0"
	pdfiumFolder  = "lib/python3.14/site-packages/pypdfium2-5.6.0.dist-info/licenses/data/linux_x64/BUILD_LICENSES"
)

// pdfiumLicences are the files in pdfiumFolder: the licences of PDFium, of its build, and of each
// library in it.
var pdfiumLicences = []string{
	"pdfium.txt", "pdfium-binaries.txt", "abseil.txt", "agg23.txt", "fast_float.txt", "freetype.txt", "icu.txt", "lcms.txt",
	"libjpeg_turbo.ijg", "libjpeg_turbo.md", "libopenjpeg.txt", "libpng.txt", "libtiff.txt", "llvm-libc.txt", "simdutf.txt", "zlib.txt",
}

// pdfiumCredit is printed after the module's own licence, the MIT licence. FreeType and the
// Independent JPEG Group ask to be named. pdfiumPackage lacks the licences of Brotli, Emscripten
// and musl.
const pdfiumCredit = `This module holds PDFium, copyright The PDFium Authors, with the libraries that PDFium bundles
(https://pdfium.googlesource.com/pdfium/). It is based in part on the work of the FreeType Team
and of the Independent JPEG Group. It also holds, under the terms of the MIT licence above:

Brotli, Copyright (c) 2009, 2010, 2013-2016 by the Brotli Authors
Emscripten, Copyright (c) 2010-2014 Emscripten authors
musl, Copyright (c) 2005-2020 Rich Felker, et al.

`

// harfBuzzLicence is the licence of HarfBuzz, which PDFium has included only since pdfiumPackage
// was made.
//
//go:embed harfbuzz-licence.txt
var harfBuzzLicence string

// appendPDFium appends the licences that the given version of pdfiumModule lacks. Programs that
// stay on the machine that built them get only the credit and HarfBuzz's licence, and so need no
// micromamba.
func (b *builder) appendPDFium(to *bytes.Buffer, version string) error {
	to.WriteString(pdfiumCredit + harfBuzzLicence + "\n")
	if b.forThisMachine {
		return nil
	}
	if version != pdfiumModule.Version {
		return fmt.Errorf("PDFium's licences were chosen for %s %s, not %s: compare its libraries with fyne-cross/pack/licences_pdfium.go",
			pdfiumModule.Path, pdfiumModule.Version, version)
	}

	// Fetch the package, unless an earlier build has done so.
	prefix, err := filepath.Abs(filepath.Join(b.work, "pdfium"))
	if err != nil {
		return err
	}
	folder := filepath.Join(prefix, pdfiumFolder)
	if _, err := os.Stat(folder); err != nil {
		_, err := output("micromamba", "create", "--yes", "--no-deps", "--override-channels", "-c", "conda-forge", "-p", prefix, pdfiumPackage)
		if err != nil {
			return fmt.Errorf("the manager's package needs PDFium's licences, which micromamba fetches from conda-forge; "+
				"install it, or leave admin out of ROLES: %w", err)
		}
	}

	for _, name := range pdfiumLicences {
		if err := appendLicence(to, "PDFium, "+name, filepath.Join(folder, name)); err != nil {
			return fmt.Errorf("a licence of PDFium is missing; delete %s to fetch it again: %w", prefix, err)
		}
	}
	return nil
}
