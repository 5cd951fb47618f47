// Package localstore is a small durable key-value store. An entry is on disk before Put returns.
//
//	j, err := localstore.Open(path)
//	err = j.Put("paper/A950", body) // fsync
//	for _, e := range j.Entries() { ... } // in insertion order
//	err = j.Drop("paper/A950")
//
// The store is one append-only file of checksummed records, compacted when most of it is obsolete.
// Every successful Put survives kill -9 or a power cut. A truncated final record was never
// acknowledged and is dropped. Any other damage quarantines the file: the records before it are
// kept, and Damaged reports it, because acknowledged entries may be missing. Only one process may
// open a store at a time.
package localstore
