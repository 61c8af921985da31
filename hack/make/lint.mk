##@ Linters

lint: need-git golangci-lint lint-workflows lint-console ## Run golangci-lint, which includes go vet and the rules for imports, and check the workflows and the console's script
	hack/lint.sh

lint-workflows: ## Run actionlint on the workflows for GitHub
	@$(PROVIDE) actionlint
	bin/assets/actionlint .github/workflows/*.yaml

lint-console: e2e/console/node_modules/.package-lock.json ## Run tsc and Biome on the script of the console and on the driver of its tests
	e2e/console/node_modules/.bin/tsc --project e2e/console
	e2e/console/node_modules/.bin/biome lint --error-on-warnings e2e/console/*.js cmd/kubectl-gangway/internal/console/page/static/*.js

lint-python: vllm ## Run ruff and mypy on all Python
	e2e/python/lint.sh

verify: generators ## Check that generated files and go.mod are up to date
	@hack/generate.sh --verify
	@go mod tidy -diff
	@go -C hack/programs mod tidy -diff
	@go -C hack/chart mod tidy -diff
	@go -C hack/image mod tidy -diff
	@go -C hack/release mod tidy -diff
	@go -C hack/compatibility mod tidy -diff

fmt: golangci-lint ## Format the Go code
	bin/assets/golangci-lint fmt
