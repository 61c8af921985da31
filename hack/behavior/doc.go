// Package behavior finds changes of what unchanged manifests do, which no comparison of interfaces shows.
//
// Its test renders the chart, applies the samples of the last release to an API server with the manager and the Gateway,
// and sends requests through the data planes. It compares the objects and the answers with what the programs of that
// release gave, which hack/record-release.sh has recorded. Each difference needs an entry in differences.yaml, and a step in
// the changelog.
//
// Another test edits the models that the last release has stored, and compares which Pods are replaced with what the manager of
// that release did for the same edit.
package behavior
