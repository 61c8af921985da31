package serve

import (
	"os"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
)

func TestModelOfAnEarlierServeStaysUnchanged(t *testing.T) {
	w := newWorld(t)
	serve := func(args ...string) *call { return w.serve(append(args, qwen, "--wait=false")...) }
	const nodes = "--node-selector=pool=80"
	newLines := regexp.MustCompile(`(?m)^ *((recoveryPolicy|minReadySeconds|leaveFailingNodes): .*|affinity:(\n {12}.*)+)\n`)
	record, err := yaml.YAMLToJSON([]byte(newLines.ReplaceAllString(serve(nodes, "--dry-run").succeeds().stdout.String(), "")))
	w.must(err)
	ms := w.createAsRecorded(string(record))

	serve(nodes).succeeds("unchanged", "that an earlier version of serve chose")
	serve("--node-selector=pool=141").fails("differs in", "--overwrite")
	serve(nodes, "--context-length=8192").fails("differs in", "--overwrite")
	w.must(gangwaytesting.Equal(ms.ResourceVersion, w.model().ResourceVersion))

	serve(nodes, "--overwrite").succeeds("configured")
	w.must(gangwaytesting.Equal(workloadv1alpha1.RecoverNone, w.model().Spec.RecoveryPolicy))
	serve(nodes).succeeds("unchanged").lacks("earlier version of serve")
}

func TestAnEarlierModelStaysUnchangedBesideAnOldDriver(t *testing.T) {
	w := newWorld(t)
	w.addRealNode(nodefixtures.Node(t, "operator-580"))
	w.createAsEarlier(w.onOwnNodes(quickStart).succeeds().stdout.String())
	old := nodefixtures.Node(t, "operator-580")
	old.Name, old.Labels["nvidia.com/cuda.driver-version.major"] = "old", "550"
	w.addRealNode(old)

	w.onOwnNodes(qwen + " --wait=false").succeeds("unchanged")
	w.onOwnNodes(qwen + " --wait=false --overwrite").succeeds("configured")
	if w.model().Spec.Template.Roles[0].EntryTemplate.Spec.Affinity == nil {
		t.Error("--overwrite does not exclude the node with the old driver")
	}
}

func TestAnEarlierDraftKeepsThePasswordOfItsProxy(t *testing.T) {
	w := newWorld(t)
	w.serveDraft("org/draft", false)
	w.createProxyObjects()
	serve := func(flag string) *call {
		return w.serve(qwen, flag, "--secret=download", "--proxy=http://127.0.0.1:1", "--", "--spec-model=org/draft")
	}
	written := regexp.MustCompile(`(?m)^ *additional:.*\n.*\n`).ReplaceAllString(serve("--dry-run").succeeds("{name: HTTPS_PROXY").stdout.String(), "")
	const fromSecret = "{name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: download, key: HTTPS_PROXY}}}"
	w.createAsEarlier(regexp.MustCompile(`\{name: HTTPS_PROXY.*`).ReplaceAllString(written, fromSecret))

	serve("--wait=false").succeeds("unchanged")
}

// createAsEarlier creates the model of a manifest, without the fields that serve of Gangway 0.6.0 never wrote.
func (w *world) createAsEarlier(written string) {
	newLines := regexp.MustCompile(`(?m)^ *(minReadySeconds|leaveFailingNodes): .*\n`)
	record, err := yaml.YAMLToJSON([]byte(newLines.ReplaceAllString(written, "")))
	w.must(err)
	w.createAsRecorded(string(record))
}

// createAsRecorded creates the model of kubectl's record.
func (w *world) createAsRecorded(record string) *workloadv1alpha1.ModelServing {
	ms := &workloadv1alpha1.ModelServing{}
	w.must(yaml.UnmarshalStrict([]byte(record), ms))
	ms.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: record}
	w.must(server.Client.Create(w.Context(), ms))
	return ms
}

// The files have the manifests as serve of Gangway 0.6.0 writes them, without the comments.
func TestOverwriteRemovesTheEarlierDownloads(t *testing.T) {
	for file, args := range map[string][]string{"adapter": {"org/sql"}, "draft": {qwen, "--", "--spec-model=org/draft"}} {
		t.Run(file, func(t *testing.T) {
			w := newWorld(t)
			w.serveAdapter("org/sql", nil)
			w.serveDraft("org/draft", false)
			serve := func(flag string) *call {
				return w.serve(append([]string{"--wait=false", "--node-selector=pool=80", flag}, args...)...)
			}
			fresh := serve("--dry-run").succeeds("additional:").lacks("/mnt/adapter", "initContainers", "HF_HUB_OFFLINE").admitted()
			written, err := os.ReadFile("testdata/0.6.0/" + file + ".yaml")
			w.must(err)
			record, err := yaml.YAMLToJSON(written)
			w.must(err)
			ms := w.createAsRecorded(strings.NewReplacer("team", w.namespace, "https://mirror.example.com", w.hubURL).Replace(string(record)))

			serve("--overwrite=false").succeeds("unchanged", "that an earlier version of serve chose")
			serve("--context-length=8192").fails("differs in", "--overwrite")
			serve("--overwrite").succeeds("configured")
			w.must(server.Client.Get(t.Context(), client.ObjectKeyFromObject(ms), ms))
			w.must(gangwaytesting.Equal(specOf(fresh), specOf(ms)))
			serve("--overwrite=false").succeeds("unchanged").lacks("earlier version of serve")
		})
	}
}
