# The steps behind the test targets and "make lint". .ci/groups sorts the packages into groups.

# The folders of the programs that the system tests run, without and with the race detector.
PLAIN := build/plain
RACE  := build/race

# The race detector otherwise sleeps for a second whenever a process ends, and the tests
# start hundreds.
export GORACE ?= atexit_sleep_ms=0

# The race detector does not instrument these packages, which only compute on their arguments: it
# would make them ten times slower and find nothing. None of them may use sync.Map or the like, since
# the whole program would get the uninstrumented copy, and report false races. The last is the sound
# library, in which oto's client has a harmless race at start that we cannot fix.
UNWATCHED := compress/flate image/... golang.org/x/image/... golang.org/x/crypto/argon2 golang.org/x/crypto/blake2b github.com/srwiley/... \
	crypto/ecdh $(addprefix crypto/internal/fips140/,edwards25519/field mlkem sha3 nistec/...) \
	$(addprefix github.com/go-text/typesetting/,font/... harfbuzz shaping) $(addprefix okienko/,office/forecast office/order sounds) github.com/jfreymuth/pulse
# The windows' logic is not inlined under the race detector: it is much code, and has no tight loops.
WINDOW_LOGIC := $(addprefix okienko/,apps/admin/flow/... apps/desk/... apps/kiosk/... internal/ui/... internal/window/...)
WITH_RACE := -race $(call not_inlined,$(SELDOM_RUN) $(WINDOW_LOGIC)) $(foreach p,$(UNWATCHED),-gcflags=$(p)=-race=false)
# Go 1.27 gives uninstrumented packages a faster allocator that does not notify the race detector, so
# reused memory would look like a race.
RACE_GO := env GOEXPERIMENT=nosizespecializedmalloc $(GO)

# There are two builds: with the race detector, and without, which the linters share.
# "make lint" has vetted everything; go test would do it again.
TEST      := $(GO) test -vet=off -tags $(SHARED) $(NO_INLINING)
TEST_RACE := $(RACE_GO) test -vet=off -tags $(TAGS) $(WITH_RACE)

# $(call group,ARGUMENTS) is the output of ".ci/groups ARGUMENTS", as a shell substitution.
group = $$(TAGS=$(TAGS) .ci/groups $(1))

# "$(TALLY) NAME COMMAND" runs a command and counts its tests; see test/kit/tally. Inside another
# tally it always succeeds, so that the recipe's next line runs too, and the outer tally reports the
# failure.
TALLY := build/tally
BACKGROUND := $(LESS_GC) nice -n 19

# Only these computing tests start goroutines in the code under test. They run again with the race detector.
CONCURRENT := TestLanguagesAtTheSameTime|TestSameBytes|FromAnyGoroutine
# So do three scripts of test/faults/sim. The others would run the same code for minutes.
CONCURRENT := $(CONCURRENT)|TestEach(Fault|Action)$$/(a_machine_without_power|a_computer_replaced|the_office_recovered)

# This test of the member's store starts hundreds of processes that each read one store. The race detector
# finds nothing there, and makes them slow to start.
MANY_PROCESSES := TestDamagedFiles

# These packages run whole offices or record sound, one at a time: under load, members lose contact and a chime has gaps.
ALONE := ./sounds/device ./cluster/member ./test/faults/chaos

# A test that makes one of these calls tries only a few cases, unless it is run with $(WHOLE).
SWEEP := suite.Whole suite.Long suite.Count suite.OneIn property.Check pagetest.CheckKeysAreHeard
WHOLE := OKIENKO_SWEEP=whole

# Programs for Windows carry Go's own time zone tables. These describe future changes by a rule,
# whereas Linux's tables list each change until 2037, and package time then gives different results.
# So the packages that calculate with dates are tested with both.
DATES := $(addprefix ./office/,booking calendar officetest queue signage) ./cluster/backup ./internal/mail/ical ./internal/signage/source
# Go would silently ignore a missing file, so ls checks for it.
WINDOWS_ZONES := zones=$$(ls "$$($(GO) env GOROOT)/lib/time/zoneinfo.zip") && ZONEINFO=$$zones

# The timeout only ends a test that hangs.
EVERY_TIME := -json -count 1 -timeout 1h

