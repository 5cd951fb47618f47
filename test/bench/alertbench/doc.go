// Package alertbench measures how soon an emergency is on all screens. It has only benchmarks.
package alertbench
