##@ Generated files, the website and releases

SITE := docs/.vitepress
docs: $(SITE)/node_modules/.package-lock.json ## Build the documentation's website in dist/docs; optional: BASE=/PATH/ of its URL
	@$(SITE)/node_modules/.bin/vitepress build docs $(if $(BASE),--base=$(BASE))

docs-serve: $(SITE)/node_modules/.package-lock.json ## Serve the documentation's website on localhost, and reload it after changes
	@$(SITE)/node_modules/.bin/vitepress dev docs

$(addsuffix /node_modules/.package-lock.json,$(SITE) e2e/sdks e2e/agents e2e/console): %/node_modules/.package-lock.json: %/package-lock.json | need-npm
	@npm --prefix=$* ci --prefer-offline --no-audit

PLUGINS := examples/wasm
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

$(PLUGINS)/node_modules/.package-lock.json: $(PLUGINS)/package-lock.json | need-npm
	@npm --prefix=$(PLUGINS) ci --prefer-offline --no-audit

release: ## Build the archives of kubectl gangway for all platforms in dist/release; optional: VERSION=v0.1.0, PLATFORMS=
	@$(PROVIDE) goreleaser
	@PATH="$(ASSETS):$$PATH" go -C hack/release run . -version=$(VERSION) $(if $(PLATFORMS),-platforms=$(PLATFORMS))

publish: need-git ## Publish the tag of this commit: image, chart and files; REGISTRY=HOST/PATH, optional: GITHUB=OWNER/NAME gets the files, VERSION=TAG, PLATFORMS=
	@$(PROVIDE) helm goreleaser
	@PATH="$(ASSETS):$$PATH" go -C hack/release run . -publish -registry="$${REGISTRY-}" -github="$${GITHUB-}" -version="$${VERSION-}" $(if $(PLATFORMS),-platforms=$(PLATFORMS))

pictures: programs build ## Draw the pictures of the documentation from new runs on the local cluster; the console and the dashboard require root
	@go run ./e2e/pictures
	@if [[ $$EUID == 0 ]]; then $(MAKE) screenshot; else echo "left out: docs/images/console.png and dashboard.svg, whose traffic requires root"; fi

screenshot: need-root programs build need-iproute need-curl need-prometheus need-browser ## Take only the pictures of the console and the dashboard, which stops a demo that runs; requires root
	@[[ -n $$(fc-list Inter) ]] || hack/need.sh fonts-inter fonts-inter
	@e2e/pictures/console.sh

generate: generators ## Write deepcopy functions, CRDs, roles and the API reference from the Go code
	@hack/generate.sh

download-script: hub-clients ## Pack the Python in internal/weights/download/script for Pods
	@internal/weights/download/pack.sh
