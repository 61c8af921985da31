package serve

import (
	"regexp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestModelOfAnEarlierServeStaysUnchanged(t *testing.T) {
	w := newWorld(t)
	serve := func(args ...string) *call { return w.serve(append(args, qwen, "--wait=false")...) }
	const nodes = "--node-selector=pool=80"
	newLines := regexp.MustCompile(`(?m)^ *(recoveryPolicy|minReadySeconds|leaveFailingNodes|nvidia\.com/gpu\.memory): .*\n`)
	record, err := yaml.YAMLToJSON([]byte(newLines.ReplaceAllString(serve(nodes, "--dry-run").succeeds().stdout.String(), "")))
	w.must(err)
	ms := &workloadv1alpha1.ModelServing{}
	w.must(yaml.UnmarshalStrict(record, ms))
	ms.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: string(record)}
	w.must(server.Client.Create(t.Context(), ms))

	serve(nodes).succeeds("unchanged", "that an earlier serve has chosen")
	serve("--node-selector=pool=141").fails("differs in", "--overwrite")
	serve(nodes, "--context-length=8192").fails("differs in", "--overwrite")
	w.must(gangwaytesting.Equal(ms.ResourceVersion, w.model().ResourceVersion))

	serve(nodes, "--overwrite").succeeds("configured")
	w.must(gangwaytesting.Equal(workloadv1alpha1.RecoverNone, w.model().Spec.RecoveryPolicy))
	serve(nodes).succeeds("unchanged").lacks("earlier serve")
}
