# "make help" lists the targets.

GO    ?= go
BIN   := build/bin
RACE  := build/race
APPS  := kiosk desk hall admin watchdog web

# .ci/setup puts Go into build/go when the system's is too old.
export PATH := $(CURDIR)/build/go/bin:$(PATH):/usr/local/go/bin

# One set of tags everywhere: any other set recompiles the toolkit, which
# takes minutes. x11: touch works there and not on Wayland. hashicorpmetrics:
# raft and its store agree on one metrics module (see go.mod). no_animations: a blinking
# cursor redraws the whole window twelve times a second. The rest: smaller.
TAGS  := x11,hashicorpmetrics,no_animations,no_emoji,no_metadata
# Release builds omit Fyne's checks for calls from the wrong thread.
FINAL := $(TAGS),migrated_fynedo

# The version that programs report. It comes from the commit alone, so that builds are reproducible.
stamp  = -X okienko/internal/sys/version.$(1)=$(shell git $(2) 2>/dev/null)
VERSION := $(call stamp,count,rev-list --count HEAD) $(call stamp,commit,describe --always --dirty --abbrev=7 --exclude '*') $(call stamp,seconds,log -1 --format=%ct)
STAMP := -ldflags "$(VERSION)"

# Allows building in a checkout owned by another user.
export GOFLAGS ?= -buildvcs=false

# cgo probes each C name with an undeclared identifier, and gcc looks for a spelling suggestion
# every time: five minutes for the OpenGL bindings. With a declared one the probes fail just
# the same, and cgo's output is identical.
export CGO_CPPFLAGS ?= -D__cgo_undefined__2=__builtin_trap

# The race detector otherwise sleeps for a second whenever a process ends, and the tests
# start hundreds.
export GORACE ?= atexit_sleep_ms=0

# For steps that allocate much and keep little: compiling, linting, drawing.
LESS_GC := GOGC=400 GOMEMLIMIT=2GiB

# Packages that only compute on their arguments. The race detector would make them ten times
# slower and find nothing. None may use sync.Map or the like: the whole program would get its
# unwatched copy, and report false races.
# The last is the sound library: oto's client of it has a harmless race at start that we cannot mend.
UNWATCHED := compress/flate image/... golang.org/x/image/... golang.org/x/crypto/argon2 golang.org/x/crypto/blake2b github.com/srwiley/... \
	crypto/ecdh $(addprefix crypto/internal/fips140/,edwards25519/field mlkem sha3 nistec/...) \
	$(addprefix github.com/go-text/typesetting/,font/... harfbuzz shaping) $(addprefix okienko/,office/forecast office/order sounds) github.com/jfreymuth/pulse
WITH_RACE := -race $(foreach p,$(UNWATCHED),-gcflags=$(p)=-race=false)

# There are two builds: with the race detector, and that of the release, which the linters share.
# "make lint" has vetted everything; go test would do it again.
TEST      := $(GO) test -vet=off -tags $(FINAL)
TEST_RACE := $(GO) test -vet=off -tags $(TAGS) $(WITH_RACE)

include .ci/tests.mk

MAKEFLAGS += --no-print-directory
.DEFAULT_GOAL := help
ifeq ($(filter test-realtime,$(MAKECMDGOALS)),)
.NOTPARALLEL:
endif
.PHONY: help run check test test-upgrade programs-to-test bench bench-more forecast walkins chaos sim mornings level month soak damage wine fuzz lint pictures accessibility walk build packages install uninstall test-packages windows test-windows setup setup-test setup-bench clean

EVERYDAY := run|check|test|lint|pictures|bench|build|packages
describe  = awk -F ':.*\#\# ' '/^[a-z-]+:.*\#\# / && $$1 $(1) /^($(EVERYDAY))$$/ {printf "  make %-14s %s\n", $$1, $$2}' Makefile

help:
	@$(call describe,~); echo; echo "Less often:"; $(call describe,!~)

# Neither "go run" nor a shell may stand between make and the example: they would report Ctrl+C as a failure.
run: ## a town hall at work: three members, four windows and the web pages
	@.ci/setup $(if $(DISPLAY),run,test)
	@echo "Building. The first time the toolkit is compiled, which takes three or four minutes."
	@for a in member kiosk desk hall admin web; do $(SHIFTED) -o $(BIN)/shifted/okienko-$$a ./apps/$$a || exit 1; done
	@$(SHIFTED) -o $(BIN)/example ./examples/morning
	@exec $(BIN)/example $(if $(DISPLAY),,-headless)

# Programs whose clock can be set from outside. They are never shipped.
SHIFTED = $(GO) build -tags $(FINAL),shiftedclock -ldflags "-w $(VERSION)"

