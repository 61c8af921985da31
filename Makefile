# Run `make` for a list of targets.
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

# Packages whose tests start an API server. All others have unit tests.
ENVTEST := ./api ./certs/... ./cmd/gangway ./cmd/gangway-gateway ./cmd/gangway-proxy ./cmd/kubectl-gangway/... ./controllers/... ./gateway/autoscaler ./gateway/identity ./gateway/infra ./gateway/internal/issuers ./gateway/internal/scaling ./gateway/nodes ./gateway/source ./gateway/status ./internal/testing ./webhooks ./webhooks/internal/advice
unit_packages = $$(hack/unit-packages.sh $(1) $(ENVTEST) ./e2e ./e2e/download ./e2e/engines ./e2e/envoy ./e2e/gateway ./e2e/gateway/conformance ./hack/behavior)

# With PART=main, a phase runs only its tests in hack/main-scenarios.txt, and with PART=rest the others.
part_of = $$(hack/part.sh '$(PART)' '$(2)' $(1))

# The linter includes go vet. With GOGC, compilers and API servers use more memory and less CPU.
GOTEST := GOGC=200 go test -p 2 -vet=off -timeout=30m $(TESTFLAGS)
# The race detector needs cgo and compiles everything again. Large generated APIs compile faster without inlining.
RACE := -race $(foreach api,k8s.io sigs.k8s.io github.com/envoyproxy github.com/openai github.com/anthropics,'-gcflags=$(api)/...=-l -dwarf=false')
RACETEST := CGO_ENABLED=1 $(GOTEST) $(RACE)

##@ Start here

help: ## Print this list
	@awk 'BEGIN { FS = ":.*## " } \
	  /^##@ / { printf "\n%s\n", substr($$0, 5) } \
	  /^[a-z0-9-]+:.*## / { printf "  make %-21s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: need-linux ## Start a cluster, install Gangway, and tell a short story in which a model answers (as root); optional: MODEL=FILE.gguf, or ENGINE=vllm or sglang for that engine with prefill and decode
	@[[ "$(ENGINE)" =~ ^(llama\.cpp|vllm|sglang)?$$ ]] || { echo "error: ENGINE is $(ENGINE); use llama.cpp, vllm or sglang" >&2; exit 1; }
	@[[ "$(ENGINE)" =~ ^(llama\.cpp)?$$ || -z "$(MODEL)" ]] || { echo "error: MODEL is a file for llama.cpp; leave out MODEL or ENGINE=$(ENGINE)" >&2; exit 1; }
	@[[ "$(ENGINE)" =~ ^(llama\.cpp)?$$ ]] || $(MAKE) need-root need-iproute need-curl $(ENGINE)
	@$(MAKE) need-demo
	@hack/demo.sh

.PHONY: tour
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

.PHONY: test-full unit-short
test-full: need-go ## The rest of what a pull request must pass: linters, the race detector, real engines, conformance, more scenarios
	@$(PHASES_RUN)

test-all: need-go ## Both, with variants of scenarios, and the website, other versions of Kubernetes, traefik, kind; continues where it stopped
	@$(PHASES_RUN)

unit: unit-go unit-race unit-hack unit-release ## Tests that need no cluster

unit-short: need-assets need-redis need-python ## Test all packages that need no API server, with few seeds and without the race detector
	$(GOTEST) -short $(call unit_packages,all)

