// Package filecache keeps the pictures and films that a screen or an editor needs on its own disk.
//
//	cache, err := filecache.Open(folder, client)
//	go cache.Run(ctx, redraw)
//	cache.Want(state.Signage.FilesFor(screen, now))
//	if cache.Has(file) { data, err := cache.Get(file) }
//
// Every piece is verified as it arrives, and a fetch that is cut off goes on where it stopped. A file
// comes from a screen in the same network if one has it. Otherwise those screens agree which of them
// fetches it from the office, so that it crosses the line between two buildings once.
package filecache
