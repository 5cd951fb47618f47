name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the version counts commits
          persist-credentials: false
      # .ci/run works in a bare Debian, whose packages Ubuntu cannot verify without these keys.
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring
      - run: sudo .ci/run
