# The targets that install Okienko from source, build the handbook, and test the Linux and Windows
# packages.

.PHONY: handbook install uninstall test-packages build-windows test-windows

handbook: setup ## build the handbook as static pages into build/handbook
	@CGO_ENABLED=0 $(GO) run $(STAMP) ./fyne-cross/handbook/write

# PACK runs the command that builds the packages; see fyne-cross/pack/doc.go.
PACK = CGO_ENABLED=0 $(GO) run -trimpath $(STAMP) ./fyne-cross/pack -stamp "$(VERSION)" -tags $(FINAL)

PREFIX ?= /usr/local

install: setup ## install the programs, handbook and menu entries, but no services. Options: PREFIX=/usr/local, DESTDIR=
	@$(PACK) -install "$(PREFIX)" -destdir "$(DESTDIR)"

uninstall: ## remove the installed files, and keep the office's data
	cd "$(DESTDIR)$(PREFIX)" && rm -rf lib/okienko/handbook && \
		rm -f $(foreach a,$(APPS) member,bin/okienko-$(a) lib/okienko/okienko-$(a)) lib/okienko/LICENSE lib/okienko/NOTICES.txt \
			share/applications/pl.okienko.*.desktop share/icons/hicolor/*/apps/pl.okienko.* && \
		{ [ ! -d lib/okienko ] || rmdir --ignore-fail-on-non-empty lib/okienko; }

LINUX := linux-amd64,linux-arm64

test-packages: setup ## install, run, upgrade and purge the packages in a bare Debian. Needs root. Options: ONLY=Kiosk FOR=linux-amd64
	@.ci/setup test-packages
	@$(MAKE) packages FOR=$(or $(FOR),$(LINUX))
	OKIENKO_SYSTEM=yes OKIENKO_PACKAGES="$(CURDIR)/build/packages" $(TEST) -count 1 -timeout 0 -v -run '$(ONLY)' \
	  $(if $(findstring arm64,$(or $(FOR),$(LINUX))),,-skip ARM64) ./test/release/packages -args -tags $(FINAL)

build-windows: ## cross-build the programs for Windows, into build/windows, and their installers
	@.ci/setup packages windows-amd64
	@$(PACK) -for windows-amd64
	@mkdir -p build/windows
	@cp build/pack/windows-amd64/shipped/*.exe build/windows

# To test an upgrade, test-windows also packs this commit under a lower version number and an earlier
# date.
OLDER := -X okienko/internal/sys/version.count=1 -X okienko/internal/sys/version.seconds=1700000000
TRIAL := build/test-windows

test-windows: setup-test ## install, run, upgrade and remove the Windows packages under Wine. Needs root
	@.ci/setup packages windows-amd64
	@.ci/wine
	@rm -rf $(TRIAL)
	@$(subst $(VERSION),$(VERSION) $(OLDER),$(PACK)) -for windows-amd64 -roles kiosk -out $(TRIAL)/older
	@$(PACK) -for windows-amd64 -out $(TRIAL)/newer
	@$(GO) build -tags $(FINAL) $(STAMP) -o $(TRIAL)/okienko-member ./apps/member
	@cp $(addprefix build/pack/windows-amd64/okienko-,desk.exe admin.exe) $(TRIAL)
	@CGO_ENABLED=0 GOOS=windows $(GO) build -trimpath -o $(TRIAL)/ ./test/release/windows/msaaclient
	OKIENKO_SYSTEM=yes OKIENKO_WINDOWS="$(CURDIR)/$(TRIAL)" WINEPREFIX="$(CURDIR)/build/wine/prefix" $(TEST) -count 1 -timeout 30m -v ./test/release/windows
