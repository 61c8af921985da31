##@ Single phases, and other tests

packages = $$(hack/test-packages.sh $(1))
ENVTEST = $(call packages,envtest)

# With PART=main, a phase runs only its tests in hack/main-scenarios.txt, and with PART=rest the others.
part_of = $$(hack/part.sh $@ '$(PART)' '$(2)' $(1))

# Expands to its first argument if the variants run, and otherwise to its second.
with_variants = $(if $(filter skip,$(GANGWAY_VARIANTS)),$(2),$(1))
# With all variants, the tests of one package take several times as long.
TEST_TIMEOUT := $(call with_variants,180m,30m)
# The linter includes go vet. With GOGC, compilers and API servers use more memory and less CPU.
# Continuous integration is an independent run, so it takes no result from Go's test cache.
GOTEST := GOGC=400 go test -p 2 -vet=off -timeout=$(TEST_TIMEOUT) $(if $(CI),-count=1) $(TESTFLAGS)
# The race detector needs cgo and compiles everything again. It makes calls of functions slow, so inlining is on again,
# except in large generated APIs.
RACE := -race -gcflags=all=-dwarf=false $(foreach api,k8s.io sigs.k8s.io github.com/envoyproxy github.com/openai github.com/anthropics,'-gcflags=$(api)/...=-l -dwarf=false')
RACETEST := CGO_ENABLED=1 $(GOTEST) $(RACE)

unit: unit-go unit-race unit-hack unit-release ## Tests that need no cluster

# The simulations have their own phase, because they would make up a fifth of make test. The planner's simulation shares
# its package with unit tests, so it is selected by name.
SIMULATION_PACKAGES := ./gateway/life ./proxy/internal/simulation
PLANNER_SIMULATION := ^TestSimulation
simulations: ## Run the first seeds of the three simulations, and the seeds that have found bugs
	$(GOTEST) -short $(SIMULATION_PACKAGES)
	$(GOTEST) -short -run=$(PLANNER_SIMULATION) ./plan

# Some packages mostly wait for timeouts, so more of them run at once than there are cores. ./proxy waits longest, so
# it starts first.
unit-short: need-assets need-redis need-python ## Test all packages that need no API server, without the simulations and the race detector
	$(GOTEST) -p 4 -short -skip=$(PLANNER_SIMULATION) ./proxy $$(hack/test-packages.sh unit | grep -vx $(addprefix -e ,$(SIMULATION_PACKAGES)))
	cd hack/programs && $(GOTEST) .

