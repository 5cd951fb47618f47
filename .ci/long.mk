# The long runs: searches for faults, tests with other programs and releases, and benchmarks.

.PHONY: search-faults long-run test-long test-upgrade test-wine test-real test-accessibility bench bench-more

search-faults: tally ## search for bugs with property tests, simulations and chaos. TIME=30m
	@CGO_ENABLED=0 $(SHIFTED) -o $(BIN)/shifted/okienko-member ./apps/member
	@OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)/shifted" $(WHOLE) $(LESS_GC) $(QUICKLY) $(TALLY) 'make search-faults' .ci/explore $(or $(TIME),2m)

long-run: ## do a long run of .ci/long, such as chaos or fuzz. NAME=chaos ARGS="-time 30m" WRITE=1
	@.ci/long "$(NAME)" $(ARGS)

test-long: tally ## try every long run and long target once, briefly. Needs root
	@$(TALLY) 'make test-long' .ci/long briefly

test-upgrade: ## upgrade offices from each release, and go back. Needs root. FROM=bcc9c14 RUN=AllAtOnce
	@.ci/setup test
	@$(LESS_GC) .ci/upgrade

test-wine: ## test the Windows code under Wine
	.ci/windows-tests .ci/wine

# REAL runs tests inside the Debian that .ci/real maintains.
REAL := CGO_ENABLED=0 $(TEST) -count 1 -timeout 0 -v -p 1 -exec "'$(CURDIR)/.ci/real' run"

# The converters' own tests run here too, since CI has no LibreOffice and an older ffmpeg. The newest
# ffmpeg lacks the filter that makes the film of the HDR test.
test-real: ## test with real Postfix, browsers, GNOME, Orca and more. Needs root. ONLY="mail firefox"
	@.ci/setup bare
	@.ci/real install $(ONLY)
	@CGO_ENABLED=0 $(QUICKLY) go build -o $(BIN)/real/okienko-web ./apps/web
ifneq ($(filter desktop session orca,$(or $(ONLY),desktop)),)
	@.ci/setup build
	@$(SHIFTED) -o $(BIN)/real/okienko-member ./apps/member
	@for a in watchdog kiosk desk hall admin; do go build -tags $(TEST_TAGS) -o $(BIN)/real/okienko-$$a ./apps/$$a || exit 1; done
endif
	$(REAL) -run "$$(.ci/real tests $(ONLY))" ./test/system/real
ifneq ($(filter files,$(or $(ONLY),files)),)
	$(REAL) -run "$$(.ci/groups names suite.System)" ./apps/admin/convert
	@if [ -e build/real/newest/bin/ffmpeg ]; then \
		FFMPEG=newest $(REAL) -run "^TestFiles|$$(.ci/groups names suite.System)" -skip 'LibreOffice|Documents|Tables|^TestAFilmInHDR' ./test/system/real ./apps/admin/convert; \
	else echo "The newest ffmpeg was not tested, because micromamba is not installed."; fi
endif

WITH_RELEASE := OKIENKO_SYSTEM=yes OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)"

test-accessibility: build ## run the tests of each accessibility requirement
	@.ci/setup test
	$(WHOLE) $(WITH_RELEASE) go run ./test/release/requirements -tags $(RELEASE_TAGS) test/release/requirements/README.md

# BENCH runs the benchmarks whose pattern follows it, and no tests.
BENCH := $(WITH_RELEASE) go test -vet=off -tags $(RELEASE_TAGS) -timeout 0 -run '^$$' -bench
# BUSY=1 repeats each measurement on a day of 10,000 tickets with 60 windows. The page has those figures too.
BUSY ?= $(WRITE)
OFFICE := $(if $(BUSY),.,small)

bench: build ## compare the speed with docs/developers/figures.md, in 15 minutes. BUSY=1 WRITE=1
	@.ci/setup bench
	CGO_ENABLED=0 go -C .ci/etcd build -o ../../$(BIN)/etcdload .
	{ go run -tags $(RELEASE_TAGS) ./test/bench/etcdbench $(if $(BUSY),-busy); \
	  for b in KioskScreens/$(OFFICE):20 KeyToDisplay/$(OFFICE):15 FourCalls:5 OneNumber:60 WindowStart/$(OFFICE):3 Idle/$(OFFICE):1 Manager:32; do \
	    $(BENCH) "$${b%:*}" -benchtime "$${b#*:}x" ./test/system/e2e; done; } | tee build/bench.txt
	@go run -tags $(RELEASE_TAGS) ./test/bench/targets $(if $(BUSY),-busy) $(if $(WRITE),-write) docs/developers/figures.md < build/bench.txt

bench-more: build ## run the other benchmarks: rules, statistics, web pages, alerts, speech, films
	@.ci/setup bench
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
