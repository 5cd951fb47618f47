# The commands behind the test targets, the linters, and the steps of .ci/stages.

.PHONY: lint vuln test-sweeps tally step-programs step-e2e step-browser step-processes step-race
.NOTPARALLEL:

# "$(TALLY) NAME COMMAND" runs a command and counts its tests; see test/kit/tally.
TALLY := build/tally
tally:
	@[ -e $(TALLY) ] || echo "Building with $$(go env GOVERSION). The first run downloads and compiles modules, which takes minutes."
	@CGO_ENABLED=0 $(LESS_GC) $(QUICKLY) go build -o $(TALLY) ./test/kit/tally

TEST := $(QUICKLY) go test
# The timeout only ends a test that hangs.
EVERY_TIME := -json -count 1 -timeout 1h
# These two are for the tests that need only Go. One package more than cores keeps the processor busy while a test waits.
COUNTED = CGO_ENABLED=0 TZ=UTC $(LESS_GC) $(TALLY) 'make $@'
CACHED_TEST := $(TEST) -json -timeout 1h $(if $(FRESH),-count 1) -p $$(($$(getconf _NPROCESSORS_ONLN) + 1))

GOFMT := files=$$(find . -path ./build -prune -o -name '*.go' -exec "$$(go env GOROOT)/bin/gofmt" -l {} +) && test -z "$$files" || { echo "Run gofmt -w" $$files; exit 1; }
VET_WINDOWS := GOOS=windows $(LESS_GC) go vet $(call not_inlined,all) -tags hashicorpmetrics
WINDOWS_CC := x86_64-w64-mingw32-gcc

