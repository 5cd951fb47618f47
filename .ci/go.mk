# The build tags and compiler flags that all targets share. The scripts in .ci read the exported ones.

BIN  := build/bin
APPS := kiosk desk hall admin watchdog web

# Go's usual folder is not on the PATH of sudo. .ci/setup unpacks servers into build/tools.
export PATH := $(PATH):/usr/local/go/bin:/usr/sbin:$(CURDIR)/build/tools/usr/wrapped

# "go list" fails if Go is missing, or is too old for go.mod.
ifeq ($(filter clean uninstall,$(MAKECMDGOALS))$(shell PATH="$(PATH)" go list -m),)
$(error Install Go $(shell sed -n 's/^toolchain go//p' go.mod) or newer from https://go.dev/dl, and try again)
endif

# x11: touch works there and not on Wayland. hashicorpmetrics: raft and its store agree on one metrics module
# (see go.mod). no_animations: a blinking cursor redraws the whole window twelve times a second. The rest: smaller.
TAGS := x11,hashicorpmetrics,no_animations,no_emoji,no_metadata
# Releases omit Fyne's checks for calls from the wrong thread.
export RELEASE_TAGS := $(TAGS),migrated_fynedo
# With Go's own resolver, builds with and without cgo can share their compiled packages.
OWN_RESOLVER := netgo,osusergo
export TEST_TAGS := $(RELEASE_TAGS),$(OWN_RESOLVER)

# The linker flags that set the programs' version. It comes from the commit alone, so that builds are reproducible.
stamp = -X okienko/internal/sys/version.$(1)=$(shell git $(2) 2>/dev/null)
export STAMP := $(call stamp,count,rev-list --count HEAD) $(call stamp,commit,describe --always --dirty --abbrev=7 --exclude '*') $(call stamp,seconds,log -1 --format=%ct)

# The first flag allows building in a checkout owned by another user. The second skips the debugger's
# data, which neither tests nor packages keep. The caller's own flags come last, and win.
OWN_FLAGS := -buildvcs=false -gcflags=all=-dwarf=false
export GOFLAGS := $(OWN_FLAGS) $(filter-out $(OWN_FLAGS),$(GOFLAGS))

# cgo probes each C name with an undeclared identifier, and gcc looks for a spelling suggestion every time: five
# minutes for the OpenGL bindings. With a declared one the probes fail just the same, and cgo's output is identical.
export CGO_CPPFLAGS ?= -D__cgo_undefined__2=__builtin_trap

# Fewer garbage collections, for steps that allocate much and keep little: compiling, linting, drawing.
LESS_GC := GOGC=400 GOMEMLIMIT=2GiB

# Inlining takes half of the compiler's time. So tests, linters and the example turn it off in the dependencies of
# SELDOM_RUN, and in all our packages except those of OFTEN_RUN: the rules, and loops over pixels and samples.
SELDOM_RUN := net/http/... net/rpc debug/... encoding/gob golang.org/x/net/... golang.org/x/oauth2/... golang.org/x/text/... codeberg.org/... gopkg.in/... \
	$(patsubst %,github.com/%/...,arran4 boltdb emersion go-jose godbus jezek klippa-app letsencrypt mholt miekg mmcdole stretchr wneessen xuri yuin)
OFTEN_RUN := office/... sounds/... examples/morning/town test/kit/lab apps/admin/convert apps/hall/playout \
	$(addprefix internal/,brand devices/ticket signage/media signage/slide toolkit/filmpane toolkit/repaint)
not_inlined = $(foreach p,$(1),'-gcflags=$(p)=-dwarf=false -l')

# These flags travel in GOFLAGS, so that a test which starts go itself finds its packages compiled.
export TEST_GOFLAGS := $(GOFLAGS) -vet=off -tags=$(TEST_TAGS) $(call not_inlined,$(SELDOM_RUN) okienko/...) $(OFTEN_RUN:%=-gcflags=okienko/%=-dwarf=false)
QUICKLY := env GOFLAGS="$$TEST_GOFLAGS"

# RELEASE builds what we ship or measure. SHIFTED builds programs whose clock can be set from outside.
RELEASE := go build -tags $(RELEASE_TAGS) -ldflags "$(STAMP)"
SHIFTED := $(QUICKLY) go build -tags $(TEST_TAGS),shiftedclock -ldflags "-w $(STAMP)"
