// Package buildings is an office in one building and screens in another, each computer in a network
// namespace. The line between them can be measured and cut. It needs Linux and root.
package buildings
