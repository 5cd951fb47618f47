name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 1 * * *"

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  linux:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the version counts commits
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache: false # the next step also keeps the linter's cache
      - uses: actions/cache@v4
        with:
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
            ~/.cache/staticcheck
          key: linux-${{ hashFiles('go.mod', '.ci/*.mk', '.ci/*/go.sum', 'go.sum') }}
      # .ci/run works in a bare Debian, whose packages Ubuntu cannot verify without these keys.
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring
      - run: sudo env HOME="$HOME" PATH="$PATH" .ci/run
      - name: Let the cache read what root has written
        run: sudo chown -R "$USER" ~/go ~/.cache

  windows:
    if: github.event_name != 'schedule'
    runs-on: windows-2022
    timeout-minutes: 45
    steps:
      - name: Keep the line ends of scripts and samples
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - run: .ci/windows-tests go test -count 1 -tags hashicorpmetrics
        env:
          CGO_ENABLED: "0"
          OKIENKO_SYSTEM: "yes"
          OKIENKO_REAL_TIME: "yes"

  nightly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade test builds earlier releases
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - run: sudo git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: sudo env PATH="$PATH" make vuln
      - if: ${{ !cancelled() }}
        run: sudo env PATH="$PATH" make test-upgrade
      - if: ${{ !cancelled() }}
        run: sudo env PATH="$PATH" make test-sweeps
      - if: ${{ !cancelled() }}
        run: sudo env PATH="$PATH" make search-faults TIME=60m
      - if: ${{ !cancelled() }}
        run: sudo env PATH="$PATH" OKIENKO_SWEEP=whole make test-system STAGES=race
      - name: Let the upload read what root has written
        if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: failing-cases
          path: |
            **/testdata/rapid
            **/testdata/seeds
            build/explore

  packages:
    if: github.ref_type == 'tag'
    needs: [linux, windows]
    runs-on: ubuntu-24.04
    container: debian:12 # its libraries are the oldest with which the packages work
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install -y git make ca-certificates
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - uses: mamba-org/setup-micromamba@v2 # for the licences of PDFium
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make vuln packages
      - uses: actions/upload-artifact@v4
        with:
          name: unsigned-packages
          path: build/packages
          if-no-files-found: error