check: tally ## two minutes, without root or cgo: formatting, vet, imports, API, docs, rules and flows
	@$(TALLY) 'make check' $(MAKE) check-steps

test: setup-test tally ## the whole suite, real programs included
	@$(TALLY) 'make test' $(MAKE) test-groups

programs-to-test:
	@echo "Building the programs with the race detector. The first time takes minutes."
	@mkdir -p $(RACE)
	@$(LESS_GC) $(GO) build $(WITH_RACE) -ldflags=-w -tags $(TAGS),shiftedclock -o $(RACE)/okienko-member ./apps/member
	@for a in $(APPS); do $(LESS_GC) $(GO) build $(WITH_RACE) -ldflags=-w -tags $(TAGS) -o $(RACE)/okienko-$$a ./apps/$$a || exit 1; done

test-upgrade: setup ## as root: upgrade offices from each release, and go back. Fewer: FROM=bcc9c14 RUN=FiveMembers
	@FROM='$(FROM)' RUN='$(RUN)' TAGS=$(FINAL) VERSION='$(VERSION)' .ci/upgrade

# BUSY=1 repeats each measure on a day of 10,000 tickets with 60 windows. The reference needs these too.
BUSY  ?= $(WRITE)
BENCH  = OKIENKO_PROGRAMS=$(CURDIR)/$(BIN) $(GO) test -vet=off -tags $(FINAL) -timeout 0 -run '^$$' -bench
OFFICE = $(if $(BUSY),.,small)

bench: setup-bench build ## speed beside docs/developers/figures.md, in ten minutes. BUSY=1 adds the busy day; WRITE=1 renews the page
	cd .ci/etcd && CGO_ENABLED=0 $(GO) build -o ../../$(BIN)/etcdload .
	{ $(GO) run -tags $(FINAL) ./test/bench/etcdbench $(if $(BUSY),-busy); \
	  $(BENCH) 'KioskScreens/$(OFFICE)' -benchtime 20x ./test/system/e2e; \
	  $(BENCH) 'KeyToDisplay/$(OFFICE)' -benchtime 15x ./test/system/e2e; \
	  $(BENCH) 'OneNumber' -benchtime 60x ./test/system/e2e; \
	  $(BENCH) 'WindowStart/$(OFFICE)' -benchtime 3x ./test/system/e2e; \
	  $(BENCH) 'Idle/$(OFFICE)' -benchtime 1x ./test/system/e2e; \
	  $(BENCH) 'Letter' -benchtime 32x ./test/system/e2e; } | tee build/bench.txt
	@$(GO) run -tags $(FINAL) ./test/bench/targets $(if $(BUSY),-busy) $(if $(WRITE),-write) docs/developers/figures.md < build/bench.txt

bench-more: setup-test build ## the other benchmarks: rules, statistics, web pages, alerts, speech, films
	$(BENCH) . -benchtime 3s -p 1 ./cluster/... ./test/bench/forecastaccuracy ./office/figures
	$(BENCH) Busy -benchtime 30x ./test/kit/busyday
	$(BENCH) Pages -benchtime 3s ./test/bench/webload
	$(BENCH) Phones -benchtime 30x ./test/bench/webload
	$(BENCH) . -benchtime 30x ./test/bench/alertbench
	$(BENCH) 'TouchToTicket|KeyToHall' -benchtime 200x ./test/system/e2e
	$(BENCH) 'KioskSpeech/./_to_' -benchtime 7x ./test/system/e2e
	$(BENCH) 'KioskSpeech|Viewer' -skip 'KioskSpeech/./_to_' ./test/system/e2e

forecast: setup ## accuracy of expected waits on simulated days; minutes. WRITE=1 keeps the table
	CGO_ENABLED=0 $(GO) run -tags $(TAGS) ./test/bench/forecastaccuracy $(if $(WRITE),-write docs/developers/forecast.md)

walkins: setup ## what walk-ins wait with and without appointments, on simulated weeks. WRITE=1 keeps the table
	CGO_ENABLED=0 $(GO) run -tags $(TAGS) ./test/bench/walkins $(if $(WRITE),-write docs/reference/appointments.md)

# Duration, seed (0: from the clock) and number of members. ONLY selects faults by their names in
# docs/developers/figures.md, separated by commas.
TIME    ?= 2m
SEED    ?= 0
MEMBERS ?= 3
# Maximum pause between a chaos client's commands.
THINK   ?= 100ms
# WRITE=1 writes the run's results into docs/.
KEPT    := $(if $(WRITE),docs/developers/figures,build)
FIGURES := $(CURDIR)/docs/developers/figures.md

