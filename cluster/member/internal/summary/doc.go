// Package summary stores the summaries that package stats makes of sealed days, in one file next
// to the days. With them, figures for ten years take as long as reading one day.
//
//	store, err := summary.Open(folder)
//	err = store.Put(address, sum.Encode())
//	missing := store.Each(addresses, func(sum []byte) bool { ... })
//
// All of this data is derived. A corrupt summary, or a file of another version, is discarded and
// rebuilt from the days.
package summary