unit-go: need-prometheus ## Test the packages without concurrency, the planner in its simulation, and the alerts
	$(GOTEST) -short $(call unit_packages,sequential)
	$(GOTEST) -run='^TestSimulation$$' ./plan
	$(GOTEST) -run='^TestLives$$' ./gateway/life
	$(GOTEST) -run='OrdinaryDays|Size' ./proxy/internal/simulation
	promtool test rules config/*/rules_test.yaml

# Go's test cache does not notice changes of the files that the tests in hack read in another module.
unit-race: need-gcc need-assets need-redis need-python ## Test the packages with concurrency under the race detector
	$(RACETEST) -short $(call unit_packages,concurrent)
	cd hack/programs && $(RACETEST) -count=1 .

race-build: need-gcc ## Compile the packages of unit-race, without linking them
	CGO_ENABLED=1 GOGC=400 go list -export -test $(RACE) $(call unit_packages,concurrent) >/dev/null

unit-hack: need-git ## Test the compatibility with releases, the chart and the image
	@status=0; for module in compatibility chart image; do (cd hack/$$module && $(GOTEST) -count=1 ./...) || status=1; done; exit $$status

unit-release: need-git ## Test the archives of a release, their installation with krew, and publishing
	@$(PROVIDE) helm
	cd hack/release && PATH="$(ASSETS):$$PATH" $(GOTEST) -count=1 ./...

# Go's test cache does not notice changes of the CRDs that TestMain reads. No main scenario needs squid, so that make test
# also runs where Debian's packages cannot be installed.
envtest: need-assets need-redis $(if $(filter main,$(PART)),,need-squid) ## Tests against a real API server
	$(GOTEST) -count=1 $(call part_of,$(ENVTEST))

.PHONY: behavior
behavior: need-assets ## Compare what the chart and the samples of the last release do with its record
	@$(PROVIDE) helm
	$(GOTEST) -count=1 ./hack/behavior

e2e: need-prometheus programs build ## End-to-end tests on the local cluster
	@$(PROVIDE) cert-manager helm
	$(GOTEST) -count=1 -v $(call part_of,./e2e) -forbidden

OLDEST := -bin-dir=$(CURDIR)/bin/oldest/assets -manifest-dir=$(CURDIR)/bin/oldest/manifests
MAIN_GATEWAY_TESTS := -run='^Test(AddressServes|ModelsAsBackends|HTTPSListener|RequestsDuring)'
.PHONY: e2e-oldest e2e-newest
e2e-oldest: need-root programs build need-iproute ## The main end-to-end tests on Kubernetes 1.30 with the Gateway API 1.1; optional: KUBERNETES=FOLDER of its programs; requires root
	@$(PROVIDE) cert-manager helm
	@hack/oldest-cluster.sh
	$(GOTEST) -count=1 -v ./e2e $(OLDEST) \
	  -run='^Test(Sample|InvalidSamples|Warnings|WebhookInjects|Queue|Priority|RolloutKeeps|RecoveryPolicy|DrainLoads|VLLMService|Chart)'
	$(GOTEST) -count=1 -v ./e2e/gateway $(OLDEST) $(MAIN_GATEWAY_TESTS)

NEWEST := $(CURDIR)/bin/newest
e2e-newest: need-root need-prometheus need-redis need-squid programs build need-iproute ## The tests of envtest and e2e, and the Gateway's main ones, on Kubernetes 1.37, which may have to be built; requires root
	@$(PROVIDE) cert-manager helm
	@$(PROVIDE) -newest $(PROGRAMS)
	KUBEBUILDER_ASSETS=$(NEWEST) $(GOTEST) -count=1 $(ENVTEST)
	$(GOTEST) -count=1 -v ./e2e -bin-dir=$(NEWEST)
	$(GOTEST) -count=1 -v ./e2e/gateway -bin-dir=$(NEWEST) $(MAIN_GATEWAY_TESTS)

e2e-gateway: e2e-gangway-gateway e2e-traefik-gateway ## End-to-end tests of HTTP through Gangway's Gateway and through traefik; require root

REAL_ENGINE_TESTS := ^Test(VLLM|SGLang)
e2e-gangway-gateway: need-root programs build need-redis need-python need-iproute need-browser llama-server ## Only those through Gangway's Gateway
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) bin/smollm2.gguf need-squid
	@$(PROVIDE) cert-manager helm
	$(GOTEST) -count=1 -parallel=5 -v $(call part_of,./e2e/gateway,$(REAL_ENGINE_TESTS))

.PHONY: e2e-vllm lint-python vllm
e2e-vllm: need-root vllm programs build need-iproute need-python need-curl need-browser ## End-to-end tests of Gangway's Gateway with the real vLLM; requires root
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) need-sdks need-agents need-bucket
	$(GOTEST) -count=1 -timeout=150m -parallel=8 -v ./e2e/gateway -run=^TestVLLM

.PHONY: e2e-routers
e2e-routers: need-root vllm ## Test the simulation of bench-routers, and a short replay through the data plane; requires root
	PYTHONPATH=hack/routers e2e/vllm/run.sh python3 -m unittest replay.test_replay

.PHONY: e2e-download
e2e-download: need-linux hub-clients need-squid ## Test the download of weights with an old and the current client of Hugging Face; requires root
	$(GOTEST) -count=1 -parallel=4 -v ./e2e/download

.PHONY: e2e-engines
e2e-engines: need-root need-sdks llama-server need-iproute need-nginx ## Test what Gangway believes of vLLM, llama.cpp and their clients: routes, failures, flags and keep-alives; requires root
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) need-agents
	$(GOTEST) -count=1 -v ./e2e/engines -engines=vllm,llama.cpp

.PHONY: e2e-sglang e2e-sglang-ranks
e2e-sglang: need-root sglang need-sdks programs build need-iproute ## The same with the real SGLang, and what Gangway believes of it; requires root
	$(GOTEST) -count=1 -v ./e2e/engines -engines=sglang
	$(GOTEST) -count=1 -timeout=60m -v ./e2e/gateway -run=^TestSGLang -skip='^TestSGLangWithRanks$$'

e2e-sglang-ranks: need-root sglang programs build need-iproute ## Data-parallel ranks of the real SGLang behind Gangway's Gateway; requires root
	$(GOTEST) -count=1 -timeout=30m -v ./e2e/gateway -run='^TestSGLangWithRanks$$'

.PHONY: e2e-installed
e2e-installed: need-root need-git need-iproute need-assets ## Install the plugin with go install and from its archive, and open the console without a network; requires root
	go -C hack/release run . -platforms=$$(go env GOOS)/$$(go env GOARCH)
	$(GOTEST) -tags=installed -count=1 -v -run=TestInstalledPlugin ./cmd/kubectl-gangway \
	  -exec='unshare --net bash -c "ip link set lo up && exec $$0 $$@"'

.PHONY: e2e-demo
e2e-demo: need-root ## Run the demo and the tour, and paste their last commands into a new shell; requires root
	@hack/demo/test.sh

e2e-traefik-gateway: need-root programs build traefik need-iproute ## Only those through traefik
	@# All Gateways share the ports of one traefik.
	$(GOTEST) -count=1 -parallel=1 -v ./e2e/gateway -implementation=traefik

conformance: FLAGS ?= -report-output=$(CURDIR)/docs/conformance/report.yaml
conformance: need-root programs build need-iproute ## Run the Gateway API's conformance suite and write its report; optional: FLAGS= of the suite; requires root
	go build -o bin/ sigs.k8s.io/gateway-api/conformance/echo-basic
	$(GOTEST) -count=1 -v ./e2e/gateway/conformance $(FLAGS)

.PHONY: conformance-inference
conformance-inference: FLAGS ?= -report-output=$(CURDIR)/docs/conformance/inference-report.yaml
conformance-inference: need-root programs build need-iproute ## Test with the Inference Extension's endpoint picker, run its conformance suite and write the report; requires root
	go build -o bin/ sigs.k8s.io/gateway-api/conformance/echo-basic
	go -C hack/tools/picker build -o $(CURDIR)/bin/ sigs.k8s.io/gateway-api-inference-extension/cmd/epp
	go -C hack/tools/picker test -c -vet=off -o $(CURDIR)/bin/inference-conformance sigs.k8s.io/gateway-api-inference-extension/conformance
	$(GOTEST) -tags=inference -count=1 -v -run=TestInferenceExtension ./e2e/gateway/conformance $(FLAGS)

docs-test: need-chromium docs ## Open every page of the documentation's website in Chromium, and check links, diagrams and the search; call models from a page
	@cd $(SITE) && node --test site.test.js
	$(GOTEST) -tags=browser -count=1 -run=TestPageInChromium ./proxy

.PHONY: wasm-rust
wasm-rust: bin/wasm/redact.wasm ## Build the example plugin for the Rust SDK, run rustfmt and clippy, and send requests through it
	$(CARGO) fmt --check
	$(CARGO) clippy $(CARGO_FLAGS) -- --deny=warnings
	$(GOTEST) -tags=rust -count=1 -run=TestRustPlugin ./proxy

.PHONY: e2e-keycloak
e2e-keycloak: need-assets need-keycloak ## Sign in with the real Keycloak, rotate its keys and stop it
	$(GOTEST) -tags=keycloak -count=1 -timeout=30m -run=TestKeycloak ./gateway/internal/issuers

ENVOY_IMAGE ?= envoyproxy/envoy:v1.39.0
# An image that the caller names has precedence.
ENVOY ?= $(if $(filter file,$(origin ENVOY_IMAGE)),$(shell command -v envoy))
.PHONY: need-envoy
need-envoy:
	@[[ -n "$(ENVOY)" ]] || docker version >/dev/null 2>&1 || \
	  { echo "error: cannot run here: it needs envoy on PATH, or Docker; install Envoy or start Docker, and run it again" >&2; exit 1; }
	@[[ -n "$(ENVOY)" ]] || docker image inspect $(ENVOY_IMAGE) >/dev/null 2>&1 || docker pull --quiet $(ENVOY_IMAGE) || \
	  { echo "error: cannot run here: $(ENVOY_IMAGE) cannot be pulled; put envoy on PATH, or set ENVOY_IMAGE to a copy that can" >&2; exit 1; }

e2e-envoy: need-envoy wasm-plugins ## Test Gangway's control plane with the envoy on PATH, or else with Envoy's image; optional: ENVOY=PROGRAM, ENVOY_IMAGE=
	ENVOY="$(ENVOY)" ENVOY_IMAGE=$(ENVOY_IMAGE) $(GOTEST) -count=1 -v ./e2e/envoy

RUN ?= .
e2e-kind: kind-up ## End-to-end tests on a kind cluster; optional: RUN=TestName, KEEP=1 keeps the cluster
	@[[ "$(KEEP)" == 1 ]] || trap '$(MAKE) kind-down' EXIT; \
	go build -o bin/ ./cmd/kubectl-gangway && $(GOTEST) -tags=kind -count=1 -timeout=90m -v -run='$(RUN)' ./e2e || { go run ./e2e/kind/cmd/kind-cluster export; exit 1; }

.PHONY: e2e-quick-start
e2e-quick-start: need-curl hub-clients llama-server need-kind ## Run the commands of docs/quick-start.md on a new kind cluster
	@trap 'hack/kind/docker.sh stop' EXIT; \
	$(GOTEST) -tags=kind -count=1 -timeout=60m -v ./e2e/kind -run=TestQuickStart

.PHONY: e2e-publish
e2e-publish: need-git need-registry llama-server kind-image ## Publish a release to a registry on loopback, install it on a new kind cluster, and ask a model; optional: PLATFORMS=linux/amd64 builds less
	@$(PROVIDE) kind kubectl helm crds
	@trap 'hack/kind/docker.sh stop' EXIT; \
	$(GOTEST) -tags=kind -count=1 -timeout=120m -v ./e2e/kind -run=TestPublishedRelease

.PHONY: logs
logs: ## Pack the logs of the last tests into dist/logs.tar.gz
	mkdir -p dist/test-logs
	tar --create --gzip --file=dist/logs.tar.gz dist/test-logs $(wildcard .cluster*/logs*)