chaos: setup-test ## break an office of real processes: TIME=30m, SEED=7, MEMBERS=5, ONLY="kill -9,disk hung"
	@$(SHIFTED) -o $(BIN)/shifted/okienko-member ./apps/member
	OKIENKO_PROGRAMS=$(CURDIR)/$(BIN)/shifted $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestChaos$$' -v ./test/faults/chaos \
		-args -time $(TIME) -seed $(SEED) -members $(MEMBERS) -think $(THINK) -only "$(ONLY)" -keep $(CURDIR)/$(KEPT)/chaos.jsonl $(if $(WRITE),-write $(FIGURES))

sim: setup-test ## whole offices in virtual time, with faults and people: TIME=10m, SEED=7
	CGO_ENABLED=0 $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestSimulation$$' -v ./test/faults/sim -args -time $(TIME) -seed $(SEED) -virtual 20m \
		-keep $(CURDIR)/$(KEPT)/sim.jsonl $(if $(WRITE),-write $(FIGURES))

MORNINGS ?= 200

mornings: setup-test ## mornings with a power cut, none of which may close the day: MORNINGS=200
	CGO_ENABLED=0 $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestAPowerCutClosesNoDay$$' -v ./test/faults/sim -args -mornings $(MORNINGS) -seed $(SEED) $(if $(WRITE),-write $(FIGURES))

level: setup-test ## watch memory and descriptors with 57 windows for three virtual days
	CGO_ENABLED=0 $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestLevel$$' -v ./test/faults/sim -args -level 73h -seed 1 $(if $(WRITE),-write $(FIGURES))

# Business days of a month of four weeks with one holiday or two.
DAYS ?= 20

month: setup-test ## a month's business days at 1000 times real time, on real members; 40 minutes
	CGO_ENABLED=0 $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestMonth$$' -v ./test/faults/month -args -days $(DAYS) $(if $(WRITE),-write $(FIGURES))

soak: setup-test ## watch memory and descriptors with 57 clients for TIME, an hour say
	@mkdir -p $(BIN)
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-member ./apps/member
	OKIENKO_PROGRAMS=$(CURDIR)/$(BIN) $(GO) test -tags $(TAGS) -count 1 -timeout 0 -run '^TestSoak$$' -v ./test/faults/chaos -args -soak $(TIME) $(if $(WRITE),-write $(FIGURES))

damage: setup-test ## corrupt every file of a store in every way, and kill 400 writers
	OKIENKO_LONG=1 OKIENKO_KILLS=400 $(GO) test -tags $(TAGS) -count 1 -timeout 0 -v -run '^(TestDamagedFiles|TestKilledWriters)$$' ./cluster/member

wine: ## what differs on Windows, under Wine: files in use, a full disk, folders, the spooler, members
	.ci/wine ./internal/sys/durable ./internal/sys/disk ./internal/sys/localstore ./cluster/backup ./cluster/blob ./cluster/member/journal
	.ci/wine ./internal/machine/machinefile ./internal/sys/logfile ./internal/machine/watchdog
	.ci/wine ./internal/devices/printer -run 'Windows|Stale'
	.ci/wine ./cluster/member -run \
		'OffAndOnAgain|CatchesUp|BecomesHistory|StoreIsReloaded|GoesOnAlone|RestoredOffice|FolderInUse|EachNight|DeathOfTheLeader'

# Failing inputs are saved as seeds next to their test.
fuzz: setup ## fuzz every decoder: TIME=1m for each
	@grep -rnoE --include='*_test.go' '^func Fuzz[A-Za-z]+' . | sed -E 's#^(.*)/[^/]*:[0-9]+:func #\1 #' | while read -r dir name; do \
		echo "$$dir $$name"; $(GO) test -tags $(TAGS) -run '^$$' -fuzz "^$$name\$$" -fuzztime $(TIME) "$$dir" || exit 1; done

lint: setup formatted ## formatting, vet and staticcheck
	@mkdir -p build
	cd .ci/lint && $(LESS_GC) $(GO) build -o ../../build/staticcheck honnef.co/go/tools/cmd/staticcheck
	$(LESS_GC) $(GO) vet -tags $(FINAL) ./...
	$(LESS_GC) build/staticcheck -tags $(FINAL) ./...
	cd examples/client && $(GO) vet -tags $(FINAL) . && ../../build/staticcheck -tags $(FINAL) .
	CGO_ENABLED=0 GOOS=windows $(LESS_GC) $(GO) vet -tags hashicorpmetrics ./apps/member ./apps/web/... ./cluster/... ./office/... ./internal/... ./test/...

