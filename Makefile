# This file has the targets that a newcomer needs, which `make` lists. The others are in hack/make, and `make help-all` lists them.
SHELL := /usr/bin/env bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

# One setting for programs, tools and tests: a second one compiles most packages again.
export CGO_ENABLED := 0
# Without paths, all clones share what is compiled. Without debug information, compiling and linking are faster.
COMMON_FLAGS := -trimpath -gcflags=all=-dwarf=false -ldflags=-w
# Without inlining, compiling is faster. The standard library keeps inlining, so that Go's runtime stays fast. The patterns
# select modules by top-level domain, because Go 1.27's pattern std misses the packages that only a test imports. Their
# flags would then differ between tests, and everything that depends on them would be compiled several times.
NO_INLINING := $(foreach domain,com io org in dev sh cat xyz,'-gcflags=....$(domain)/...=-l -dwarf=false')
GOALS_WITH_INLINING := image release publish bench bench-%
# A nested make inherits GOFLAGS, in which only the other flags are the user's.
USER_FLAGS := $(subst $(COMMON_FLAGS),,$(subst $(NO_INLINING),,$(shell go env GOFLAGS 2>/dev/null)))
export GOFLAGS := $(strip $(COMMON_FLAGS) $(if $(filter $(GOALS_WITH_INLINING),$(MAKECMDGOALS)),,$(NO_INLINING)) $(USER_FLAGS))

# The folder where envtest finds etcd, kube-apiserver and kubectl. A value from
# the environment (of setup-envtest, for example) has priority.
ASSETS := $(CURDIR)/bin/assets
export KUBEBUILDER_ASSETS ?= $(ASSETS)

# Downloads or builds programs in the versions that hack/tools pins.
PROVIDE := go -C hack/programs run .
CONTROL_PLANE := etcd kube-apiserver kubectl
KUBERNETES_PROGRAMS := kube-apiserver kube-controller-manager kube-scheduler kubectl
VOLCANO := vc-scheduler vc-controller-manager vc-webhook-manager
# Volcano last: its large source is downloaded while the others are compiled.
PROGRAMS := $(KUBERNETES_PROGRAMS) etcd kwok $(VOLCANO)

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

check: .suites ## All that is cheap, after each change: lint, generated files, compatibility, the manual's tests, short unit tests
test: .suites ## The unit tests and the main scenario of every feature, with a list of results; optional: PHASES="lint e2e" of any suite, SERIAL=1
test-full: .suites ## The rest of what a pull request must pass: linters, more scenarios and seeds, the race detector, and the real vLLM
test-all: .suites ## Everything, also variants of scenarios, more race detection, the website, other versions of Kubernetes, traefik and kind; continues where it stopped

# Suites that are named together, as in `make check test test-full`, are one run of hack/phases.
SUITES := check test test-full test-all
$(SUITES):
	@:
.PHONY: .suites
.suites: need-go
	@go build -o bin/ ./hack/phases
	@exec bin/phases -suite='$(filter $(SUITES),$(MAKECMDGOALS))' $(if $(filter 1,$(SERIAL)),-serial) $(PHASES)

# See Variant in internal/testing.
ifeq ($(filter test-all,$(MAKECMDGOALS)),)
.suites: export GANGWAY_VARIANTS := skip
endif

##@ Build

build: ## Build Gangway's programs and those that run the local cluster
	GOGC=400 go build -o bin/ ./cmd/... $(CLUSTER_COMMANDS)

image: ## Build the container image; PUSH=REGISTRY/gangway:TAG pushes it, PLATFORMS=linux/amd64,linux/arm64
	@go -C hack/image run . $(if $(PLATFORMS),-platforms=$(PLATFORMS)) $(if $(PUSH),-push=$(PUSH))

include $(sort $(wildcard hack/make/*.mk))

# A target whose name is no path is a command, also if a folder such as docs has that name.
.PHONY: $(shell sed -n 's/^\([a-z][a-z0-9-]*\):.*/\1/p' $(MAKEFILE_LIST))
