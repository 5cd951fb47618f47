# The targets that build and test the packages, and that install Okienko from source.

.PHONY: packages install uninstall handbook test-packages test-windows

# PACK runs the command that builds the packages; see fyne-cross/pack/doc.go.
PACK := CGO_ENABLED=0 go run -trimpath -ldflags "$(STAMP)" ./fyne-cross/pack -stamp "$(STAMP)" -tags $(RELEASE_TAGS)
PREFIX ?= /usr/local

packages: ## build deb, rpm and MSI packages into build/packages. FOR=linux-amd64 ROLES=kiosk,admin
	@.ci/setup packages "$(FOR)"
	@$(PACK) -for "$(FOR)" -roles "$(ROLES)"

install: setup ## install the programs, handbook and menu entries, but no services. PREFIX= DESTDIR=
	@$(PACK) -install "$(PREFIX)" -destdir "$(DESTDIR)"

uninstall: ## remove the installed files, and keep the office's data
	cd "$(DESTDIR)$(PREFIX)" && rm -rf lib/okienko/handbook && \
		rm -f $(foreach a,$(APPS) member,bin/okienko-$(a) lib/okienko/okienko-$(a)) lib/okienko/LICENSE lib/okienko/NOTICES.txt \
			share/applications/pl.okienko.*.desktop share/icons/hicolor/*/apps/pl.okienko.* && \
		{ [ ! -d lib/okienko ] || rmdir --ignore-fail-on-non-empty lib/okienko; }

handbook: ## build the handbook as static pages into build/handbook
	@CGO_ENABLED=0 go run -ldflags "$(STAMP)" ./fyne-cross/handbook/write

LINUX := linux-amd64,linux-arm64

# These tests run "make packages" themselves, which must not inherit the flags of $(TEST).
test-packages: ## install, run, upgrade and purge the packages in a bare Debian. Needs root. ONLY=Kiosk FOR=
	@.ci/setup test-packages
	@$(MAKE) packages FOR=$(or $(FOR),$(LINUX))
	OKIENKO_SYSTEM=yes OKIENKO_PACKAGES="$(CURDIR)/build/packages" go test -tags $(TEST_TAGS) -count 1 -timeout 0 -v -run '$(ONLY)' \
	  $(if $(findstring arm64,$(or $(FOR),$(LINUX))),,-skip ARM64) ./test/release/packages -args -tags $(RELEASE_TAGS)

# To test an upgrade, test-windows also packs this commit under a lower version number and an earlier date.
OLDER := -X okienko/internal/sys/version.count=1 -X okienko/internal/sys/version.seconds=1700000000
TRIAL := build/test-windows

test-windows: ## install, run, upgrade and remove the Windows packages under Wine. Needs root
	@.ci/setup test && .ci/setup packages windows-amd64 && .ci/wine
	@rm -rf $(TRIAL)
	@$(subst $(STAMP),$(STAMP) $(OLDER),$(PACK)) -for windows-amd64 -roles kiosk -out $(TRIAL)/older
	@$(PACK) -for windows-amd64 -out $(TRIAL)/newer
	@$(RELEASE) -o $(TRIAL)/okienko-member ./apps/member
	@cp $(addprefix build/pack/windows-amd64/okienko-,desk.exe admin.exe) $(TRIAL)
	@CGO_ENABLED=0 GOOS=windows go build -trimpath -o $(TRIAL)/ ./test/release/windows/msaaclient
	OKIENKO_SYSTEM=yes OKIENKO_WINDOWS="$(CURDIR)/$(TRIAL)" WINEPREFIX="$(CURDIR)/build/wine/prefix" $(TEST) -count 1 -timeout 30m -v ./test/release/windows
