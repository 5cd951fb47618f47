# How "make test" and "make check" run the groups of packages that .ci/groups lists.

group = $$(TAGS=$(TAGS) .ci/groups $(1))

# "$(TALLY) NAME COMMAND" counts a command's tests; see test/kit/tally. Under another tally it succeeds, so
# the next line runs too.
TALLY := build/tally
BACKGROUND := $(LESS_GC) nice -n 19

# Only these computing tests start goroutines in the code under test. They run again with the race detector.
CONCURRENT := TestLanguagesAtTheSameTime|TestSameBytes|FromAnyGoroutine

# This test of cluster/member starts hundreds of processes that each read one store. The race detector
# finds nothing there, and makes them slow to start.
SEQUENTIAL := TestDamagedFiles

# These tests of test/faults/sim only compute, in virtual time. TestSimulation runs the same code with the race detector.
VIRTUAL := TestNothingThatPeopleDoStopsTheOffice|TestAPowerCutClosesNoDay

.PHONY: tally test-groups test-realtime test-background check-steps formatted

tally:
	@CGO_ENABLED=0 $(GO) build -o $(TALLY) ./test/kit/tally

test-groups:
	@$(TALLY) 'building the programs' $(MAKE) programs-to-test
	@$(MAKE) -j2 test-realtime test-background

# In test/system/e2e the race detector watches the programs, not the test, which only reads pictures. In
# test/system/browser the work is Chromium's, which misses its deadlines at a low priority.
test-realtime: export OKIENKO_PROGRAMS = $(CURDIR)/$(RACE)
test-realtime:
	@$(TALLY) 'end-to-end tests' $(TEST) -json -timeout 30m -p 1 -parallel 2 ./test/system/e2e ./test/system/browser
	@$(TALLY) 'tests that run alone' $(TEST_RACE) -json -timeout 30m -p 1 -parallel 4 -skip $(SEQUENTIAL) $(call group,alone)
	@$(TALLY) 'waiting tests' $(TEST_RACE) -json -timeout 20m -p 3 -parallel 4 -skip '$(VIRTUAL)' $(call group,waiting)

# Real-time tests leave half of the processor idle. These use it, at the lowest priority. The
# first line only compiles what the real-time tests need later; they report its errors.
test-background:
	@$(BACKGROUND) $(GO) list $(WITH_RACE) -tags $(TAGS) -test -export $(call group,alone waiting) >/dev/null 2>&1 || true
	@$(BACKGROUND) $(TALLY) 'tests without deadlines' $(TEST) -json -timeout 40m $(call group,pictures pure computing)
	@$(BACKGROUND) $(TALLY) $(SEQUENTIAL) $(TEST) -json -timeout 40m -run $(SEQUENTIAL) ./cluster/member
	@$(BACKGROUND) $(TALLY) 'simulated people and mornings' $(TEST) -json -timeout 40m -run '$(VIRTUAL)' ./test/faults/sim
	@$(BACKGROUND) $(TALLY) 'concurrent tests' $(TEST_RACE) -json -timeout 40m -run '$(CONCURRENT)' $(call group,computing)
	@$(BACKGROUND) $(TALLY) 'tests of the lab' $(TEST_RACE) -json -timeout 40m ./test/kit/lab

check-steps: export CGO_ENABLED = 0
check-steps:
	@$(TALLY) gofmt $(MAKE) formatted
	@$(LESS_GC) $(TALLY) 'quick tests' $(TEST) -json $(call group,quick)
	@$(LESS_GC) $(TALLY) 'go vet' $(GO) vet -tags $(FINAL) $(call group,without-cgo)

formatted:
	@files=$$(gofmt -l .) && test -z "$$files" || { echo "Run gofmt -w" $$files; exit 1; }
