package webhooks

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
)

func TestPodIsReadLikeTheDecoderDoes(t *testing.T) {
	const object = `{"spec": {"containers": [{"name": "a", "args": ["}\"{"]}], "schedulerName": "volcano", "schedulingGates": [{"name": "a"}]},
		"metadata": {"managedFields": [{}], "labels": {"a\u002fb": "\"c\""}, "ownerReferences": [{"uid": "u", "controller": true}]}, "kind": "Pod"}`
	want := &corev1.Pod{}
	if err := json.Unmarshal([]byte(object), want); err != nil {
		t.Fatal(err)
	}
	want.ManagedFields, want.Spec.Containers = nil, nil
	req, ok := readPodRequest([]byte(review("CREATE", object, "null")))
	if diff := cmp.Diff([]any{true, "default", want}, []any{ok, req.Namespace, req.Object.Object}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for _, object := range []string{`null`, `[]`, `{"kind": "Node"}`, `{"kind": "Pod", "metadata": 1}`, `{"kind": "Pod", "metadata": {"labels": []}}`} {
		if _, ok := readPodRequest([]byte(review("CREATE", object, "null"))); ok {
			t.Errorf("%s is not left to controller-runtime", object)
		}
	}
}