bench: need-assets ## Benchmarks of the planner, of Pod creation, of admission and of the Gateway's translation
	go test -run='^$$' -bench=. -skip=DataPlanes -benchmem ./plan ./gateway ./gateway/translate
	go test -run='^$$' -bench=DataPlanes -benchtime=11x ./gateway
	go test -run='^$$' -bench=. -benchtime=2000x ./webhooks
	go test -run='^$$' -bench=. -benchtime=1x -timeout=60m ./controllers ./cmd/gangway ./cmd/gangway-gateway

LAST_RELEASE := 7a36acb
.PHONY: bench-manager
bench-manager: need-assets build ## Compare the planner, the forecast and the manager with the last release; optional: PODS=1000 for only that size
	hack/bench-release.sh $(LAST_RELEASE) ./plan BenchmarkCompute
	hack/bench-release.sh $(LAST_RELEASE) ./plan/forecast BenchmarkCoordinatedRoles 1
	@release=$$(hack/build-release.sh $(LAST_RELEASE)); \
	go test -vet=off -run='^$$' -bench='Cost/pods=$(or $(PODS),.*)$$' -benchtime=1x -timeout=60m ./cmd/gangway -release="$$release/gangway" -checkout=$(CURDIR)/bin/gangway

.PHONY: bench-proxy
bench-proxy: export PATH := $(PATH):/usr/sbin
bench-proxy: ## Compare the CPU time and memory of the data plane with nginx, HAProxy and a bare net/http proxy
	@hack/need.sh nginx nginx
	@hack/need.sh haproxy haproxy
	go test -vet=off -run='^$$' -bench=Cost -benchtime=1x ./cmd/gangway-proxy

