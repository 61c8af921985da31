name: nightly

on:
  schedule:
  - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  phase:
    strategy:
      fail-fast: false
      matrix:
        # Each of these phases has tests that a pull request skips. Outside of a suite, a phase runs whole and with all variants.
        target:
        - unit-short
        - simulations
        - unit-go
        - unit-race
        - unit-release
        - envtest
        - envtest-race
        - behavior
        - soak
        - wasm-rust
        - docs-test
        - conformance
        - conformance-inference
        - e2e
        - e2e-gangway-gateway
        - e2e-traefik-gateway
        - e2e-vllm
        - e2e-engines
        - e2e-download
        - e2e-audit
        - e2e-sglang
        - e2e-sglang-ranks
        - e2e-kueue
        - e2e-hardened
        - e2e-routers
        - e2e-keycloak
        - e2e-envoy
        - e2e-oldest
        - e2e-newest
        - e2e-demo
        - e2e-installed
        - e2e-kind
        - e2e-quick-start
        - e2e-publish
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
    - uses: actions/checkout@v7
      with:
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        check-latest: true # Some tools require a recent patch release.
    - uses: actions/setup-node@v7
      with:
        node-version: "26"
    - uses: mamba-org/setup-micromamba@v3
    # As root, make installs the programs that are missing.
    - run: sudo --preserve-env env "PATH=$PATH" make ${{ matrix.target }}
    - if: failure()
      run: sudo make logs
    - if: failure()
      uses: actions/upload-artifact@v7
      with:
        name: logs-${{ matrix.target }}
        path: dist/logs.tar.gz

  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      FUZZ: 3m # for each target; TestNightlyFuzzingFitsItsTimeLimit checks the total
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        check-latest: true
    - run: make fuzz
    # Go saves the input that fails in the package's testdata.
    - if: failure()
      uses: actions/upload-artifact@v7
      with:
        name: fuzz-inputs
        path: "**/testdata/fuzz"
