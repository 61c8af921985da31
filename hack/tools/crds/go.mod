// This module pins projects of which only the CRDs are used: the tests apply the manifests of docs/recipes to them.
// Nothing imports them, so `go mod tidy` would remove them.
module github.com/gangway-serving/gangway/hack/tools/crds

go 1.27.0

require (
	github.com/kedacore/keda/v2 v2.21.2
	sigs.k8s.io/lws v1.1.0
)
