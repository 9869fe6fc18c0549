name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      soak:
        description: Run the soak tests instead of the usual ones
        type: boolean
permissions:
  contents: read
jobs:
  check:
    name: ${{ (github.event_name == 'schedule' || inputs.soak) && 'soak' || 'check' }}
    runs-on: ubuntu-latest
    container:
      # The tests' peers are Debian packages.
      image: node:20-bookworm
      # Tests mount small file systems and create network namespaces. Killed daemons need an init process that reaps them.
      options: --privileged --init --sysctl net.ipv6.conf.all.disable_ipv6=0
    timeout-minutes: ${{ (github.event_name == 'schedule' || inputs.soak) && 180 || 60 }}
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
      # Git in the container belongs to another user than the checkout.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v5
        with:
          go-version: "1.26"
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - if: github.event_name != 'schedule' && !inputs.soak
        run: .ci/run
      - if: github.event_name == 'schedule' || inputs.soak
        run: .ci/run soak
