package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"
)

// The buckets of raft-boltdb.
var (
	entryBucket = []byte("logs")
	valueBucket = []byte("conf")
)

// scanStore is a log store that is opened to be read from end to end. raft-boltdb sets up a
// transaction and a decoder for each entry, which takes longer than the decoding. Here all entries
// share one transaction and one decoder.
type scanStore struct {
	checksumStore
	tx      *bbolt.Tx
	entries *bbolt.Bucket
	decoder *codec.Decoder
	data    []byte // reused for each entry's data, since allocating costs more than reading
}

// errBadPages means that bbolt's own structure is damaged. Reading or writing such a file may crash
// or never end.
var errBadPages = errors.New("its pages are damaged")

// openScan opens a store read-only. After errBadPages, the file stays open until the process ends.
func openScan(path string) (*scanStore, error) {
	if info, err := os.Stat(path); err == nil && info.Size() == 0 {
		return nil, errNeverWritten
	}

	db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Second, ReadOnly: true})
	if err != nil {
		return nil, err
	}
	s := &scanStore{decoder: codec.NewDecoderBytes(nil, &codec.MsgpackHandle{})}
	s.tx, err = db.Begin(false)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}

	// Take only the first error, since a loop of pages yields errors without end. bbolt's checking
	// goroutine cannot be stopped, and would crash if the file were closed under it.
	if err := <-s.tx.Check(); err != nil {
		return nil, fmt.Errorf("%w: %w", errBadPages, err)
	}

	s.entries = s.tx.Bucket(entryBucket)
	if s.entries == nil || s.tx.Bucket(valueBucket) == nil {
		return nil, errors.Join(errNeverWritten, s.tx.Rollback(), db.Close())
	}

	// Open the file a second time, through raft-boltdb, for the methods other than GetLog.
	s.checksumStore, err = openBolt(path, true)
	if err != nil {
		return nil, errors.Join(err, s.tx.Rollback(), db.Close())
	}
	return s, nil
}

// GetLog reads an entry and verifies its checksum. Its data is valid until the next call.
func (s *scanStore) GetLog(index uint64, l *raft.Log) error {
	stored := s.entries.Get(binary.BigEndian.AppendUint64(nil, index))
	if stored == nil {
		return raft.ErrLogNotFound
	}

	l.Data = s.data[:0]
	s.decoder.ResetBytes(stored)
	if err := s.decoder.Decode(l); err != nil {
		return err
	}
	s.data = l.Data
	return verifyEntry(index, l)
}

// Close closes the store.
func (s *scanStore) Close() error {
	db := s.tx.DB()
	return errors.Join(s.tx.Rollback(), db.Close(), s.checksumStore.Close())
}
