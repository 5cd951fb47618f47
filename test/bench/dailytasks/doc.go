// Package dailytasks measures what people do every day, in a commune's office and in one that is
// ten times as large. Each benchmark uses the interface that its user calls, and checks that the
// task has succeeded.
//
// The offices are generated. A benchmark's name ends with the office's shape and size, and the flag
// -seed chooses other offices of the same kinds:
//
//	go test ./test/bench/dailytasks -bench 'Leave/uneven' -benchtime 5x -seed 7
//
// Optimise for the shapes "even" and "full" and the default seed. Then check the gain with the shape
// "uneven" and another seed.
package dailytasks
