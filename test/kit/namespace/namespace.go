// Package namespace re-executes a program in new namespaces, so that its mounts, network
// interfaces and child processes are private and disappear with it.
package namespace
