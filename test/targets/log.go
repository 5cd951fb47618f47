package main

// grows is how much a figure may grow on a day of 10,000 tickets with 60 windows.
const grows = 1.2

var logTargets = []target{
	cluster("commit, half within, 1 caller", "Commit/1", "ms", "etcd", target{mostRatio: 0.8}),
	cluster("commit, half within, 8 callers", "Commit/8", "ms", "etcd", target{mostRatio: 0.6}),
	cluster("commit, half within, 64 callers", "Commit/64", "ms", "etcd", target{mostRatio: 0.4}),
	cluster("commits a second, 64 callers", "Commit/64", "commits/s", "etcd", target{leastRatio: 3}),
	cluster("the disk itself: 4 KiB overwritten and flushed", "Flush", "ms", "appended", target{}),
	cluster("seen at another member, half within", "Seen/median", "ms", "etcd", target{most: 5}),
	cluster("seen at another member, 99 % within", "Seen/p99", "ms", "etcd", target{most: 40}),
	cluster("leader switched off properly: no commits for, median", "HandOver", "ms", "etcd", target{most: 30}),
	cluster("leader killed: no commits for, median", "FailOver/median", "ms", "etcd", target{most: 900}),
	cluster("leader killed: no commits for, longest", "FailOver/longest", "ms", "etcd", target{most: 1500}),
	cluster("member with a snapshot of 100,000 commands, start to current", "Restart", "ms", "", target{most: 150}),
	cluster("leader of five at rest, of a core", "IdleLeader", "%core", "etcd", target{most: 3}),
	cluster("leader of five at rest, memory", "IdleLeader", "MB", "etcd", target{most: 30}),
}

var busyLogTargets = []target{
	cluster("busy day: commit, 1 caller", "BusyDay/Commit/1", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: commit, 8 callers", "BusyDay/Commit/8", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: commit, 64 callers", "BusyDay/Commit/64", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: commits a second, 64 callers", "BusyDay/Commit/64", "commits/s", "empty office", target{leastRatio: 1 / grows}),
	cluster("busy day: seen at another member, 25 ms between commands", "BusyDay/Seen", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: seen at another member, in a flood", "BusyDay/SeenInFlood", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: member, start to current", "BusyDay/Restart", "ms", "empty office", target{mostRatio: grows}),
	cluster("busy day: leader of three at rest, of a core", "BusyDay/IdleLeader", "%core", "empty office", target{mostRatio: grows}),
}

// printed gives the table's form of the units of test/etcdbench.
var printed = map[string]string{"ms": "ms", "MB": "MB", "%core": "%"}

// cluster completes a target for a figure of test/etcdbench, which prints its peer's on the same line.
func cluster(what, bench, unit, peerName string, t target) target {
	t.what, t.ours, t.unit = what, metric{bench, unit}, printed[unit]
	t.peerName, t.peer = peerName, metric{bench, "peer-" + unit}
	return t
}