# Each simulation continues after its last seed in the simulations phase. Without variants, the first two run fewer seeds.
unit-go: unit-short simulations need-prometheus ## After unit-short and simulations: their slow tests, further seeds, and the alerts
	$(GOTEST) -run='^TestSimulation$$' ./plan -first-seed=301 -seeds=$(call with_variants,3000,700)
	$(GOTEST) -run='^TestLives$$' ./gateway/life -seed=21 -seeds=$(call with_variants,580,80)
	$(GOTEST) -run='^TestLives$$|OrdinaryDays|Size|KeepsItsReplicas' ./proxy/internal/simulation -seed=9 -seeds=8
	$(GOTEST) -run='HeldOutShapes|LastRelease' ./proxy/internal/load/autoscalingtest ./cmd/gangway-proxy
	promtool test rules config/*/rules_test.yaml

manual: need-assets ## The tests of envtest that compare a page of the manual with the code
	$(GOTEST) $$(hack/part.sh $@ main '')

unit-race: need-gcc need-assets need-redis need-python ## Test the packages with concurrency under the race detector
	$(RACETEST) -short $(call packages,concurrent)
	cd hack/programs && $(RACETEST) -count=1 .

# The tests of ./proxy itself are left out, because they import large SDKs and the control plane.
proxy-race: need-gcc need-redis ## The part of unit-race that pull requests run: the proxy's internal packages, without the simulation
	$(RACETEST) -p 4 -short $$(hack/test-packages.sh concurrent | grep '^./proxy/internal/' | grep -vx $(addprefix -e ,$(SIMULATION_PACKAGES)))

race-build: need-gcc ## Compile the packages of unit-race, without linking them
	CGO_ENABLED=1 GOGC=400 go list -export -test $(RACE) $(call packages,concurrent) >/dev/null

# Go's test cache does not notice changes of the files that the tests in hack read in another module.
compatibility: need-git ## Compare the CRDs, flags, metrics and other interfaces with the record of the last release
	cd hack/compatibility && $(GOTEST) -count=1 ./...

unit-hack: compatibility need-git ## After compatibility: test the chart and the image
	@status=0; for module in chart image; do (cd hack/$$module && $(GOTEST) -count=1 ./...) || status=1; done; exit $$status

unit-release: need-git ## Test the archives of a release, their installation with krew, and publishing
	@$(PROVIDE) helm goreleaser
	cd hack/release && PATH="$(ASSETS):$$PATH" $(GOTEST) -count=1 ./...

# Go's test cache does not notice changes of the CRDs that TestMain reads. No main scenario needs squid, so that make test
# also runs where Debian's packages cannot be installed.
envtest: need-assets need-redis $(if $(filter main,$(PART)),,need-squid) ## Tests against a real API server
	$(GOTEST) -count=1 $(call part_of,$(ENVTEST))

# The skipped test limits CPU time, which the race detector multiplies. A program that a test starts must halt at a race,
# because the test shows the log of the program only after a failure.
envtest-race: need-gcc need-assets need-redis need-squid ## The same under the race detector, without variants
	GANGWAY_VARIANTS=skip GORACE=halt_on_error=1 $(RACETEST) -count=1 -skip=TestLargeObjectIsValidatedInTime $(ENVTEST)

behavior: need-assets ## Compare what the chart and the samples of the last release do with its record
	@$(PROVIDE) helm
	$(GOTEST) -count=1 ./hack/behavior

e2e: need-prometheus programs build ## End-to-end tests on the local cluster
	@$(PROVIDE) cert-manager helm
	$(GOTEST) -count=1 -v $(call part_of,./e2e) -forbidden

OLDEST := -bin-dir=$(CURDIR)/bin/oldest/assets -manifest-dir=$(CURDIR)/bin/oldest/manifests
MAIN_GATEWAY_TESTS := -run='^Test(AddressServes|ModelsAsBackends|HTTPSListener|RequestsDuring)'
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
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) bin/smollm2.gguf need-squid need-agents need-curl need-jq
	@$(PROVIDE) cert-manager helm
	$(GOTEST) -count=1 -parallel=5 -v $(call part_of,./e2e/gateway,$(REAL_ENGINE_TESTS))

e2e-vllm: need-root vllm programs build need-iproute need-python need-curl need-browser ## End-to-end tests of Gangway's Gateway with the real vLLM; requires root
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) need-sdks need-agents need-bucket need-flite need-phoenix llama-server
	$(GOTEST) -count=1 -timeout=150m -parallel=8 -v -run=^TestVLLM $(call part_of,./e2e/gateway ./e2e/audit)

e2e-kueue: need-root programs need-kueue build need-iproute need-python ## End-to-end tests with the real Kueue, which has to be built; requires root
	$(GOTEST) -tags=kueue -count=1 -parallel=8 -v -run=^TestKueue ./e2e/gateway

# The scenarios are keys and usage, the admin API, autoscaling, scale to zero, swapping, DRA, a download, SSO, a node drain,
# and the move of a failing replica. Some of them are variants. Kueue gets its own cluster, because its webhooks affect all Pods.
HARDENED_TESTS := ^Test(UsersOfAClient|PluginAsksTheAdminAPI|AutoscalerFollowsRequests|ScaleToZero|IdleModelsGiveWay)$$
HARDENED_TESTS := $(HARDENED_TESTS)|^TestVLLM(ImageSwapsTwoModelsOnOneDRADevice|WeightsNeedNoShell)$$
HARDENED_TESTS := $(HARDENED_TESTS)|^TestTheGuide$$/^(quick-start|keys|sso)$$|^TestKeepServingInANodeDrain$$/workers
HARDENED_TESTS := $(HARDENED_TESTS)|^TestAnIdleModelYieldsItsNodeToAModelThatFailsToStart$$/volcano
e2e-hardened: need-root vllm programs need-kueue build need-redis need-iproute need-python need-curl ## Main scenarios with the chart's hardened values, in which no request of Gangway may be forbidden; requires root
	@$(PROVIDE) helm
	GANGWAY_VARIANTS= $(GOTEST) -tags=kueue -count=1 -parallel=5 -v -run='$(HARDENED_TESTS)' ./e2e/gateway -hardened
	$(GOTEST) -tags=kueue -count=1 -v -run='^TestKueue(AdmitsAGroupTogetherOrNotAtAll|SwapsModelsWithinTheQuota)$$' ./e2e/gateway -hardened

e2e-routers: need-root vllm ## Test the simulation of bench-routers, and a short replay through the data plane; requires root
	PYTHONPATH=hack/routers e2e/vllm/run.sh python3 -m unittest replay.test_replay

e2e-download: need-linux hub-clients need-squid ## Test the download of weights with an old and the current client of Hugging Face; requires root
	$(GOTEST) -count=1 -parallel=4 -v ./e2e/download

e2e-audit: need-root need-iproute need-phoenix need-postgres need-collector ## Send the audit log to Phoenix on PostgreSQL and to the OpenTelemetry Collector, and validate its records; requires root
	$(GOTEST) -count=1 -v -skip=^TestVLLM ./e2e/audit

e2e-engines: need-root need-sdks llama-server need-iproute need-nginx ## Test what Gangway believes of vLLM, llama.cpp and their clients: routes, failures, flags and keep-alives; requires root
	@[[ "$${GANGWAY_VARIANTS:-}" == skip ]] || $(MAKE) need-agents
	$(GOTEST) -count=1 -v ./e2e/engines -engines=vllm,llama.cpp

e2e-sglang: need-root sglang need-sdks programs build need-iproute ## The same with the real SGLang, and what Gangway believes of it; requires root
	$(GOTEST) -count=1 -v ./e2e/engines -engines=sglang
	$(GOTEST) -count=1 -v ./e2e/gateway -run=^TestSGLang -skip='^TestSGLangWithRanks$$'

e2e-sglang-ranks: need-root sglang programs build need-iproute ## Data-parallel ranks of the real SGLang behind Gangway's Gateway; requires root
	$(GOTEST) -count=1 -v ./e2e/gateway -run='^TestSGLangWithRanks$$'

e2e-installed: need-root need-git need-iproute need-assets ## Install the plugin with go install and from its archive, and open the console without a network; requires root
	@$(PROVIDE) goreleaser
	PATH="$(ASSETS):$$PATH" go -C hack/release run . -platforms=$$(go env GOOS)/$$(go env GOARCH)
	$(GOTEST) -tags=installed -count=1 -v -run=TestInstalledPlugin ./cmd/kubectl-gangway \
	  -exec='unshare --net bash -c "ip link set lo up && exec $$0 $$@"'

e2e-demo: need-root ## Run the demo and the tour, and paste their last commands into a new shell; requires root
	@hack/demo/test.sh

e2e-traefik-gateway: need-root programs build traefik need-iproute need-browser ## Only those through traefik
	@# All Gateways share the ports of one traefik.
	$(GOTEST) -count=1 -parallel=1 -v ./e2e/gateway -implementation=traefik

conformance: FLAGS ?= -report-output=$(CURDIR)/docs/conformance/report.yaml
conformance: need-root programs build need-iproute ## Run the Gateway API's conformance suite and write its report; optional: FLAGS= of the suite; requires root
	go build -o bin/ sigs.k8s.io/gateway-api-conformance-images/echo-basic
	$(GOTEST) -count=1 -v ./e2e/gateway/conformance $(FLAGS)

conformance-inference: FLAGS ?= -report-output=$(CURDIR)/docs/conformance/inference-report.yaml
conformance-inference: need-root programs build need-iproute ## Test with the Inference Extension's endpoint picker, run its conformance suite and write the report; requires root
	go build -o bin/ sigs.k8s.io/gateway-api-conformance-images/echo-basic sigs.k8s.io/gateway-api-inference-extension/cmd/lwepp
	go -C hack/tools/picker build -o $(CURDIR)/bin/ sigs.k8s.io/gateway-api-inference-extension/cmd/epp
	$(GOTEST) -tags=inference -count=1 -v -run=TestInferenceExtension ./e2e/gateway/conformance $(FLAGS)

docs-test: need-chromium docs ## Open every page of the documentation's website in Chromium, and check links, diagrams and the search; call models from a page
	@cd $(SITE) && node --test site.test.js
	$(GOTEST) -tags=browser -count=1 -run=TestPageInChromium ./proxy

wasm-rust: bin/wasm/redact.wasm ## Build the example plugin for the Rust SDK, run rustfmt and clippy, and send requests through it
	$(CARGO) fmt --check
	$(CARGO) clippy $(CARGO_FLAGS) -- --deny=warnings
	$(GOTEST) -tags=rust -count=1 -run=TestRustPlugin ./proxy

e2e-keycloak: need-assets need-keycloak ## Sign in with the real Keycloak, rotate its keys and stop it
	$(GOTEST) -tags=keycloak -count=1 -run=TestKeycloak ./gateway/internal/issuers

ENVOY_IMAGE ?= envoyproxy/envoy:v1.40.2
# An image that the caller names has precedence.
ENVOY ?= $(if $(filter file,$(origin ENVOY_IMAGE)),$(shell command -v envoy))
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

e2e-quick-start: need-curl hub-clients llama-server need-kind ## Run the commands of docs/guide/quick-start.md on a new kind cluster
	@trap 'hack/kind/docker.sh stop' EXIT; \
	$(GOTEST) -tags=kind -count=1 -timeout=60m -v ./e2e/kind -run=TestQuickStart

e2e-publish: need-git need-registry llama-server kind-image ## Publish a release to a registry on loopback, install it on a new kind cluster, and ask a model; optional: PLATFORMS=linux/amd64 builds less
	@$(PROVIDE) kind kubectl helm crds
	@trap 'hack/kind/docker.sh stop' EXIT; \
	$(GOTEST) -tags=kind -count=1 -timeout=120m -v ./e2e/kind -run=TestPublishedRelease

logs: ## Pack the logs of the last tests into dist/logs.tar.gz
	mkdir -p dist/test-logs
	tar --create --gzip --file=dist/logs.tar.gz dist/test-logs $(wildcard .cluster*/logs*)

