package main

// This file lists the rows of the benchmark table (see table.go) that measure the office's
// replicated log of commands. Their figures come from test/bench/etcdbench. Most have a peer: a
// second figure from the same run, with which the table compares ours.

// logRows measure the members, the programs that store the log, in an empty office. Their peer is
// usually etcd. The disk's row compares overwriting with appending.
var logRows = []row{
	clusterRow("commit, median, 1 caller", "Commit/1", "ms", "etcd"),
	clusterRow("commit, median, 8 callers", "Commit/8", "ms", "etcd"),
	clusterRow("commit, median, 64 callers", "Commit/64", "ms", "etcd"),
	clusterRow("commits a second, 64 callers", "Commit/64", "commits/s", "etcd"),
	clusterRow("the disk itself: 4 KiB overwritten and flushed", "Flush", "ms", "appended"),
	clusterRow("seen at another member, median", "Seen/median", "ms", "etcd"),
	clusterRow("seen at another member, p99", "Seen/p99", "ms", "etcd"),
	clusterRow("pause after the leader shuts down, median", "HandOver", "ms", "etcd"),
	clusterRow("pause after the leader is killed, median", "FailOver/median", "ms", "etcd"),
	clusterRow("pause after the leader is killed, longest", "FailOver/longest", "ms", "etcd"),
	clusterRow("pause after the leader loses power, median", "PowerCut", "ms", "etcd"),
	clusterRow("member start after 100,000 commands", "Restart", "ms", ""),
	clusterRow("leader of five: idle CPU", "IdleLeader", "%core", "etcd"),
	clusterRow("leader of five: idle memory", "IdleLeader", "MB", "etcd"),
}

// busyLogRows measure the log in an office that holds a busy day's data. Their peer is the same
// measurement in an empty office. They are included only with -busy or -write.
var busyLogRows = []row{
	clusterRow("busy day: commit, 1 caller", "BusyDay/Commit/1", "ms", "empty office"),
	clusterRow("busy day: commit, 8 callers", "BusyDay/Commit/8", "ms", "empty office"),
	clusterRow("busy day: commit, 64 callers", "BusyDay/Commit/64", "ms", "empty office"),
	clusterRow("busy day: commits a second, 64 callers", "BusyDay/Commit/64", "commits/s", "empty office"),
	clusterRow("busy day: seen at another member, 25 ms between commands", "BusyDay/Seen", "ms", "empty office"),
	clusterRow("busy day: seen at another member, in a flood", "BusyDay/SeenInFlood", "ms", "empty office"),
	clusterRow("busy day: member start", "BusyDay/Restart", "ms", "empty office"),
	clusterRow("busy day: leader of three, idle CPU", "BusyDay/IdleLeader", "%core", "empty office"),
}

// printedUnits gives the table's form of the units of test/bench/etcdbench.
var printedUnits = map[string]string{"ms": "ms", "MB": "MB", "%core": "%"}

// clusterRow returns the row labelled what, for the figure that test/bench/etcdbench prints under
// the name bench and in the given unit. The peer's figure is on the same line, in the unit
// "peer-UNIT". peerName labels the peer's figure, and is empty if the row has no comparison.
func clusterRow(what, bench, unit, peerName string) row {
	return row{what: what, ours: metric{bench, unit}, unit: printedUnits[unit], peerName: peerName, peer: metric{bench, "peer-" + unit}}
}
