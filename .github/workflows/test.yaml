name: test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

# A new commit of a pull request ends the tests of the previous one.
concurrency:
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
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
    # The tests of the Gateway add network addresses, which requires root.
    - run: sudo --preserve-env env "PATH=$PATH" make check test test-full
    - if: failure()
      run: sudo make logs
    - if: failure()
      uses: actions/upload-artifact@v7
      with:
        name: logs
        path: dist/logs.tar.gz
