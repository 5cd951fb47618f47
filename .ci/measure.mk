# Benchmarks, and the targets that write tables and pictures into the documentation.

.PHONY: bench-steps bench-more bench-once measure-forecast measure-waits measure-advice test-accessibility docs-pictures

# BUSY=1 repeats each measurement on a day of 10,000 tickets with 60 windows. WRITE=1 implies it,
# since docs/developers/figures.md has those figures too.
BUSY  ?= $(WRITE)
# BENCH runs the benchmarks whose pattern follows it, and no tests.
BENCH  = OKIENKO_SYSTEM=yes OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)" $(GO) test -vet=off -tags $(FINAL) -timeout 0 -run '^$$' -bench
# The pattern of the sub-benchmarks to run: all, or only the small office.
OFFICE = $(if $(BUSY),.,small)

# $(call simulate,NAME) runs the simulation in test/bench/NAME. OFFICES=1 shortens it, and WRITE=1
# writes its table into the README.md of that folder.
simulate = CGO_ENABLED=0 $(GO) run -tags $(SHARED) ./test/bench/$(1) $(if $(OFFICES),-offices $(OFFICES)) $(if $(WRITE),-write test/bench/$(1)/README.md)

bench-steps:
	cd .ci/etcd && CGO_ENABLED=0 $(GO) build -o ../../$(BIN)/etcdload .
	{ $(GO) run -tags $(FINAL) ./test/bench/etcdbench $(if $(BUSY),-busy); \
	  $(BENCH) 'KioskScreens/$(OFFICE)' -benchtime 20x ./test/system/e2e; \
	  $(BENCH) 'KeyToDisplay/$(OFFICE)' -benchtime 15x ./test/system/e2e; \
	  $(BENCH) 'FourCalls' -benchtime 5x ./test/system/e2e; \
	  $(BENCH) 'OneNumber' -benchtime 60x ./test/system/e2e; \
	  $(BENCH) 'WindowStart/$(OFFICE)' -benchtime 3x ./test/system/e2e; \
	  $(BENCH) 'Idle/$(OFFICE)' -benchtime 1x ./test/system/e2e; \
	  $(BENCH) 'Manager' -benchtime 32x ./test/system/e2e; } | tee build/bench.txt
	@$(GO) run -tags $(FINAL) ./test/bench/targets $(if $(BUSY),-busy) $(if $(WRITE),-write) docs/developers/figures.md < build/bench.txt

bench-more: setup-bench build ## run the other benchmarks: rules, statistics, web pages, alerts, speech, films
	$(BENCH) . -benchtime 3s -p 1 ./cluster/... ./test/bench/forecastaccuracy ./office/stats ./office/queue
	$(BENCH) Advice -benchtime 10x ./test/bench/advicegain
	$(BENCH) Busy -benchtime 30x ./test/kit/busyday
	$(BENCH) Month -benchtime 300x ./test/bench/freetimes
	$(BENCH) Week -benchtime 20x ./test/bench/diaryweek
	$(BENCH) . -benchtime 5x ./test/bench/dailytasks
	$(BENCH) Rehearsal -benchtime 3x ./test/bench/rehearsals
	$(BENCH) Pages -benchtime 3s ./test/bench/webload
	$(BENCH) Phones -benchtime 30x ./test/bench/webload
	$(BENCH) CallBesideNotices -benchtime 60x ./test/bench/webload
	$(BENCH) . -benchtime 30x ./test/bench/alertbench
	$(BENCH) 'TouchToTicket|KeyToHall' -benchtime 200x ./test/system/e2e
	$(BENCH) 'KioskSpeech/./_to_' -benchtime 7x ./test/system/e2e
	$(BENCH) 'KioskSpeech|Viewer' -skip 'KioskSpeech/./_to_' ./test/system/e2e
	$(BENCH) 'Film$$' -benchtime 30x ./test/system/e2e

bench-once: setup-bench build ## run every benchmark once, to check that it still works
	$(BENCH) . -benchtime 1x -p 1 ./...

measure-forecast: setup-go ## measure the accuracy of expected waits on simulated days. WRITE=1 saves the table
	$(call simulate,forecastaccuracy)

measure-waits: setup-go ## measure the waits of appointments, preferential and ordinary tickets in simulated weeks. WRITE=1 saves the table
	$(call simulate,walkins)

.PHONY: measure-rehearsals
measure-rehearsals: setup-go ## measure the accuracy of rehearsals in simulated offices. RECORDS=folder adds real queues; WRITE=1 saves the table
	$(call simulate,rehearsals) $(if $(RECORDS),-records $(RECORDS))

measure-advice: setup-go ## measure how staffing advice changes waits in simulated weeks. WRITE=1 saves the table
	$(call simulate,advicegain)

test-accessibility: setup-test build ## run the tests of each accessibility requirement
	$(WHOLE) OKIENKO_SYSTEM=yes OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)" $(GO) run ./test/release/requirements -tags $(FINAL) test/release/requirements/README.md

docs-pictures: setup-test programs-to-test ## set up and run an office of five computers, and save its screenshots in docs/pictures
	OKIENKO_SYSTEM=yes OKIENKO_PROGRAMS="$(CURDIR)/$(PLAIN)" OKIENKO_PICTURES="$(CURDIR)/docs/pictures" $(GO) test -tags $(TAGS) -count 1 -timeout 20m -run '^TestTheFirstTwoDays$$' -v ./test/system/e2e
	@.ci/setup pictures
	git ls-files --modified --others --exclude-standard 'docs/*.png' | xargs -r optipng -quiet
