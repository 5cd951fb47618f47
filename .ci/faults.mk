# The long runs, most of which inject faults. Neither "make test-all" nor "make test-system" includes
# them. "make test-long" runs each of them briefly.

.PHONY: search-faults test-long chaos simulate-faults test-false-alarms test-power-cuts test-leaks test-office-month soak test-damaged-store test-screens-month test-wine fuzz test-upgrade test-real

# Duration, seed (by default from the clock) and number of members. ONLY selects faults by their names in
# test/faults/results/README.md, separated by commas.
TIME    ?= 2m
SEED    ?= $(shell date +%s)
MEMBERS ?= 3
# Maximum pause between a chaos client's commands.
THINK   ?= 100ms
# WRITE=1 writes the run's results into test/faults/results.
KEPT    := $(if $(WRITE),test/faults/results,build)
FIGURES := $(CURDIR)/test/faults/results/README.md

# LONG is "go test" with the slow tests enabled, no cache and no timeout.
LONG = OKIENKO_SYSTEM=yes OKIENKO_SEARCH=yes $(WHOLE) CGO_ENABLED=0 $(TEST) -count 1 -timeout 0
# SHIFTED_MEMBER builds a member whose clock a test can set.
SHIFTED_MEMBER = CGO_ENABLED=0 $(SHIFTED) -o $(BIN)/shifted/okienko-member ./apps/member

search-faults: tally ## search for bugs with property tests, simulations and chaos. Options: TIME=30m
	@$(SHIFTED_MEMBER)
	@OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)/shifted" TEST="$(TEST)" $(WHOLE) $(LESS_GC) $(TALLY) 'make search-faults' .ci/explore $(TIME)

test-long: tally ## run each long test once, briefly. Needs root. Options: ONLY="chaos soak"
	@$(TALLY) 'make test-long' .ci/long $(ONLY)

chaos: setup-test ## inject faults into an office of real processes. Options: TIME=30m, SEED=7, MEMBERS=5, ONLY="kill -9,disk hung"
	@$(SHIFTED_MEMBER)
	OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)/shifted" $(LONG) -run '^TestChaos$$' -v ./test/faults/chaos \
		-args -time $(TIME) -seed $(SEED) -members $(MEMBERS) -think $(THINK) -only "$(ONLY)" -keep "$(CURDIR)/$(KEPT)/chaos.jsonl" $(if $(WRITE),-write "$(FIGURES)")

simulate-faults: setup-go ## simulate whole offices with faults and staff actions. Options: TIME=10m, SEED=7
	$(LONG) -run '^TestSimulation$$' -v ./test/faults/sim -args -time $(TIME) -seed $(SEED) -virtual 20m \
		-keep "$(CURDIR)/$(KEPT)/sim.jsonl" $(if $(WRITE),-write "$(FIGURES)")

test-false-alarms: setup-go ## check that simulated ordinary days raise no alarm. Options: TIME=10m, SEED=7
	$(LONG) -run '^TestInnocentHistories$$' -v ./test/faults/sim -args -time $(TIME) -seed $(SEED)

MORNINGS ?= 200

test-power-cuts: setup-go ## check that a power cut never closes the business day. Options: MORNINGS=200
	$(LONG) -run '^TestAPowerCutClosesNoDay$$' -v ./test/faults/sim -args -mornings $(MORNINGS) -seed $(SEED) $(if $(WRITE),-write "$(FIGURES)")

HOURS ?= 73

test-leaks: setup-go ## watch memory and descriptors with 57 windows for three virtual days
	$(LONG) -run '^TestLevel$$' -v ./test/faults/sim -args -level $(HOURS)h -seed 1 $(if $(WRITE),-write "$(FIGURES)")

# The business days in a month with a holiday or two.
DAYS ?= 20

# This test runs in real time, since virtual time has no sockets whose descriptors could leak.
test-office-month: setup-go ## run a month of business days on real members, at 1000 times real speed. Takes 40 minutes
	OKIENKO_REAL_TIME=yes $(LONG) -run '^TestMonth$$' -v ./test/faults/month -args -days $(DAYS) $(if $(WRITE),-write "$(FIGURES)")