SOAK ?= 10m
SOAK_SEEDS ?= 10000
SOAK_SEED ?= 1000000
soak: ## Run the three simulations from seed SOAK_SEED (1000000) and count their exceptions: each for at least SOAK (10m), the first two for at least SOAK_SEEDS (10000) seeds
	@echo 'To repeat this soak, set SOAK_SEED=$(SOAK_SEED).'
	go test ./plan -count=1 -run='^TestSoak$$' -soak=$(SOAK) -soak-seeds=$(SOAK_SEEDS) -soak-seed=$(SOAK_SEED) -timeout=0 -v
	go test ./gateway/life -count=1 -run='^TestLives$$' -soak=$(SOAK) -seeds=$(SOAK_SEEDS) -seed=$(SOAK_SEED) -timeout=0 -v
	go test ./proxy/internal/simulation -count=1 -skip=TestASeedGivesOneRun -soak=$(SOAK) -seed=$(SOAK_SEED) -timeout=0 -v

FUZZ ?= 10m
fuzz: need-assets ## Run each fuzz target for FUZZ (10m)
	@hack/fuzz.sh $(FUZZ)

deflake: need-gcc need-redis need-squid need-python need-assets ## Find flaky tests: ten runs in random order
	$(RACETEST) -count=10 -shuffle=on -failfast $(call packages,unit)
	$(GOTEST) -count=10 -shuffle=on -failfast $$(hack/test-packages.sh envtest | grep -v '/controllers$$')
	for run in $$(seq 10); do $(GOTEST) -count=1 -shuffle=on -failfast ./controllers -watch-lag=300ms || exit 1; done
