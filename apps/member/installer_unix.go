//go:build unix

package main

func installerSteps() []subcommand { return nil }
