// Package intents tests that every window executes each intent that its flow can return. An intent is
// an empty interface, so the compiler accepts a forgotten case.
//
// The test reads the source, and needs no cgo. It finds each executor by its call of Loop.Dispatch, and
// each intent by the place where a flow uses a value as an Intent.
package intents
