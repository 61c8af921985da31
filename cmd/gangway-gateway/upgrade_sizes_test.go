package main

// This file is about the model sized of testdata/recorded.yaml, whose server runs fewer requests than its flag says.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const sizesFile = "sizes.yaml"

var sizedModel = client.ObjectKey{Namespace: "default", Name: "sized"}

// recordedSizes is what a release has made of the full server.
type recordedSizes struct {
	Slots          int   `json:"slots"`
	TargetRequests int32 `json:"targetRequests"`
}

// No request waits in the server now, so today's programs can only have its size from what the release has stored.
func TestUpgradeKeepsMeasuredSizes(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	var sizes recordedSizes
	noError(t, yaml.UnmarshalStrict(gangwaytesting.ReadLastRecord(t, sizesFile), &sizes))
	api := startUpgradeAPIServer(t)
	objects := gangwaytesting.RecordedObjects(t, gangwaytesting.ReadLastRecord(t, "gateway.yaml"))
	storeWithoutMessages(t, api, objects)
	next := storeNextDataPlane(t, api, objects)
	controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
	gangwaytesting.Eventually(t, "the status has the size in the Lease of the release", func(ctx context.Context) error {
		return errors.Join(renewLeases(ctx, api), sizes.areInStatus(ctx, api))
	})

	startDataPlane(t, dataPlane, redistest.Start(t), "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api),
		"--node=default/llm/"+next.Name)
	gangwaytesting.Eventually(t, "a new data plane takes the size over", func(ctx context.Context) error {
		return errors.Join(renewLeases(ctx, api), sizes.areInLease(ctx, api, next))
	})
	noError(t, sizes.areInStatus(t.Context(), api))
}

// storeNextDataPlane stores a second Pod like that of the recorded data plane, and returns the name of its Lease.
func storeNextDataPlane(t *testing.T, api *kubetest.APIServer, objects []*unstructured.Unstructured) client.ObjectKey {
	t.Helper()
	next := client.ObjectKey{Namespace: recordedLease.Namespace, Name: "next"}
	for _, o := range objects {
		if o.GetKind() == "Pod" && o.GetName() == recordedLease.Name {
			pod := o.DeepCopy()
			pod.SetName(next.Name)
			pod.SetUID("next")
			api.Store(t, pod)
		}
	}
	return next
}

func (s recordedSizes) areInStatus(ctx context.Context, api *kubetest.APIServer) error {
	autoscaler, policy := &gangwayv1alpha1.ModelAutoscaler{}, &gangwayv1alpha1.BackendLBPolicy{}
	if err := errors.Join(api.Client.Get(ctx, sizedModel, autoscaler), api.Client.Get(ctx, sizedModel, policy)); err != nil {
		return err
	}
	want := fmt.Sprintf(" %d requests, %s", s.Slots, demand.Measured.Describe())
	for _, ancestor := range policy.Status.Ancestors {
		if c := meta.FindStatusCondition(ancestor.Conditions, conditions.Slots); c != nil && strings.Contains(c.Message, want) {
			return gangwaytesting.Equal(s.TargetRequests, autoscaler.Status.TargetRequests)
		}
	}
	return fmt.Errorf("the status of the policy lacks %q: %v", want, policy.Status)
}

func (s recordedSizes) areInLease(ctx context.Context, api *kubetest.APIServer, key client.ObjectKey) error {
	lease := &coordinationv1.Lease{}
	if err := api.Client.Get(ctx, key, lease); err != nil {
		return err
	}
	report, _, err := nodes.Read(lease)
	if err != nil {
		return err
	}
	load := report.Load.ByModel[modelinfo.NewID("ModelServing", sizedModel.Namespace, sizedModel.Name).Key()]
	return gangwaytesting.Equal(demand.Size{Slots: s.Slots, Origin: demand.Measured}, load.Sizes[demand.Main])
}

// sizedIsFull makes requests wait in the server of the model.
var sizedIsFull atomic.Bool

// sizedRunning is how many requests fit into its cache.
const sizedRunning = 8

// serveSizedMetrics answers as vLLM does.
func serveSizedMetrics(w http.ResponseWriter) {
	running, waiting := 0, 0
	if sizedIsFull.Load() {
		running, waiting = sizedRunning, 5
	}
	fmt.Fprintf(w, "vllm:num_requests_running{engine=\"0\"} %d\nvllm:num_requests_waiting{engine=\"0\"} %d\n", running, waiting)
}

func sizedPod() *corev1.Pod {
	pod := entryPod(sizedModel.Name, 0, "server", sizedAddress)
	pod.Spec.Containers[0].Command = []string{"vllm", "serve", "m", "--port=28001", "--max-num-seqs=64"}
	return pod
}

// recordSizes waits until the release has measured the full server.
func recordSizes(t *testing.T, api *kubetest.APIServer) {
	t.Helper()
	sizes := recordedSizes{Slots: sizedRunning, TargetRequests: sizedRunning * 3 / 4}
	gangwaytesting.Eventually(t, "the size is measured", func(ctx context.Context) error {
		return errors.Join(sizes.areInLease(ctx, api, recordedLease), sizes.areInStatus(ctx, api))
	})
	writeRecord(t, sizesFile, sizes)
}
