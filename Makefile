# This file has the targets that a newcomer needs, which `make` lists. The others are in hack/make, and `make help-all` lists them.
SHELL := /usr/bin/env bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

# One setting for programs, tools and tests: a second one compiles most packages again.
export CGO_ENABLED := 0
# Without paths, all clones share what is compiled. Without debug information, compiling and linking are faster.
export GOFLAGS := $(sort -trimpath -gcflags=all=-dwarf=false -ldflags=-w $(shell go env GOFLAGS 2>/dev/null))

# The folder where envtest finds etcd, kube-apiserver and kubectl. A value from
# the environment (of setup-envtest, for example) has priority.
ASSETS := $(CURDIR)/bin/assets
export KUBEBUILDER_ASSETS ?= $(ASSETS)

# Downloads or builds programs in the versions that hack/tools pins.
PROVIDE := go -C hack/programs run .
CONTROL_PLANE := etcd kube-apiserver kubectl
KUBERNETES_PROGRAMS := kube-apiserver kube-controller-manager kube-scheduler kubectl
# Volcano last: its large source is downloaded while the others are compiled.
PROGRAMS := $(KUBERNETES_PROGRAMS) etcd kwok vc-scheduler vc-controller-manager vc-webhook-manager

CLUSTER_COMMANDS := ./e2e/cluster/cmd/cluster ./e2e/gateway/cmd/gateway-node

# The user's helm, or else the pinned one.
HELM = $$(command -v helm || echo bin/assets/helm)

LAST_RELEASE = $(shell hack/last-release.sh commit)

LIST_TARGETS := awk 'BEGIN { FS = ":.*\#\# " } \
  /^\#\#@ / { printf "\n%s\n", substr($$0, 5) } \
  /^[a-z0-9-]+:.*\#\# / { printf "  make %-21s %s\n", $$1, $$2 }'

##@ Start here

help: ## Print the main targets
	@$(LIST_TARGETS) Makefile

help-all: ## Print all targets
	@$(LIST_TARGETS) $(MAKEFILE_LIST)

demo: need-linux ## Start a cluster, install Gangway, and tell a short story in which a model answers (as root); optional: MODEL=FILE.gguf, or ENGINE=vllm or sglang for that engine with prefill and decode
	@[[ "$(ENGINE)" =~ ^(llama\.cpp|vllm|sglang)?$$ ]] || { echo "error: ENGINE is $(ENGINE); use llama.cpp, vllm or sglang" >&2; exit 1; }
	@[[ "$(ENGINE)" =~ ^(llama\.cpp)?$$ || -z "$(MODEL)" ]] || { echo "error: MODEL is a file for llama.cpp; leave out MODEL or ENGINE=$(ENGINE)" >&2; exit 1; }
	@[[ "$(ENGINE)" =~ ^(llama\.cpp)?$$ ]] || $(MAKE) need-root need-iproute need-curl $(ENGINE)
	@$(MAKE) need-demo
	@hack/demo.sh

tour: need-linux ## Show and check more features on the cluster of the demo; optional: MODEL=FILE.gguf
	@[[ "$(ENGINE)" =~ ^(llama\.cpp)?$$ ]] || { echo "error: ENGINE is $(ENGINE), but the tour has only llama.cpp; leave it out, or run make demo ENGINE=$(ENGINE)" >&2; exit 1; }
	@$(MAKE) need-demo
	@hack/tour.sh

demo-stop: cluster-down ## Stop the cluster and the console of the demo

##@ Install in the cluster of the current kubeconfig

install: need-helm need-kubectl ## Install or upgrade with Helm; optional: IMAGE=REGISTRY/gangway:TAG NAMESPACE= VALUES=FILE
	@hack/install.sh $(HELM)

uninstall: need-helm ## Uninstall, and keep all models and their Pods; optional: NAMESPACE=
	@hack/uninstall.sh $(HELM)

##@ Test

check: lint unit-short ## Run lint and short unit tests after a change; the first run on a machine takes minutes
	cd hack/programs && $(GOTEST) .

PHASES_RUN = go build -o bin/ ./hack/phases && exec bin/phases -suite=$@ $(if $(filter 1,$(SERIAL)),-serial) $(PHASES)
# See Variant in internal/testing.
check test test-full: export GANGWAY_VARIANTS := skip

test: need-go ## The unit tests and the main scenario of every feature, with a list of results; optional: PHASES="lint e2e" of any suite, SERIAL=1
	@$(PHASES_RUN)

test-full: need-go ## The rest of what a pull request must pass: linters, the race detector, real engines, conformance, more scenarios
	@$(PHASES_RUN)

test-all: need-go ## Both, with variants of scenarios, and the website, other versions of Kubernetes, traefik, kind; continues where it stopped
	@$(PHASES_RUN)

##@ Build

build: ## Build Gangway's programs and those that run the local cluster
	GOGC=400 go build -o bin/ ./cmd/... $(CLUSTER_COMMANDS)

image: ## Build the container image; PUSH=REGISTRY/gangway:TAG pushes it, PLATFORMS=linux/amd64,linux/arm64
	@go -C hack/image run . $(if $(PLATFORMS),-platforms=$(PLATFORMS)) $(if $(PUSH),-push=$(PUSH))

include $(sort $(wildcard hack/make/*.mk))

# A target whose name is no path is a command, also if a folder such as docs has that name.
.PHONY: $(shell sed -n 's/^\([a-z][a-z0-9-]*\):.*/\1/p' $(MAKEFILE_LIST))
