package main

import (
	"strings"
	"testing"
)

const output = `cpu: Some Processor
BenchmarkTouch/kiosk-2   	      30	  812 ns/op	        49.6 median-ms	 301 p99-ms
BenchmarkCommit/64 1 2.5 ms 5 peer-ms
BenchmarkCommit/64 1 2.9e+04 commits/s 1e+04 peer-commits/s
--- BENCH: BenchmarkTouch
PASS
`

func TestTheTableSaysWhereWeAreBehind(t *testing.T) {
	m, err := parse(strings.NewReader(output))
	if err != nil || m.cpu != "Some Processor" {
		t.Fatal(m.cpu, err)
	}
	for want, row := range map[string]target{
		"| 50 ms |  |  | 50 ms | met |":                                  {ours: metric{"Touch/kiosk", "median-ms"}, unit: "ms", most: 50},
		"| 301 ms |  |  | 300 ms | **behind** |":                         {ours: metric{"Touch/kiosk", "p99-ms"}, unit: "ms", most: 300},
		"| 2.5 ms | etcd: 5 ms | 0.50 | ratio at most 0.5 | met |":       cluster("", "Commit/64", "ms", "etcd", target{mostRatio: 0.5}),
		"| 0.50 | ratio at most 0.4 | **behind** |":                      cluster("", "Commit/64", "ms", "etcd", target{mostRatio: 0.4}),
		"| 29000 | etcd: 10000 | 2.90 | ratio at least 3 | **behind** |": cluster("", "Commit/64", "commits/s", "etcd", target{leastRatio: 3}),
	} {
		if got, err := table([]target{row}, m); err != nil || !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s%v", want, got, err)
		}
	}
}

func TestAMissingFigureIsAnError(t *testing.T) {
	got, err := table([]target{{what: "start", ours: metric{"Start", "ms"}, most: 1}}, measurements{})
	if err == nil || !strings.Contains(err.Error(), "BenchmarkStart") || !strings.Contains(got, "| start | not measured |") {
		t.Errorf("%s%v", got, err)
	}
}