# "make test", "make test-all" and "make check" take a package's result from Go's cache if nothing that it uses has changed. CI never does.
FRESH ?= $(CI)
IF_CHANGED := $(if $(FRESH),$(EVERY_TIME),-json -timeout 1h)

.PHONY: tally programs-to-test test-rest test-sweeps test-steps test-system-steps test-realtime test-e2e test-browser test-processes test-background check-steps lint-steps lint-windows-cgo formatted vuln

# Only the two halves of the system suite run side by side.
ifeq ($(filter test-realtime,$(MAKECMDGOALS)),)
.NOTPARALLEL:
endif

tally: setup-go
	@[ -e $(TALLY) ] || echo "Building the program that counts the tests."
	@CGO_ENABLED=0 $(GO) build $(NO_INLINING) -tags $(SHARED) -o $(TALLY) ./test/kit/tally

# The caller's environment must not change the results.
test-steps check-steps: export CGO_ENABLED = 0
test-steps check-steps: export TZ = UTC
test-steps check-steps: export OKIENKO_SEED =
test-steps check-steps: export OKIENKO_SYSTEM =
test-steps check-steps: export OKIENKO_SWEEP =
test-steps check-steps: export OKIENKO_SEARCH =
test-steps check-steps: export OKIENKO_REAL_TIME =

# What "make test-all" adds to "make test". With it .ci/run tests each package once.
test-rest: tally
	@$(TALLY) 'the rest of make test-all' $(MAKE) test-steps GROUP=rest

GROUP := plain

test-steps:
	@echo "Testing with $$($(GO) env GOVERSION). The first run downloads and compiles modules, which takes several minutes."
	@$(call test_group,$(GROUP))

# $(call test_group,GROUP) tests a group: first the packages whose results Go may cache, then the
# others.
define test_group
$(LESS_GC) $(TALLY) tests $(TEST) $(IF_CHANGED) -p $$(($$(getconf _NPROCESSORS_ONLN) + 1)) $(call group,cached $(1))
TAGS=$(TAGS) .ci/groups uncached $(1) | $(LESS_GC) xargs -r $(TALLY) 'tests that start go or git' $(TEST) $(EVERY_TIME)
endef

# Both sets of programs keep Fyne's checks for calls from the wrong thread.
programs-to-test:
	@echo "Building the programs, with and without the race detector. The first build takes several minutes."
	@$(call programs,$(PLAIN),$(GO) build $(NO_INLINING) -tags $(TAGS)$(OWN_RESOLVER))
	@$(call programs,$(RACE),$(RACE_GO) build $(WITH_RACE) -tags $(TAGS))

# $(call programs,FOLDER,BUILD) builds all programs into a folder. BUILD is a "go build" command that
# ends with its tags, so that one more tag can be appended.
programs = export $(LESS_GC); $(2),shiftedclock -ldflags=-w -o $(1)/okienko-member ./apps/member && \
	$(2) -ldflags=-w -o $(1)/ $(APPS:%=./apps/%) && for a in $(APPS); do ln -f $(1)/$$a $(1)/okienko-$$a || exit 1; done

test-system-steps:
	@$(TALLY) 'building the programs' $(MAKE) programs-to-test
	@$(MAKE) -j2 test-realtime test-background

# The tests that call suite.System, and those of test/system that use the programs. Only a few tests of
# test/system/e2e ask for the programs with the race detector: three such offices would overload two cores.
SYSTEM = -run "$(call group,names suite.System)"

REALTIME := test-e2e test-browser test-processes

test-realtime:
	@$(MAKE) $(REALTIME)

$(REALTIME): export OKIENKO_SYSTEM = yes
$(REALTIME): export OKIENKO_RACE_PROGRAMS = $(CURDIR)/$(RACE)

test-e2e test-browser: export OKIENKO_PROGRAMS = $(CURDIR)/$(PLAIN)
test-e2e:
	@$(TALLY) 'end-to-end tests' $(TEST) $(EVERY_TIME) -parallel 3 ./test/system/e2e

test-browser:
	@$(TALLY) 'tests in a browser' $(TEST) $(EVERY_TIME) -parallel 3 ./test/system/browser

