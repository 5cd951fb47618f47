package clustertest

import "okienko/test/kit/lan"

// Host is a computer of the simulated network in which a [Place] is.
type Host = lan.Host