.PHONY: bench-proxy-release
bench-proxy-release: ## Compare the CPU time and memory of the data plane with the last release; optional: PAIRS=24 for half the error
	go test -vet=off -count=1 -v -run='PriorityHolds|OverloadEnds' ./proxy/internal/simulation
	go test -vet=off -run='^$$' -bench=AgainstBaseline -benchtime=1x -timeout=60m ./cmd/gangway-proxy -baseline=$(LAST_RELEASE) $(if $(PAIRS),-pairs=$(PAIRS))

bench-gateway: need-root programs build traefik need-iproute bench-proxy ## Compare Gangway's Gateway with nginx, HAProxy and traefik; requires root
	go test -run='^$$' -bench=RouteIsServed -benchtime=50x -timeout=60m ./e2e/gateway
	go test -run='^$$' -bench=Wake -benchtime=20x ./e2e/gateway
	go test -run='^$$' -bench=Requests -benchtime=50000x -timeout=60m ./e2e/gateway

.PHONY: bench-console
bench-console: need-assets ## The first view, changes and the memory of the console, with 500 models and 10,000 Pods
	go test -vet=off -run='^$$' -bench=Console -benchtime=1x -timeout=30m ./cmd/kubectl-gangway/internal/console

.PHONY: bench-gpus
bench-gpus: need-assets ## kubectl gangway gpus and why with 1,000 nodes and 30,000 Pods, and with a tenth of that
	go test -vet=off -run='^$$' -bench=GPUs -benchtime=3x -timeout=30m -p=1 ./cmd/kubectl-gangway/internal/gpus ./cmd/kubectl-gangway