soak: setup-test ## watch memory and descriptors with 57 clients in real time. Options: TIME=60m
	@mkdir -p $(BIN)
	@CGO_ENABLED=0 $(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-member ./apps/member
	OKIENKO_PROGRAMS="$(CURDIR)/$(BIN)" $(LONG) -run '^TestSoak$$' -v ./test/faults/chaos -args -soak $(TIME) $(if $(WRITE),-write "$(FIGURES)")

# With EVERY_WAY empty, the test tries only the damage that the system suite tries.
KILLS     ?= 400
EVERY_WAY ?= 1

test-damaged-store: setup-go ## corrupt every file of a store in every way, and kill 400 writers
	OKIENKO_LONG=$(EVERY_WAY) OKIENKO_KILLS=$(KILLS) $(LONG) -v -run '^(TestDamagedFiles|TestKilledWriters)$$' ./cluster/member/internal/store

SCREEN_DAYS ?= 30

test-screens-month: setup-test ## play a month on real information screens, including a day without network. Needs root
	OKIENKO_SYSTEM=yes $(TEST) -count 1 -timeout 30m -run 'ScreensMonth|AnotherBuilding' -v ./test/system/e2e -args -long -days $(SCREEN_DAYS)

test-wine: ## test the Windows code under Wine: files in use, a full disk, folders, the spooler, members
	.ci/windows-tests .ci/wine

# Failing inputs are saved as seeds next to their test.
fuzz: setup-go ## fuzz every decoder. Options: TIME=1m, for each decoder
	@grep -rnoE --exclude-dir=build --include='*_test.go' '^func Fuzz[A-Za-z]+' . | sed -E 's#^(.*)/[^/]*:[0-9]+:func #\1 #' | while read -r dir name; do \
		echo "$$dir $$name"; OKIENKO_SYSTEM=yes CGO_ENABLED=0 $(TEST) -run '^$$' -fuzz "^$$name\$$" -fuzztime $(TIME) "$$dir" || exit 1; done

test-upgrade: setup-test ## upgrade offices from each release, and downgrade to the previous one. Needs root. Options: FROM=bcc9c14 RUN=AllAtOnce
	@FROM='$(FROM)' RUN='$(RUN)' TAGS=$(FINAL) VERSION='$(VERSION)' TEST_FLAGS="$(NO_INLINING)" TEST_TAGS=$(SHARED) $(LESS_GC) .ci/upgrade

# REAL is like LONG, but runs the tests inside the Debian that .ci/real maintains.
REAL = $(LONG) -v -p 1 -exec "'$(CURDIR)/.ci/real' run"

# The converters' own tests run here too, since CI has no LibreOffice and an older ffmpeg. With the
# newest ffmpeg the HDR test is skipped, since that ffmpeg lacks the filter that makes the test's
# film.
test-real: setup-go ## test with real Postfix, proxies, browsers, converters, GNOME, Xorg and Orca. Needs root. Options: ONLY="mail proxies firefox webkit files desktop session orca"
	@.ci/setup bare
	@.ci/real install $(ONLY)
	@CGO_ENABLED=0 $(GO) build $(NO_INLINING) -tags $(SHARED) -o $(BIN)/real/okienko-web ./apps/web
ifneq ($(filter desktop session orca,$(or $(ONLY),desktop)),)
	@.ci/setup build
	@$(SHIFTED) -o $(BIN)/real/okienko-member ./apps/member
	@for a in watchdog kiosk desk hall admin; do $(GO) build -tags $(SHARED) -o $(BIN)/real/okienko-$$a ./apps/$$a || exit 1; done
endif
	$(REAL) -run "$$(.ci/real tests $(ONLY))" ./test/system/real
ifneq ($(filter files,$(or $(ONLY),files)),)
	$(REAL) -run "$(call group,names suite.System)" ./apps/admin/convert
	@if [ -e build/real/newest/bin/ffmpeg ]; then \
		FFMPEG=newest $(REAL) -run "^TestFiles|$(call group,names suite.System)" -skip 'LibreOffice|Documents|Tables|^TestAFilmInHDR' ./test/system/real ./apps/admin/convert; \
	else echo "The newest ffmpeg was not tested, because micromamba is not installed."; fi
endif
