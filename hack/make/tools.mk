##@ Tools, downloaded or built once

tools: check-tools test-tools ## The tools of make check, make test and make test-full

check-tools: need-assets ## The tools of make check
	@$(PROVIDE) controller-gen crd-ref-docs golangci-lint actionlint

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

hub-clients: ## An old and the current client of Hugging Face, with micromamba
	@e2e/download/install.sh

sglang: ## SGLang for the CPU and tiny models, with micromamba
	@e2e/sglang/install.sh

clean-tools: ## Delete all tools, also from the user's cache directory
	@$(PROVIDE) -clean
	rm -rf bin

need-assets: ## etcd, kube-apiserver and the CRDs, for tests that start an API server
	@$(PROVIDE) $(if $(filter $(ASSETS),$(KUBEBUILDER_ASSETS)),$(CONTROL_PLANE)) crds
	@for program in etcd kube-apiserver; do \
	  [[ -x "$$KUBEBUILDER_ASSETS/$$program" ]] || { echo "error: KUBEBUILDER_ASSETS is $$KUBEBUILDER_ASSETS, which has no $$program; unset it to use the pinned version" >&2; exit 1; }; \
	done

# Gangway is compiled while the other programs are downloaded. Those that could not be are compiled afterwards, so that
# only one line of progress changes at a time. Volcano is left to need-volcano, because the first answer does not need it.
need-demo:
	@echo "downloading what is missing; bin/downloads.log has the details"
	@# Without a name, this only compiles the program that the next two share.
	@$(PROVIDE) 2>&1 | sed '/^go: downloading /d'
	@$(MAKE) --jobs=2 need-demo-build need-demo-downloads
	@$(PROVIDE) -download=false $(filter-out $(VOLCANO),$(PROGRAMS))

need-volcano:
	@$(PROVIDE) -download=false $(VOLCANO)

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

need-jq:
	@hack/need.sh jq jq

need-iproute:
	@hack/need.sh ip iproute2

need-go:
	@command -v go >/dev/null || { echo "error: go is missing; install it from https://go.dev/dl and run it again" >&2; exit 1; }

need-linux: need-go
	@[[ $$(uname) == Linux ]] || { echo "error: the local cluster requires Linux, and this is $$(uname); use a virtual machine or a container" >&2; exit 1; }

need-root:
	@[[ $$EUID == 0 ]] || { echo "error: this target adds network addresses to the machine; run it as root" >&2; exit 1; }

# Debian's Node.js is too old, so hack/need.sh must not install it.
need-npm:
	@command -v npm >/dev/null && [[ $$(node --version) =~ ^v([0-9]+) ]] && (( BASH_REMATCH[1] >= 26 )) || \
	  { echo "error: this target needs Node.js 26 or later with npm; install it from https://nodejs.org and run it again" >&2; exit 1; }

# The SDKs for Python are in the environment of vLLM.
need-sdks: vllm e2e/sdks/node_modules/.package-lock.json
need-agents: e2e/agents/node_modules/.package-lock.json

need-bucket: vllm
	@e2e/bucket/install.sh

need-phoenix: vllm
	@e2e/phoenix/install.sh

# Debian keeps the server's programs outside of PATH.
need-postgres:
	@PATH="$$PATH$$(printf ':%s' /usr/lib/postgresql/*/bin)" hack/need.sh initdb postgresql

need-collector:
	@$(PROVIDE) otelcol

need-kueue:
	@$(PROVIDE) kueue crds

need-flite:
	@hack/need.sh flite flite

need-keycloak:
	@hack/keycloak.sh

need-nginx:
	@PATH="$$PATH:/usr/sbin" hack/need.sh nginx nginx

# Debian's package squid cannot open TLS, so the program alone does not tell.
need-squid:
	@hack/need.sh /usr/lib/squid/security_file_certgen squid-openssl

need-browser: need-chromium e2e/console/node_modules/.package-lock.json

need-chromium:
	@hack/need.sh chromium chromium

need-git:
	@hack/need.sh git git

need-registry:
	@hack/need.sh docker-registry docker-registry

need-gcc:
	@hack/need.sh gcc gcc libc6-dev

# The preStop hook of a VLLMService is Python.
need-python:
	@hack/need.sh python3 python3

need-redis:
	@command -v valkey-server >/dev/null || hack/need.sh redis-server redis-server

# The package also has promtool.
need-prometheus:
	@hack/need.sh prometheus prometheus