.PHONY: bench-weights
bench-weights: need-root vllm programs build need-iproute ## The time from a download to the first Pod, and vLLM's start with its compile cache on the volume; requires root
	@hack/need.sh g++ g++
	go test -vet=off -run='^$$' -bench='WeightsFirstPod|WeightsStartOnANode' -benchtime=9x ./e2e/gateway
	go test -vet=off -run='^$$' -bench=WeightsSecondStart -benchtime=1x -timeout=30m ./e2e/gateway

.PHONY: bench-autoscaling bench-picking bench-first-token bench-queue bin/random.gguf
bench-autoscaling: ## Replicas and waiting under the autoscaler, an HPA and Knative, with their picture; TRACE=FILE.jsonl adds a day
	@mkdir -p bin
	go test -vet=off -count=1 -v ./proxy/internal/waiting/load/scaling -prompts='$(abspath $(TRACE))' -timeline='$(abspath bin/timeline.txt)'
	go run ./e2e/pictures -load bin/timeline.txt

bench-picking: ## First tokens, cache hits and CPU time of prefix-aware picking; TRACE=FILE.jsonl adds a trace in the format of Mooncake
	go test -vet=off -v -run='TestFirstTokens|Yardsticks' -timeout=60m ./proxy/internal/upstream -picking -prompts='$(abspath $(TRACE))'
	go test -vet=off -run='^$$' -bench='Pick$$' ./proxy/internal/upstream
	go test -vet=off -run='^$$' -bench='LongPrompts|PrefillDecode' -benchtime=1x ./cmd/gangway-proxy

.PHONY: bench-routers
bench-routers: ## First tokens, whole answers, cache hits, CPU time and memory beside llm-d, Dynamo and other routers; optional: TRACE=FILE.jsonl, PART=first-token, cpu or memory, ROUTERS=REGEXP, SCENARIOS=REGEXP, SEEDS=3, JOBS=1, SPEED=5, CLOCK=simulated, RESULTS=FOLDER
	@[[ "$(PART)" =~ ^(first-token|cpu|memory)?$$ ]] || { echo "error: PART is $(PART); use first-token, cpu or memory" >&2; exit 1; }
ifeq ($(filter cpu memory,$(PART)),)
	@$(MAKE) vllm
	@PYTHONPATH=hack/routers e2e/vllm/run.sh python3 -m replay --results='$(or $(RESULTS),bin/bench-routers/results)' \
	  $(if $(TRACE),--trace='$(TRACE)') --routers='$(value ROUTERS)' --scenarios='$(value SCENARIOS)' \
	  $(if $(SEEDS),--seeds='$(SEEDS)') $(if $(JOBS),--jobs='$(JOBS)') $(if $(SPEED),--speed='$(SPEED)') \
	  $(if $(CLOCK),--clock='$(CLOCK)') | tee bin/routers.txt
	@# The picture of the README shows all routers on a trace.
	@[[ -z "$(TRACE)" || -n '$(value ROUTERS)$(value SCENARIOS)' ]] || go run ./e2e/pictures -routers bin/routers.txt
endif
ifneq ($(PART),first-token)
	@hack/routers/install.sh
	go test -vet=off -run='^$$' -bench='Routers/$(PART)' -benchtime=1x -timeout=60m ./cmd/gangway-proxy -baseline=$(LAST_RELEASE) -routers='$(value ROUTERS)'
endif

bench-first-token: llama-server bin/random.gguf ## Time to the first token of llama.cpp with and without prefix-aware picking; optional: MODEL=FILE.gguf
	go test -vet=off -run='^$$' -bench=FirstToken -benchtime=1x -timeout=60m ./proxy -gguf='$(abspath $(or $(MODEL),bin/random.gguf))'

bench-queue: llama-server bin/random.gguf ## Waits, throughput, fairness and cost of the queue; optional: TRACE=FILE.jsonl, MODEL=FILE.gguf
	go test -vet=off -v -run='TestTheQueue|Flood' ./proxy/internal/upstream -prompts='$(abspath $(TRACE))'
	go test -vet=off -run='^$$' -bench=Backlog ./proxy/internal/waiting/queue
	go test -vet=off -run='^$$' -bench=Queue -benchtime=1x ./cmd/gangway-proxy
	go test -vet=off -run='^$$' -bench=FullEngine -benchtime=1x -timeout=60m ./proxy -gguf='$(abspath $(or $(MODEL),bin/random.gguf))'

bin/smollm2.gguf:
	go run ./e2e/internal/hub/cmd/demo-model $@

bin/random.gguf:
	go run ./e2e/internal/gguf/cmd/random-model >$@

