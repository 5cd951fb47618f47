package main

// latencies are the times to pixels and sound that test/e2e measures, with their limits in milliseconds.
var latencies = []struct {
	what, bench, name string
	median, tail      float64
}{
	{"touch seen on the screen", "KioskScreens", "touch", 50, 0},
	{"next screen there", "KioskScreens", "screen", 100, 0},
	{`"take a ticket" to the number`, "KioskScreens", "ticket", 150, 300},
	{"a clerk's key to the picture at another member", "KeyToDisplay", "picture", 60, 120},
	{"a clerk's key to the first sound", "KeyToDisplay", "sound", 300, 0},
}

// windows maps the benchmarks' names to the table's.
var windows = []struct{ name, what string }{{"kiosk", "kiosk"}, {"desk", "desk"}, {"hall", "display"}, {"admin", "manager"}}

// windowFigures are measured for each window, and for a bare one.
var windowFigures = []struct {
	what, bench, suffix, unit string
	most                      float64
}{
	{"cold start to usable", "WindowStart", "-cold-p50-ms", "ms", 1500},
	{"still, of a core", "Idle", "-%cpu", "%", 1},
	{"still, resident memory", "Idle", "-MB", "MB", 120},
}

func windowTargets() (list []target) {
	for _, l := range latencies {
		list = append(list, target{what: l.what + ", half within", ours: metric{l.bench + "/small", l.name + "-p50-ms"}, unit: "ms", most: l.median})
		if l.tail > 0 {
			list = append(list, target{what: l.what + ", 99 % within", ours: metric{l.bench + "/small", l.name + "-p99-ms"}, unit: "ms", most: l.tail})
		}
	}
	list = append(list, target{
		what: "a letter in the set-up of 520 services and 300 people", ours: metric{"Letter/large", "letter-p50-ms"}, unit: "ms", most: 50,
		peerName: "26 services", peer: metric{"Letter/small", "letter-p50-ms"},
	})
	for _, f := range windowFigures {
		for _, w := range windows {
			list = append(list, target{
				what: w.what + ": " + f.what, ours: metric{f.bench + "/small", w.name + f.suffix}, unit: f.unit, most: f.most,
				peerName: "bare window", peer: metric{f.bench + "/small", "bare" + f.suffix},
			})
		}
	}
	for _, w := range windows {
		list = append(list, target{
			what: w.what + ": still, the part of that memory that no file holds", ours: metric{"Idle/small", w.name + "-private-MB"}, unit: "MB",
			peerName: "bare window", peer: metric{"Idle/small", "bare-private-MB"},
		})
	}
	for _, w := range windows[:3] {
		list = append(list, target{
			what: w.what + ": processor time when one number changes", ours: metric{"OneNumber/" + w.name, "cpu-ms"}, unit: "ms",
			peerName: "bare window", peer: metric{"OneNumber/bare", "cpu-ms"},
		})
	}
	return list
}

func busyWindowTargets() (list []target) {
	add := func(what, bench, name, unit string) {
		list = append(list, target{
			what: "busy day: " + what, ours: metric{bench + "/large", name}, unit: unit, mostRatio: grows,
			peerName: "empty office", peer: metric{bench + "/small", name},
		})
	}
	for _, l := range latencies {
		add(l.what, l.bench, l.name+"-p50-ms", "ms")
	}
	for _, f := range windowFigures {
		for _, w := range windows {
			add(w.what+", "+f.what, f.bench, w.name+f.suffix, f.unit)
		}
	}
	return list
}