pictures: ## rewrite what screens are compared with, and draw them all into build/gallery
	@.ci/setup pictures
	$(TEST) $(call group,pictures | grep -v /internal/window/page/) ./internal/devices/ticket -update -gallery $(CURDIR)/build/gallery
	git ls-files --modified --others --exclude-standard '*.png' | xargs -r optipng -quiet

accessibility: setup-test build ## run the tests of each requirement, and write the results into docs/reference/accessibility.md
	OKIENKO_PROGRAMS=$(CURDIR)/$(BIN) $(GO) run ./test/release/requirements -tags $(FINAL) docs/reference/accessibility.md

walk: setup-test programs-to-test ## from five empty computers to people served on two days; its screens go into docs/pictures
	OKIENKO_PROGRAMS=$(CURDIR)/$(RACE) OKIENKO_PICTURES=$(CURDIR)/docs/pictures $(GO) test -tags $(TAGS) -count 1 -timeout 20m -run '^TestTheFirstTwoDays$$' -v ./test/system/e2e
	@.ci/setup pictures
	git ls-files --modified --others --exclude-standard 'docs/*.png' | xargs -r optipng -quiet

build: setup ## build the programs into build/bin
	@echo "Building. The first time the toolkit is compiled, which takes three or four minutes."
	@mkdir -p $(BIN)
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-member ./apps/member
	@for a in $(APPS); do echo "  $$a"; $(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-$$a ./apps/$$a || exit 1; done

.PHONY: handbook
handbook: setup ## the handbook as static pages, into build/handbook
	@CGO_ENABLED=0 $(GO) run $(STAMP) ./fyne-cross/handbook/write

PACK = CGO_ENABLED=0 $(GO) run -trimpath $(STAMP) ./fyne-cross/pack -stamp "$(VERSION)" -tags $(FINAL)

packages: setup ## deb, rpm and MSI into build/packages. Fewer: FOR=linux-amd64,windows-amd64 ROLES=kiosk,admin
	@.ci/setup packages "$(FOR)"
	@$(PACK) -for "$(FOR)" -roles "$(ROLES)"

PREFIX ?= /usr/local

install: setup ## programs, handbook and menu entries, with no services: PREFIX=/usr/local, DESTDIR=
	@$(PACK) -install "$(PREFIX)" -destdir "$(DESTDIR)"

uninstall: ## remove them again; the office's data stay
	cd "$(DESTDIR)$(PREFIX)" && rm -rf lib/okienko/handbook && \
		rm -f $(foreach a,$(APPS) member,bin/okienko-$(a) lib/okienko/okienko-$(a)) lib/okienko/LICENSE lib/okienko/NOTICES.txt \
			share/applications/pl.okienko.*.desktop share/icons/hicolor/*/apps/pl.okienko.* && \
		{ [ ! -d lib/okienko ] || rmdir --ignore-fail-on-non-empty lib/okienko; }

test-packages: setup ## as root: install, run, upgrade and purge the packages in a bare Debian. ONLY=Kiosk
	@.ci/setup test-packages
	@$(MAKE) packages FOR=linux-amd64,linux-arm64
	OKIENKO_PACKAGES=$(CURDIR)/build/packages $(TEST) -count 1 -timeout 0 -v -run '$(ONLY)' ./test/release/packages -args -tags $(FINAL)

windows: setup ## cross-build the programs for Windows, into build/windows, and their installers
	@.ci/setup packages windows-amd64
	@$(PACK) -for windows-amd64
	@mkdir -p build/windows
	@cp build/pack/windows-amd64/shipped/*.exe build/windows

# The older version is this commit under another number and date.
OLDER := -X okienko/internal/sys/version.count=1 -X okienko/internal/sys/version.seconds=1700000000
TRIAL := build/test-windows

test-windows: setup-test ## install, join, serve, upgrade and remove under Wine; needs root
	@.ci/setup packages windows-amd64
	@.ci/wine
	@rm -rf $(TRIAL)
	@$(subst $(VERSION),$(VERSION) $(OLDER),$(PACK)) -for windows-amd64 -roles kiosk -out $(TRIAL)/older
	@$(PACK) -for windows-amd64 -out $(TRIAL)/newer
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(TRIAL)/okienko-member ./apps/member
	OKIENKO_WINDOWS=$(CURDIR)/$(TRIAL) WINEPREFIX=$(CURDIR)/build/wine/prefix $(TEST) -count 1 -timeout 30m -v ./test/release/windows

setup:
	@.ci/setup build

setup-test:
	@.ci/setup test

setup-bench:
	@.ci/setup bench

clean: ## remove what was built
	rm -rf build
