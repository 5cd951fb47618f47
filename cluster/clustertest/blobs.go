package clustertest

import "okienko/cluster/internal/blob"

// OpenBlobs opens the store of blobs in dir, for tests that cannot import its package.
func OpenBlobs(dir string) (*blob.Store, error) { return blob.Open(dir, nil) }
