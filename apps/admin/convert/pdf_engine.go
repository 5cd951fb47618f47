package convert

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"okienko/internal/sys/lock"
)

// PDFium comes as WebAssembly, and compiling it takes seconds. The compiled code is therefore kept
// in the user's cache folder, which the rendering processes of all windows share.

const maxPDFMemory = 448 << 20 // while it grows it is there twice, and the process stays under 1 GB

// startPDFium starts PDFium without access to any file.
func startPDFium() (pdfium.Pdfium, error) {
	pool, err := loadCachedPDFium()
	if err != nil {
		pool, err = loadPDFium(nil)
	}
	if err != nil {
		return nil, err
	}
	return pool.GetInstance(pdfTimeout)
}

// loadCachedPDFium loads PDFium from the cache, or compiles it and fills the cache. If another
// process is compiling it, waiting for that result is quicker than starting again.
func loadCachedPDFium() (pdfium.Pool, error) {
	userCache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(userCache, "okienko", "pdf")
	if err := os.MkdirAll(filepath.Dir(folder), 0o700); err != nil {
		return nil, err
	}

	// The lock only saves work. A cached file appears whole or not at all, also without the lock.
	if held, err := awaitLock(folder + ".lock"); err == nil {
		defer held.Close()
	}

	cache, err := wazero.NewCompilationCacheWithDir(folder)
	if err != nil {
		return nil, err
	}
	pool, err := loadPDFium(cache)
	if err != nil { // the disk is full, or the cache is damaged and would stay so
		return nil, errors.Join(err, os.RemoveAll(folder))
	}
	return pool, nil
}

// awaitLock locks a file. It gives up if another process holds the lock for a minute.
func awaitLock(path string) (*os.File, error) {
	deadline := time.Now().Add(time.Minute)
	for {
		held, err := lock.File(path)
		if !errors.Is(err, lock.ErrTaken) || time.Now().After(deadline) {
			return held, err
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// loadPDFium compiles PDFium, unless the cache has the result. cache may be nil.
func loadPDFium(cache wazero.CompilationCache) (pdfium.Pool, error) {
	const memoryPage = 64 << 10
	const maxWorkers = 4 // each needs memory
	config := wazero.NewRuntimeConfig().
		WithMemoryLimitPages(maxPDFMemory / memoryPage).
		WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling). // for longjmp in its libraries
		WithCompilationCache(cache)

	return webassembly.Init(webassembly.Config{
		Context:       experimental.WithCompilationWorkers(context.Background(), min(runtime.GOMAXPROCS(0), maxWorkers)),
		MaxTotal:      1,
		RuntimeConfig: config,
		Stdout:        io.Discard,
		Stderr:        io.Discard,
		FSConfig:      wazero.NewFSConfig(),
	})
}
