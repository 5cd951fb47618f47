// Package blob stores large immutable files outside the log: sealed days, pictures and films.
//
// A file is divided into chunks, and its manifest lists their checksums. The file's address is the
// SHA-256 of that manifest, and the log records only addresses. A file can therefore be fetched
// from any peer: the manifest is verified against the address, and each chunk against the manifest.
//
//	store, err := blob.Open(folder, nil)
//	address, err := store.Put(file)
//	err = store.Fetch(ctx, conn, address, pace)
//
// Chunks are compressed on disk. An interrupted fetch resumes where it stopped. Check detects a
// corrupt file so that it can be fetched again.
package blob