test-processes: export OKIENKO_PROGRAMS = $(CURDIR)/$(RACE)
test-processes:
	@$(TALLY) 'tests that run alone' $(TEST_RACE) $(EVERY_TIME) -p 1 -parallel 4 $(SYSTEM) -skip $(MANY_PROCESSES) $(ALONE)
	@$(TALLY) 'tests that wait' $(TEST_RACE) $(EVERY_TIME) -p 3 -parallel 4 $(SYSTEM) -skip $(MANY_PROCESSES) $(call group,with suite.System | grep -vxF $(ALONE:%=-e %))
	@$(TALLY) $(MANY_PROCESSES) $(TEST) $(EVERY_TIME) -run $(MANY_PROCESSES) ./cluster/member/internal/store

# The tests of "make test-all" again, with the race detector and cgo where they start goroutines. RACE_SWEEP=whole adds
# their whole sweeps, which costs many minutes. They have no deadlines, so they use what the others leave of the processor.
test-background: export OKIENKO_SYSTEM = later
test-background: export OKIENKO_SWEEP = whole
test-background:
	@OKIENKO_SWEEP=$(RACE_SWEEP) $(BACKGROUND) $(TALLY) 'race detector' $(TEST_RACE) $(EVERY_TIME) $(call group,concurrent)
	@$(BACKGROUND) $(TALLY) 'race detector in computing tests' $(TEST_RACE) $(EVERY_TIME) -run '$(CONCURRENT)' $(call group,computing)
	@$(WINDOWS_ZONES) CGO_ENABLED=0 OKIENKO_SWEEP= $(BACKGROUND) $(TALLY) 'zone tables of Windows' $(TEST) $(EVERY_TIME) $(DATES)

test-sweeps: tally ## run every case of the sweeps, which other suites only sample. Options: IN="apps/desk office"
	@packages=$$(.ci/groups with $(SWEEP) | grep $(foreach dir,$(or $(IN),.*),-e '^\./$(dir:./%=%)')) || { echo "There is no sweep in $(IN). Name a folder, such as IN=apps/desk." >&2; exit 2; }; \
		CGO_ENABLED=0 $(WHOLE) $(LESS_GC) $(TALLY) 'make test-sweeps' $(TEST) $(EVERY_TIME) -run "$(call group,names $(SWEEP))" $$packages

check-steps:
	@$(TALLY) gofmt $(MAKE) formatted
	@$(call test_group,quick)

lint-steps: export GOFLAGS += $(NO_INLINING)
lint-steps:
	@mkdir -p build
	cd .ci/lint && $(LESS_GC) $(GO) build -o ../../build/ tool
	build/actionlint -shellcheck= -pyflakes= .github/workflows/*.yml
	$(LESS_GC) $(GO) vet -tags $(SHARED) ./...
	$(LESS_GC) build/staticcheck -tags $(SHARED) ./...
	cd examples/client && $(GO) vet -tags $(SHARED) . && ../../build/staticcheck -tags $(SHARED) .
	CGO_ENABLED=0 $(VET_WINDOWS) ./apps/member ./apps/web/... ./cluster/... ./office/... ./internal/... ./test/... $(call group,windows)
	@if command -v $(WINDOWS_CC) >/dev/null; then $(MAKE) lint-windows-cgo; \
		else echo "The windows are not vetted for Windows, since $(WINDOWS_CC) is missing. \"make test-wine\" installs it."; fi

VET_WINDOWS = GOOS=windows $(LESS_GC) $(GO) vet $(call not_inlined,all) -tags hashicorpmetrics
WINDOWS_CC := x86_64-w64-mingw32-gcc

lint-windows-cgo:
	CGO_ENABLED=1 CC=$(WINDOWS_CC) $(VET_WINDOWS) $(call group,cgo)

vuln: setup ## list known vulnerabilities that affect the programs. Options: VULNDB=FOLDER, for offline use
	@$(LESS_GC) .ci/vuln/check $(FINAL) "$(VULNDB)"

formatted:
	@files=$$(find . -path ./build -prune -o -name '*.go' -exec gofmt -l {} +) && test -z "$$files" || { echo "Run gofmt -w" $$files; exit 1; }