SOAK ?= 10m
soak: ## Run simulated clusters, and then the lives of models, with new seeds: each for SOAK (10m), and at least 10,000
	go test ./plan -count=1 -run='^TestSoak$$' -soak=$(SOAK) -soak-seeds=10000 -timeout=0 -v
	go test ./gateway/life -count=1 -run='^TestLives$$' -soak=$(SOAK) -seeds=10000 -seed=1000000 -timeout=0 -v

FUZZ ?= 10m
fuzz: need-assets ## Run each fuzz target for FUZZ (10m)
	@hack/fuzz.sh $(FUZZ)

deflake: need-gcc need-redis need-squid need-python need-assets ## Find flaky tests: ten runs in random order
	$(RACETEST) -count=10 -shuffle=on -failfast $(call unit_packages,all)
	$(GOTEST) -count=10 -shuffle=on -failfast $$(go list $(ENVTEST) | grep -v '/controllers$$')
	for run in $$(seq 10); do $(GOTEST) -count=1 -shuffle=on -failfast ./controllers -watch-lag=300ms || exit 1; done

lint: golangci-lint lint-workflows lint-console ## Run golangci-lint, which includes go vet and the rules for imports, and check the workflows, the console's script and the headers of if and switch
	go run ./hack/sideeffects
	hack/lint.sh

