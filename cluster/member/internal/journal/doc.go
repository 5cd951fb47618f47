// Package journal is a write-ahead journal that makes Raft's log store fast to write and
// repairable. It sits in front of raft-boltdb, which needs two flushes per transaction; the
// journal needs one.
//
//	err := journal.Create(cfg)              // once, in a new folder
//	j, err := journal.Open(cfg, boltStore)  // brings the store up to date
//	...                                     // j is a raft.LogStore and a raft.StableStore
//	j.Close()                               // everything is in the store
//
// Each write is appended to a file as a checksummed frame, flushed once, and served from memory.
// Shortly afterwards it is moved into the store, many entries per transaction. Two files
// alternate; one is overwritten once all its content has been moved.
//
// A frame records an operation on the log (operation.go), so replaying the frames in order yields
// the same log however far the store had got. Replay is used after a power cut, and to repair a
// store that lost its last transaction or an entry (Read, Changes).
//
// Frames are numbered consecutively. A frame torn by a power cut is the last one and was never
// acknowledged, so it is ignored. If an earlier frame is missing and had not reached the store,
// the journal is refused as damaged. Corruption of the very last frame before it is moved cannot
// be distinguished from a power cut; package member detects it by recording separately what it has
// acknowledged.
package journal
