##@ The local cluster and kind

cluster-up: programs build ## Start the local cluster
	@bin/cluster up

kueue-up: cluster-up need-kueue ## Start Kueue on the local cluster, and run Gangway's manager with --kueue
	@bin/cluster kueue start
	@bin/cluster install -- --kueue

cluster-down: ## Stop the local cluster
	@if [[ -x bin/cluster ]]; then bin/cluster down; \
	elif [[ -e .cluster/state.json ]]; then go run ./e2e/cluster/cmd/cluster down; \
	else echo "no cluster runs"; fi

clean: cluster-down ## Stop the cluster; delete its state and the built programs
	rm -rf .cluster .cluster-e2e .cluster-gateway .cluster-conformance .cluster-pictures bin/gangway bin/kubectl-gangway bin/cluster bin/gangway-gateway bin/gangway-proxy bin/gateway-node bin/demo-model bin/smollm2* bin/echo-basic bin/epp bin/lwepp dist

kind-image: ## Start Docker if necessary, and download or build the image of the nodes
	@hack/kind/docker.sh start
	@hack/kind/node-image.sh

kind-up: need-kind ## Create a kind cluster with Gangway, Volcano, cert-manager and a Gateway controller
	@go run ./e2e/kind/cmd/kind-cluster up

kind-down: ## Delete the kind cluster, and stop Docker if make started it
	@go run ./e2e/kind/cmd/kind-cluster down
	@hack/kind/docker.sh stop
