# The long runs with faults, which are not part of "make test".

.PHONY: chaos sim mornings level month soak damage wine fuzz test-upgrade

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

test-upgrade: setup ## as root: upgrade offices from each release, and go back. Fewer: FROM=bcc9c14 RUN=FiveMembers
	@FROM='$(FROM)' RUN='$(RUN)' TAGS=$(FINAL) VERSION='$(VERSION)' .ci/upgrade