.PHONY: lint-workflows
lint-workflows: ## Run actionlint on the workflows for GitHub
	@$(PROVIDE) actionlint
	bin/assets/actionlint .github/workflows/*.yaml

.PHONY: lint-console
lint-console: e2e/console/node_modules/.package-lock.json ## Run tsc and Biome on the script of the console and on the driver of its tests
	e2e/console/node_modules/.bin/tsc --project e2e/console
	e2e/console/node_modules/.bin/biome lint --error-on-warnings e2e/console/*.js cmd/kubectl-gangway/internal/console/page/static/*.js

lint-python: vllm ## Run ruff and mypy on all Python
	e2e/python/lint.sh

##@ Make

build: ## Build Gangway's programs and those that run the local cluster
	GOGC=400 go build -o bin/ ./cmd/... $(CLUSTER_COMMANDS)

image: ## Build the container image; PUSH=REGISTRY/gangway:TAG pushes it, PLATFORMS=linux/amd64,linux/arm64
	@go -C hack/image run . $(if $(PLATFORMS),-platforms=$(PLATFORMS)) $(if $(PUSH),-push=$(PUSH))

SITE := docs/.vitepress
docs: $(SITE)/node_modules/.package-lock.json ## Build the documentation's website in dist/docs; optional: BASE=/PATH/ of its URL
	@$(SITE)/node_modules/.bin/vitepress build docs $(if $(BASE),--base=$(BASE))

docs-serve: $(SITE)/node_modules/.package-lock.json ## Serve the documentation's website on localhost, and reload it after changes
	@$(SITE)/node_modules/.bin/vitepress dev docs

$(addsuffix /node_modules/.package-lock.json,$(SITE) e2e/sdks e2e/agents e2e/console): %/node_modules/.package-lock.json: %/package-lock.json
	@hack/need.sh npm nodejs npm
	@npm --prefix=$* ci --prefer-offline --no-audit

PLUGINS := examples/wasm
.PHONY: wasm-plugins
wasm-plugins: bin/wasm/deny-text.wasm ## Build the example of a WasmPlugin in bin/wasm

# The SDK needs this old compiler, which does not finish probe.ts with -O3.
vpath %.ts $(PLUGINS) $(PLUGINS)/testdata
bin/wasm/%.wasm: %.ts $(PLUGINS)/node_modules/.package-lock.json
	cd $(PLUGINS) && node_modules/.bin/asc $(<:$(PLUGINS)/%=%) -O1 --noAssert --use abort=abort_proc_exit --binaryFile ../../$@

bin/wasm/%.wasm: $(PLUGINS)/testdata/%.go
	GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared -o $@ $<

CARGO := cd $(PLUGINS)/redact && CARGO_TARGET_DIR=$(CURDIR)/bin/cargo $(CURDIR)/hack/cargo.sh
CARGO_FLAGS := --locked --release --target=wasm32-unknown-unknown
bin/wasm/redact.wasm: $(wildcard $(PLUGINS)/redact/Cargo.* $(PLUGINS)/redact/src/*)
	$(CARGO) build $(CARGO_FLAGS)
	mkdir -p $(@D) && cp bin/cargo/wasm32-unknown-unknown/release/redact.wasm $@

$(PLUGINS)/node_modules/.package-lock.json: $(PLUGINS)/package-lock.json
	@hack/need.sh npm nodejs npm
	@npm --prefix=$(PLUGINS) ci --prefer-offline --no-audit

release: ## Build the archives of kubectl gangway for all platforms in dist/release; optional: VERSION=v0.1.0
	@go -C hack/release run . -version=$(VERSION)

.PHONY: publish
publish: need-git ## Publish the tag of this commit: image, chart and files; REGISTRY=HOST/PATH, optional: GITHUB=OWNER/NAME gets the files, VERSION=TAG, PLATFORMS=
	@$(PROVIDE) helm
	@PATH="$(ASSETS):$$PATH" go -C hack/release run . -publish -registry="$${REGISTRY-}" -github="$${GITHUB-}" -version="$${VERSION-}" $(if $(PLATFORMS),-platforms=$(PLATFORMS))

pictures: programs build ## Draw the pictures of the documentation from new runs on the local cluster; the screenshot of the console requires root
	@go run ./e2e/pictures
	@if [[ $$EUID == 0 ]]; then $(MAKE) screenshot; else echo "left out: docs/images/console.png, whose traffic requires root"; fi

.PHONY: screenshot
screenshot: need-root programs build need-iproute need-curl llama-server need-browser ## Take only the screenshot of the console, which stops a demo that runs; requires root
	@[[ -n $$(fc-list Inter) ]] || hack/need.sh fonts-inter fonts-inter
	@e2e/pictures/console.sh

generate: generators ## Write deepcopy functions, CRDs, roles and the API reference from the Go code
	@hack/generate.sh

verify: generators ## Check that generated files and go.mod are up to date
	@hack/generate.sh --verify
	@go mod tidy -diff
	@go -C hack/programs mod tidy -diff
	@go -C hack/chart mod tidy -diff
	@go -C hack/image mod tidy -diff
	@go -C hack/release mod tidy -diff
	@go -C hack/compatibility mod tidy -diff

.PHONY: download-script
download-script: hub-clients ## Pack the Python in internal/download/script for Pods
	@internal/download/pack.sh

fmt: golangci-lint ## Format the Go code
	bin/assets/golangci-lint fmt

##@ Local cluster

cluster-up: programs build ## Start the local cluster
	@bin/cluster up

cluster-down: ## Stop the local cluster
	@if [[ -x bin/cluster ]]; then bin/cluster down; \
	elif [[ -e .cluster/state.json ]]; then go run ./e2e/cluster/cmd/cluster down; \
	else echo "no cluster runs"; fi

clean: cluster-down ## Stop the cluster; delete its state and the built programs
	rm -rf .cluster .cluster-e2e .cluster-gateway .cluster-conformance .cluster-pictures bin/gangway bin/kubectl-gangway bin/cluster bin/gangway-gateway bin/gangway-proxy bin/gateway-node bin/demo-model bin/smollm2* bin/echo-basic bin/epp bin/inference-conformance dist

##@ kind cluster

kind-image: ## Start Docker if necessary, and download or build the image of the nodes
	@hack/kind/docker.sh start
	@hack/kind/node-image.sh

kind-up: need-kind ## Create a kind cluster with Gangway, Volcano, cert-manager and a Gateway controller
	@go run ./e2e/kind/cmd/kind-cluster up

kind-down: ## Delete the kind cluster, and stop Docker if make started it
	@go run ./e2e/kind/cmd/kind-cluster down
	@hack/kind/docker.sh stop

##@ Tools, downloaded or built once

tools: test-tools ## The tools of make test and make test-full
	@$(PROVIDE) controller-gen crd-ref-docs golangci-lint actionlint

.PHONY: test-tools
test-tools: ## The tools of make test
	@$(PROVIDE) $(PROGRAMS) cert-manager helm crds

programs: need-linux ## The programs and CRDs of the local cluster
	@$(PROVIDE) $(PROGRAMS) crds

generators:
	@$(PROVIDE) controller-gen crd-ref-docs

golangci-lint:
	@$(PROVIDE) $@

traefik: ## Another implementation of Gateways, for comparison
	@$(PROVIDE) traefik

llama-server: ## llama.cpp's server, from PATH or with micromamba
	@hack/llama-server.sh

vllm: ## vLLM for the CPU and tiny models, with micromamba
	@e2e/vllm/install.sh

.PHONY: hub-clients
hub-clients: ## An old and the current client of Hugging Face, with micromamba
	@e2e/download/install.sh

.PHONY: sglang
sglang: ## SGLang for the CPU and tiny models, with micromamba
	@e2e/sglang/install.sh

clean-tools: ## Delete all tools, also from the user's cache directory
	@$(PROVIDE) -clean
	rm -rf bin

# Deprecated: use lint.
vet:
	go vet ./...

# Deprecated: the targets that need these build them.
gateway-bed: programs build traefik

# Deprecated: use generators.
controller-gen: generators

need-assets: ## etcd, kube-apiserver and the CRDs, for tests that start an API server
	@$(PROVIDE) $(if $(filter $(ASSETS),$(KUBEBUILDER_ASSETS)),$(CONTROL_PLANE)) crds
	@for program in etcd kube-apiserver; do \
	  [[ -x "$$KUBEBUILDER_ASSETS/$$program" ]] || { echo "error: KUBEBUILDER_ASSETS is $$KUBEBUILDER_ASSETS, which has no $$program; unset it to use the pinned version" >&2; exit 1; }; \
	done

# Gangway is compiled while the other programs are downloaded. Those that could not be are compiled afterwards, so that
# only one line of progress changes at a time.
.PHONY: need-demo need-demo-build need-demo-downloads
need-demo:
	@echo "downloading what is missing; bin/downloads.log has the details"
	@# Without a name, this only compiles the program that the next two share.
	@$(PROVIDE) 2>&1 | sed '/^go: downloading /d'
	@$(MAKE) --jobs=2 need-demo-build need-demo-downloads
	@$(PROVIDE) -download=false $(PROGRAMS)

need-demo-build:
	@$(PROVIDE) -gangway ./cmd/gangway ./cmd/gangway-gateway ./cmd/gangway-proxy ./cmd/kubectl-gangway $(CLUSTER_COMMANDS)

need-demo-downloads:
	@{ $(PROVIDE) -build=false $(PROGRAMS) crds && MAKEFLAGS=--no-print-directory hack/demo/download.sh; } &>bin/downloads.log || \
	  { echo; tail bin/downloads.log; exit 1; } >&2

need-curl:
	@hack/need.sh curl curl

need-helm:
	@command -v helm >/dev/null || $(PROVIDE) helm

need-kubectl:
	@command -v kubectl >/dev/null || $(PROVIDE) kubectl

need-kind: kind-image image need-redis
	@$(PROVIDE) kind kubectl helm cert-manager-acme pebble vc-scheduler vc-controller-manager traefik crds

need-iproute:
	@hack/need.sh ip iproute2

need-go:
	@command -v go >/dev/null || { echo "error: go is missing; install it from https://go.dev/dl and run it again" >&2; exit 1; }

need-linux: need-go
	@[[ $$(uname) == Linux ]] || { echo "error: the local cluster requires Linux, and this is $$(uname); use a virtual machine or a container" >&2; exit 1; }

need-root:
	@[[ $$EUID == 0 ]] || { echo "error: this target adds network addresses to the machine; run it as root" >&2; exit 1; }
	@hack/demo/stop-node.sh

need-npm:
	@hack/need.sh npm nodejs npm

# The SDKs for Python are in the environment of vLLM.
.PHONY: need-sdks need-agents
need-sdks: vllm e2e/sdks/node_modules/.package-lock.json
need-agents: e2e/agents/node_modules/.package-lock.json

.PHONY: need-bucket
need-bucket: vllm
	@e2e/bucket/install.sh

.PHONY: need-keycloak
need-keycloak:
	@hack/keycloak.sh

.PHONY: need-nginx
need-nginx:
	@PATH="$$PATH:/usr/sbin" hack/need.sh nginx nginx

# Debian's package squid cannot open TLS, so the program alone does not tell.
.PHONY: need-squid
need-squid:
	@hack/need.sh /usr/lib/squid/security_file_certgen squid-openssl

.PHONY: need-browser
need-browser: need-chromium e2e/console/node_modules/.package-lock.json

need-chromium:
	@hack/need.sh chromium chromium

need-git:
	@hack/need.sh git git

.PHONY: need-registry
need-registry:
	@hack/need.sh docker-registry docker-registry

need-gcc:
	@hack/need.sh gcc gcc libc6-dev

# The preStop hook of a VLLMService is Python.
.PHONY: need-python
need-python:
	@hack/need.sh python3 python3

.PHONY: need-redis
need-redis:
	@command -v valkey-server >/dev/null || hack/need.sh redis-server redis-server

# The package also has promtool.
need-prometheus:
	@hack/need.sh prometheus prometheus

.PHONY: vet gateway-bed controller-gen unit-go unit-race race-build unit-hack unit-release test-all need-go need-linux need-root need-npm need-chromium need-git
.PHONY: help demo demo-stop install uninstall check test unit envtest e2e e2e-gateway e2e-gangway-gateway e2e-traefik-gateway e2e-envoy conformance e2e-kind bench bench-gateway soak fuzz deflake lint build image release docs docs-serve docs-test pictures generate verify fmt \
  cluster-up cluster-down clean tools programs generators golangci-lint traefik llama-server kind-image kind-up kind-down clean-tools need-assets need-helm need-kubectl need-kind need-gcc need-iproute need-curl need-prometheus
