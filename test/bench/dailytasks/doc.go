// Package dailytasks measures what people do every day, in a commune's office and in one that is
// ten times as large. Each benchmark uses the interface that its user calls, and checks that the
// task has succeeded.
//
// The offices are generated, with staffed desks and a queue. A benchmark's name ends with the
// office's shape and size. The flags -shapes and -seed choose other offices:
//
//	go test ./test/bench/dailytasks -bench Leave -benchtime 5x -shapes pooled,scattered -seed 7
//
// Optimise for the default shapes and seed. Then check the gain with another shape and seed.
package dailytasks
