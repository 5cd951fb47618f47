package main

var logRows = []row{
	cluster("commit, median, 1 caller", "Commit/1", "ms", "etcd"),
	cluster("commit, median, 8 callers", "Commit/8", "ms", "etcd"),
	cluster("commit, median, 64 callers", "Commit/64", "ms", "etcd"),
	cluster("commits a second, 64 callers", "Commit/64", "commits/s", "etcd"),
	cluster("the disk itself: 4 KiB overwritten and flushed", "Flush", "ms", "appended"),
	cluster("seen at another member, median", "Seen/median", "ms", "etcd"),
	cluster("seen at another member, p99", "Seen/p99", "ms", "etcd"),
	cluster("pause after the leader shuts down, median", "HandOver", "ms", "etcd"),
	cluster("pause after the leader is killed, median", "FailOver/median", "ms", "etcd"),
	cluster("pause after the leader is killed, longest", "FailOver/longest", "ms", "etcd"),
	cluster("member start after 100,000 commands", "Restart", "ms", ""),
	cluster("leader of five: idle CPU", "IdleLeader", "%core", "etcd"),
	cluster("leader of five: idle memory", "IdleLeader", "MB", "etcd"),
}

var busyLogRows = []row{
	cluster("busy day: commit, 1 caller", "BusyDay/Commit/1", "ms", "empty office"),
	cluster("busy day: commit, 8 callers", "BusyDay/Commit/8", "ms", "empty office"),
	cluster("busy day: commit, 64 callers", "BusyDay/Commit/64", "ms", "empty office"),
	cluster("busy day: commits a second, 64 callers", "BusyDay/Commit/64", "commits/s", "empty office"),
	cluster("busy day: seen at another member, 25 ms between commands", "BusyDay/Seen", "ms", "empty office"),
	cluster("busy day: seen at another member, in a flood", "BusyDay/SeenInFlood", "ms", "empty office"),
	cluster("busy day: member start", "BusyDay/Restart", "ms", "empty office"),
	cluster("busy day: leader of three, idle CPU", "BusyDay/IdleLeader", "%core", "empty office"),
}

// printed gives the table's form of the units of test/bench/etcdbench.
var printed = map[string]string{"ms": "ms", "MB": "MB", "%core": "%"}

// cluster returns the row for a figure of test/bench/etcdbench, which prints its peer's on the same line.
func cluster(what, bench, unit, peerName string) row {
	return row{what: what, ours: metric{bench, unit}, unit: printed[unit], peerName: peerName, peer: metric{bench, "peer-" + unit}}
}
