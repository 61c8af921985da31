package kueue

import (
	"encoding/json"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
)

func TestStatusIsEncodedAndCompared(t *testing.T) {
	const status = `{"schedulingStats":{"evictions":[{"reason":"Preempted","count":1}]},"requeueState":{"count":2},` +
		`"admission":{"podSetAssignments":[{"name":"server","topologyAssignment":{}}]}}`
	var w Workload
	if err := json.Unmarshal([]byte(`{"status":`+status+`}`), &w); err != nil {
		t.Fatal(err)
	}
	if encoded, err := json.Marshal(w.Status); err != nil || string(encoded) != status {
		t.Errorf("got %s, %v, want %s", encoded, err, status)
	}

	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&w)
	if err != nil {
		t.Fatal(err)
	}
	var converted Workload
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &converted); err != nil {
		t.Fatal(err)
	}
	if !equality.Semantic.DeepEqual(w, converted) {
		t.Errorf("got %+v after a conversion, want %+v", converted, w)
	}
	converted.Status.RequeueState.Count++
	if !API.Changed(&w, &converted) {
		t.Error("a longer backoff does not count as a change")
	}
}
