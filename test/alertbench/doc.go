// Package alertbench measures how soon an emergency is on all screens. It has only a benchmark.
package alertbench
