# CONTRIBUTING.md lists the variables and the secret that this workflow reads.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency: release-${{ github.ref }}

jobs:
  test:
    uses: ./.github/workflows/test.yaml

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: write # to create the release
      packages: write # to push to GitHub's own registry
      id-token: write # to sign the attestation
      attestations: write # to store it
    steps:
    - uses: actions/checkout@v7
      with:
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        check-latest: true
        cache: false # What other runs have written must not get into a release.
    # Without a host, this action would send the password to Docker Hub.
    - if: vars.REGISTRY_HOST != ''
      uses: docker/login-action@v4
      with:
        registry: ${{ vars.REGISTRY_HOST }}
        username: ${{ vars.REGISTRY_USER || github.actor }}
        password: ${{ secrets.REGISTRY_PASSWORD || github.token }}
    - run: make publish
      env:
        REGISTRY: ${{ vars.REGISTRY_HOST }}/${{ vars.REGISTRY_PATH }}
        VERSION: ${{ github.ref_name }}
        GITHUB: ${{ github.repository }}
        GITHUB_TOKEN: ${{ github.token }}
    # Without a predicate, this action attests build provenance. The file lists the image, the chart and the release's files.
    - uses: actions/attest@v4
      with:
        subject-checksums: dist/subjects.txt
