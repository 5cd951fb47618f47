# The everyday targets. "make help" also lists the others, which are in the files included below.

EXAMPLE := member kiosk desk hall admin web

# Neither "go run" nor a shell may stand between make and the example: they would report Ctrl+C as a failure.
run: ## a town hall at work: three members, four windows and the web pages
	@.ci/setup $(if $(DISPLAY),run,scenes)
	@echo "Building. The first time the toolkit is compiled, which takes three or four minutes."
	@$(LESS_GC) $(SHIFTED) -o $(BIN)/shifted/ $(EXAMPLE:%=./apps/%) ./examples/morning/guide ./examples/morning/playpast ./examples/morning
	@$(LESS_GC) $(BIN)/shifted/playpast $(BIN)/shifted/past.gz
	@for a in $(EXAMPLE) guide; do ln -f $(BIN)/shifted/$$a $(BIN)/shifted/okienko-$$a; done
	@exec $(BIN)/shifted/morning -folder build $(if $(DISPLAY),,-headless)

check: tally ## two minutes: formatting, imports, API, docs and the rules
	@$(TALLY) 'make check' $(MAKE) check-steps

test: tally ## the rules, screens, web pages and cluster; it needs only Go
	@$(TALLY) 'make test' $(MAKE) test-steps

test-system: setup-test tally ## the rest: windows, browser, sound, long sweeps, the race detector. Run nothing beside it
	@$(TALLY) 'make test-system' $(MAKE) test-system-steps

lint: setup formatted ## formatting, vet, staticcheck and actionlint
	@$(MAKE) lint-steps

pictures: ## rewrite what screens are compared with, and draw them all into build/gallery
	@.ci/setup pictures
	$(WHOLE) $(TEST) $(call group,pictures) -update -gallery "$(CURDIR)/build/gallery"
	$(TEST) ./internal/devices/ticket -update
	git ls-files --modified --others --exclude-standard '*.png' | xargs -r optipng -quiet

bench: setup-bench build ## speed beside docs/developers/figures.md, in a quarter of an hour. BUSY=1 adds the busy day; WRITE=1 renews the page
	@$(MAKE) bench-steps

build: setup ## build the programs into build/bin
	@echo "Building. The first time the toolkit is compiled, which takes three or four minutes."
	@mkdir -p $(BIN)
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-member ./apps/member
	@for a in $(APPS); do echo "  $$a"; $(GO) build -tags $(FINAL) $(STAMP) -o $(BIN)/okienko-$$a ./apps/$$a || exit 1; done

packages: ## deb, rpm and MSI into build/packages. Fewer: FOR=linux-amd64,windows-amd64 ROLES=kiosk,admin
	@.ci/setup packages "$(FOR)"
	@$(PACK) -for "$(FOR)" -roles "$(ROLES)"

clean: ## remove what was built
	rm -rf build

help:
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {if ($$1 == "clean") print "\nLess often:"; printf "  make %-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: run check test test-system lint pictures bench build packages clean help
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

include .ci/go.mk .ci/tests.mk .ci/faults.mk .ci/measure.mk fyne-cross/packages.mk
