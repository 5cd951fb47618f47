# The everyday targets. The others are in the files that the last line includes. "make help" prints
# the comments after the targets' names.

# The programs in ./apps that the example office runs.
EXAMPLE := member kiosk desk hall admin web

# What "make test" and "make check" test. None of these packages needs the toolkit, which is slow to compile.
CORE  := ./office/... ./apps/web/site ./apps/kiosk/flow ./apps/desk/flow ./apps/hall/flow
RULES := ./office/... ./docs ./internal/machine/config ./internal/text/i18n ./test/imports ./test/kit/label ./test/kit/suite

# The example is started with exec: "go run" or a shell in between would report Ctrl+C as a failure.
run: ## run an example town hall, with its windows and web pages
	@.ci/setup $(if $(DISPLAY),run,scenes)
	@echo "Building. The first build also compiles the GUI toolkit, which takes three or four minutes."
	@$(LESS_GC) $(SHIFTED) -o $(BIN)/shifted/ $(EXAMPLE:%=./apps/%) ./examples/morning/guide ./examples/morning/playpast ./examples/morning
	@$(LESS_GC) $(BIN)/shifted/playpast $(BIN)/shifted/past.gz
	@for a in $(EXAMPLE) guide; do ln -f $(BIN)/shifted/$$a $(BIN)/shifted/okienko-$$a; done
	@exec $(BIN)/shifted/morning -folder build $(if $(DISPLAY),,-headless)

check: tally ## check formatting, imports and docs, and test the rules
	@$(GOFMT)
	@$(COUNTED) $(CACHED_TEST) $(RULES)

# The cluster's tests take minutes, so only those about losing a leader or catching up run here.
test: tally ## test the rules, web pages, kiosk, desk, hall and failover, without slow cases
	@$(COUNTED) sh -ec '$(CACHED_TEST) -short $(CORE); $(CACHED_TEST) -run "Leader|CatchesUp" ./cluster/member'

test-all: tally ## run every test that needs only Go. FRESH=1 ignores cached results
	@$(COUNTED) $(CACHED_TEST) ./...

test-system: tally ## test with real windows, a browser, sound and the race detector. Needs root
	@$(TALLY) 'make test-system' .ci/stages $(or $(STAGES),e2e browser processes race)

pictures: ## rewrite the golden files, and draw screens into build/gallery
	@.ci/setup pictures
	@$(WHOLE) $(TEST) -timeout 1h $$(.ci/groups pictures) -update -gallery "$(CURDIR)/build/gallery"
	@$(TEST) ./internal/devices/ticket -update
	git ls-files --modified --others --exclude-standard '*.png' | xargs -r optipng -quiet

setup: ## install the system libraries that the windows need
	@.ci/setup build

build: setup ## build the programs into build/bin
	@echo "Building. The first build also compiles the GUI toolkit, which takes three or four minutes."
	@for a in member $(APPS); do echo "  $$a"; $(RELEASE) -o $(BIN)/okienko-$$a ./apps/$$a || exit 1; done

clean: ## remove the build folder
	rm -rf build

help:
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "%-18s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: run check test test-all test-system pictures setup build clean help
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

include .ci/go.mk .ci/tests.mk fyne-cross/packages.mk .ci/long.mk
