package clustertest

import "okienko/test/chaos/lan"

// Host is a computer of the simulated network in which a [Place] is.
type Host = lan.Host