# Building and vetting get none of our tags, so they show that the plain commands work.
lint: setup ## run gofmt, go build, go vet, staticcheck and actionlint
	@$(GOFMT)
	$(LESS_GC) $(QUICKLY) go -C .ci/lint build -o ../../build/ tool
	build/actionlint -shellcheck= -pyflakes= .github/workflows/*.yml
	$(LESS_GC) $(QUICKLY) go build -tags $(OWN_RESOLVER) -ldflags=-w ./...
	$(LESS_GC) $(QUICKLY) go vet -tags $(OWN_RESOLVER) ./...
	$(LESS_GC) $(QUICKLY) build/staticcheck -tags $(TEST_TAGS) ./...
	cd examples/client && $(QUICKLY) go vet -tags $(OWN_RESOLVER) . && $(QUICKLY) ../../build/staticcheck -tags $(TEST_TAGS) .
	CGO_ENABLED=0 $(VET_WINDOWS) ./apps/member ./apps/web/... ./cluster/... ./office/... ./internal/... ./test/... $$(.ci/groups windows)
	@if command -v $(WINDOWS_CC) >/dev/null; then CGO_ENABLED=1 CC=$(WINDOWS_CC) $(VET_WINDOWS) $$(.ci/groups cgo); \
		else echo "The windows are not vetted for Windows, since $(WINDOWS_CC) is missing. \"make test-wine\" installs it."; fi

vuln: setup ## list known vulnerabilities that affect the programs. Offline: VULNDB=FOLDER
	@$(LESS_GC) .ci/vuln/check $(RELEASE_TAGS) "$(VULNDB)"

# A test that makes one of these calls tries only a few cases, unless it is run with $(WHOLE).
SWEEP := suite.Whole suite.Long suite.Count suite.OneIn property.Check pagetest.CheckKeysAreHeard
WHOLE := OKIENKO_SWEEP=whole

test-sweeps: tally ## run every case of the tests that other suites only sample. IN="apps/desk office"
	@packages=$$(.ci/groups with $(SWEEP) | grep $(foreach dir,$(or $(IN),.*),-e '^\./$(dir:./%=%)')) || { echo "There is no sweep in $(IN). Name a folder, such as IN=apps/desk." >&2; exit 2; }; \
		CGO_ENABLED=0 $(WHOLE) $(LESS_GC) $(TALLY) 'make test-sweeps' $(TEST) $(EVERY_TIME) -run "$$(.ci/groups names $(SWEEP))" $$packages

# The race detector otherwise sleeps for a second whenever a process ends, and the tests start hundreds.
export GORACE ?= atexit_sleep_ms=0

# The race detector does not instrument these packages, which only compute on their arguments: it would make them ten
# times slower and find nothing. None of them may use sync.Map or the like, since the whole program would get the
# uninstrumented copy, and report false races. The last is the sound library, which has a harmless race at start.
UNWATCHED := compress/flate image/... golang.org/x/image/... golang.org/x/crypto/argon2 golang.org/x/crypto/blake2b github.com/srwiley/... \
	crypto/ecdh $(addprefix crypto/internal/fips140/,edwards25519/field mlkem sha3 nistec/...) \
	$(addprefix github.com/go-text/typesetting/,font/... harfbuzz shaping) $(addprefix okienko/,office/forecast office/order sounds) github.com/jfreymuth/pulse
# Under the race detector our packages are inlined, except the windows' logic: it is much code, and has no tight loops.
WINDOW_LOGIC := $(addprefix okienko/,apps/admin/flow/... apps/desk/... apps/kiosk/... internal/ui/... internal/window/...)
WITH_RACE := -race -gcflags=okienko/...=-dwarf=false $(call not_inlined,$(WINDOW_LOGIC)) $(UNWATCHED:%=-gcflags=%=-race=false) -tags $(TAGS)
# Go 1.27 gives uninstrumented packages a faster allocator that does not notify the race detector, so
# reused memory would look like a race.
RACE_GO := $(QUICKLY) GOEXPERIMENT=nosizespecializedmalloc go
TEST_RACE := $(RACE_GO) test $(WITH_RACE) $(EVERY_TIME)

# The programs for the system tests keep Fyne's checks for calls from the wrong thread. Only a few end-to-end tests
# ask for those in the subfolder "race": three such offices would overload two cores.
PROGRAMS := $(CURDIR)/build/programs
CHECKED_BUILD := $(QUICKLY) go build -tags $(TAGS),$(OWN_RESOLVER)

# $(call programs,FOLDER,BUILD) builds all programs into a folder. BUILD ends with its tags, so that one can be added.
programs = export $(LESS_GC); $(2),shiftedclock -ldflags=-w -o "$(1)/okienko-member" ./apps/member && \
	$(2) -ldflags=-w -o "$(1)/" $(APPS:%=./apps/%) && for a in $(APPS); do ln -f "$(1)/$$a" "$(1)/okienko-$$a" || exit 1; done

step-programs:
	@echo "Building the programs, with and without the race detector. The first build takes several minutes."
	@$(call programs,$(PROGRAMS),$(CHECKED_BUILD))
	@$(call programs,$(PROGRAMS)/race,$(RACE_GO) build $(WITH_RACE))

step-e2e step-browser: step-%:
	@OKIENKO_SYSTEM=yes OKIENKO_PROGRAMS="$(PROGRAMS)" $(TALLY) 'tests in test/system/$*' $(TEST) $(EVERY_TIME) -parallel 3 ./test/system/$*

# These packages run whole offices or record sound, one at a time: under load, members lose contact and a chime has gaps.
ALONE := ./sounds/device ./cluster/member ./test/faults/chaos
# This test starts hundreds of processes that each read one store. The race detector only makes them slow to start.
MANY_PROCESSES := TestDamagedFiles
SYSTEM_TESTS := -parallel 4 -run "$$(.ci/groups names suite.System)" -skip $(MANY_PROCESSES)

step-processes: export OKIENKO_SYSTEM = yes
step-processes: export OKIENKO_PROGRAMS = $(PROGRAMS)/race
step-processes:
	@$(TALLY) 'tests that run alone' $(TEST_RACE) -p 1 $(SYSTEM_TESTS) $(ALONE)
	@$(TALLY) 'tests that wait' $(TEST_RACE) -p 3 $(SYSTEM_TESTS) $$(.ci/groups with suite.System | grep -vxF $(ALONE:%=-e %))
	@$(TALLY) $(MANY_PROCESSES) $(TEST) $(EVERY_TIME) -run $(MANY_PROCESSES) ./cluster/member/internal/store

# In the packages that compute for long, only these tests start goroutines, or run enough of the simulation.
CONCURRENT := TestLanguagesAtTheSameTime|TestSameBytes|FromAnyGoroutine|TestEach(Fault|Action)$$/(a_machine_without_power|a_computer_replaced|the_office_recovered)
# Programs for Windows carry Go's own time zone tables. These describe future changes by a rule, whereas Linux's tables
# list each change until 2037, and package time then gives different results. So dates are tested with both.
DATES := $(addprefix ./office/,booking calendar officetest queue signage) ./cluster/backup ./internal/mail/ical ./internal/signage/source
# Go would silently ignore a missing file, so ls checks for it.
WINDOWS_ZONES := zones=$$(ls "$$(go env GOROOT)/lib/time/zoneinfo.zip") && ZONEINFO=$$zones
# These tests have no deadlines, so they use what the others leave of the processor.
BACKGROUND := OKIENKO_SYSTEM=later $(LESS_GC) nice -n 19 $(TALLY)

# The tests of "make test-all" again, with the race detector and cgo where they start goroutines.
step-race:
	@$(BACKGROUND) 'race detector' $(TEST_RACE) $$(.ci/groups concurrent)
	@$(WHOLE) $(BACKGROUND) 'race detector in computing tests' $(TEST_RACE) -run '$(CONCURRENT)' $$(.ci/groups computing)
	@$(WINDOWS_ZONES) CGO_ENABLED=0 $(BACKGROUND) 'zone tables of Windows' $(TEST) $(EVERY_TIME) $(DATES)
