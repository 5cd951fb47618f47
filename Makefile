# The everyday targets. The others are in the files that the last line includes, and "make help-all"
# describes them too. Both kinds of help come from the comments after the targets' names.

# The programs in ./apps that the example office runs.
EXAMPLE := member kiosk desk hall admin web

# The example is started with exec: "go run" or a shell in between would report Ctrl+C as a failure.
run: ## run an example town hall, with its windows and web pages
	@.ci/setup $(if $(DISPLAY),run,scenes)
	@echo "Building. The first build also compiles the GUI toolkit, which takes three or four minutes."
	@$(LESS_GC) $(SHIFTED) -o $(BIN)/shifted/ $(EXAMPLE:%=./apps/%) ./examples/morning/guide ./examples/morning/playpast ./examples/morning
	@$(LESS_GC) $(BIN)/shifted/playpast $(BIN)/shifted/past.gz
	@for a in $(EXAMPLE) guide; do ln -f $(BIN)/shifted/$$a $(BIN)/shifted/okienko-$$a; done
	@exec $(BIN)/shifted/morning -folder build $(if $(DISPLAY),,-headless)

check: tally ## check formatting, imports and docs, and test the rules
	@$(TALLY) 'make check' $(MAKE) check-steps

test: tally ## test the rules, the cluster and the web pages. Needs only Go; FRESH=1 ignores cached results
	@$(TALLY) 'make test' $(MAKE) test-steps GROUP=core
	@echo 'Tested the rules, the cluster and the web pages. "make test-all" also tests the windows and the rest.'

test-all: tally ## also test the windows' logic and screens, devices and docs. Needs only Go; FRESH=1 ignores cached results
	@$(TALLY) 'make test-all' $(MAKE) test-steps GROUP=plain

test-system: setup-test tally ## test with real windows, a browser, sound and the race detector. Needs an otherwise idle machine
	@$(TALLY) 'make test-system' $(MAKE) test-system-steps

lint: setup formatted ## run gofmt, vet, staticcheck and actionlint
	@$(MAKE) lint-steps

pictures: ## rewrite the golden files, and draw screens into build/gallery
	@.ci/setup pictures
	@$(WHOLE) $(TEST) -timeout 1h $(call group,pictures) -update -gallery "$(CURDIR)/build/gallery"
	@$(TEST) ./internal/devices/ticket -update
	git ls-files --modified --others --exclude-standard '*.png' | xargs -r optipng -quiet

bench: setup-bench build ## compare the speed with docs/developers/figures.md. Takes 15 minutes; BUSY=1 adds the busy day, and WRITE=1 updates the page
	@$(MAKE) bench-steps

build: setup ## build the programs into build/bin
	@echo "Building. The first build also compiles the GUI toolkit, which takes three or four minutes."
	@mkdir -p $(BIN)
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-member ./apps/member
	@for a in $(APPS); do echo "  $$a"; $(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-$$a ./apps/$$a || exit 1; done

packages: ## build deb, rpm and MSI packages into build/packages. Options: FOR=linux-amd64,windows-amd64 ROLES=kiosk,admin
	@.ci/setup packages "$(FOR)"
	@$(PACK) -for "$(FOR)" -roles "$(ROLES)"

clean: ## remove the build folder
	rm -rf build

# The help prints only the first sentence about each everyday target, so that it fits one screen.
help:
	@echo "Usage: make TARGET"; echo
	@awk -F ':.*## ' '$(DESCRIBED) {sub(/\. .*/, "", $$2); printf "%-11s %s\n", $$1, $$2}' Makefile
	@echo; echo "Other targets (see make help-all):"
	@awk -F : '$(DESCRIBED) {print $$1}' $(filter %.mk,$(MAKEFILE_LIST)) | sort | fmt -w 78

help-all: ## describe every target, with its options
	@awk -F ':.*## ' '$(DESCRIBED) {printf "%-18s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

# An awk pattern for the first line of a rule that has a description.
DESCRIBED := /^[a-z-]+:.*\#\# /

.PHONY: run check test test-all test-system lint pictures bench build packages clean help help-all
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

include .ci/go.mk .ci/tests.mk .ci/faults.mk .ci/measure.mk fyne-cross/packages.mk
