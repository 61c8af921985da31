version: 2
updates:
# One pull request for these modules keeps their shared dependencies at the same versions.
- package-ecosystem: gomod
  directories: [/, /hack/chart, /hack/compatibility, /hack/image, /hack/programs, /hack/release]
  schedule: {interval: weekly}
  groups:
    go: {patterns: ["*"]}

# Update two modules of hack/tools yourself. Dependabot runs `go mod tidy`, which would empty crds, and which fails in
# traefik until its prepare.sh has run.
- package-ecosystem: gomod
  directories:
  - /hack/tools/actionlint
  - /hack/tools/cert-manager
  - /hack/tools/cluster
  - /hack/tools/collector
  - /hack/tools/generators
  - /hack/tools/golangci-lint
  - /hack/tools/goreleaser
  - /hack/tools/kind
  - /hack/tools/kubernetes
  - /hack/tools/kueue
  - /hack/tools/pebble
  - /hack/tools/picker
  - /hack/tools/volcano
  schedule: {interval: monthly}
  # The tested versions of Kubernetes are a decision: see docs/install.md.
  ignore:
  - dependency-name: k8s.io/*
    update-types: ["version-update:semver-minor"]

- package-ecosystem: npm
  directories: [/docs/.vitepress, /e2e/agents, /e2e/sdks, /examples/wasm]
  schedule: {interval: monthly}
  groups:
    npm: {patterns: ["*"]}
  # The SDK for Wasm plugins needs the old compiler.
  ignore:
  - dependency-name: assemblyscript

- package-ecosystem: pip
  directories: [/e2e/sglang, /e2e/vllm, /hack/routers]
  schedule: {interval: monthly}
  groups:
    python: {patterns: ["*"]}

- package-ecosystem: cargo
  directories: [/examples/wasm/redact]
  schedule: {interval: monthly}

- package-ecosystem: docker
  directories: [/]
  schedule: {interval: monthly}

- package-ecosystem: github-actions
  directories: [/]
  schedule: {interval: monthly}
  groups:
    actions: {patterns: ["*"]}
