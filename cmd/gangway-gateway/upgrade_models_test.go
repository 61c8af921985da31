package main

// This file is about the models queued, pair and frozen of testdata/recorded.yaml: what a release stores while they have
// load, and what today's programs make of it.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	responsesFile = "responses.yaml"
	queuedURL     = "http://queued.example.com"
	pairURL       = "http://pair.example.com"
	chatBody      = `{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}`
	// heldRequests is the recorded load: each of three servers has one request, and a further one waits.
	heldRequests = 4
)

var queuedModel = client.ObjectKey{Namespace: "default", Name: "queued"}

// recordedResponse is a stored response as its client knows it.
type recordedResponse struct {
	URL    string `json:"url"`
	Key    string `json:"key,omitempty"`
	ID     string `json:"id"`
	Server string `json:"server"`
}

func TestUpgradeKeepsLoadQueuesPairsAndResponses(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, responsesFile, func(t *testing.T, read func(name string) []byte) {
		var responses []recordedResponse
		noError(t, yaml.UnmarshalStrict(read(responsesFile), &responses))
		gangwaytesting.InLastRelease(t, "saved configuration", func(t *testing.T) {
			startDataPlane(t, dataPlane, redistest.Start(t), "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, read("data-plane.pb")))
			checkModels(t, responses)
		})
		t.Run("control plane", func(t *testing.T) {
			api := startUpgradeAPIServer(t)
			storeWithoutLoad(t, api, gangwaytesting.RecordedObjects(t, read("gateway.yaml")))
			controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
			gangwaytesting.Eventually(t, "the load in the Lease of the release is reported again", func(ctx context.Context) error {
				return errors.Join(renewLeases(ctx, api), reportsLoad(ctx, api), reportsWithoutMessages(ctx, api))
			})
			startDataPlane(t, dataPlane, redistest.Start(t), "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api))
			checkModels(t, responses)
		})
	})
}

// storeWithoutLoad stores objects without what the control plane has made of the Lease.
func storeWithoutLoad(t *testing.T, api *kubetest.APIServer, objects []*unstructured.Unstructured) {
	t.Helper()
	for _, o := range objects {
		switch o.GetKind() {
		case "ModelAutoscaler":
			noError(t, unstructured.SetNestedField(o.Object, int64(0), "status", "requests"))
		case "HTTPRoute":
			for _, c := range conditionsOf(o) {
				if c["type"] == podreport.ConditionType {
					c["message"] = "{}"
				}
			}
		}
		api.Store(t, o)
		noError(t, api.HasWhole(t.Context(), o))
	}
}

// reportsLoad checks what the autoscaler and the manager learn of the load of putUnderLoad.
func reportsLoad(ctx context.Context, api *kubetest.APIServer) error {
	autoscaler, model := &gangwayv1alpha1.ModelAutoscaler{}, &workloadv1alpha1.ModelServing{}
	queued, frozen := &gatewayv1.HTTPRoute{}, &gatewayv1.HTTPRoute{}
	err := errors.Join(api.Client.Get(ctx, queuedModel, autoscaler), api.Client.Get(ctx, queuedModel, model),
		api.Client.Get(ctx, queuedModel, queued), api.Client.Get(ctx, client.ObjectKey{Namespace: "default", Name: "frozen"}, frozen))
	if err != nil {
		return err
	}
	left, _ := podreport.Read(queued, model.UID).Left(drainedPod())
	type load struct {
		Requests, Replicas, LeftOnDrainedPod int
		IsHung                               bool
	}
	return gangwaytesting.Equal(load{heldRequests, 3, 1, true},
		load{int(autoscaler.Status.Requests), int(*model.Spec.Replicas), left, podreport.Read(frozen, "frozen").IsHung(frozenPod())})
}

// reportsWithoutMessages checks that the manager needs no message to learn of the hung Pod.
func reportsWithoutMessages(ctx context.Context, api *kubetest.APIServer) error {
	route := &gatewayv1.HTTPRoute{}
	if err := api.Client.Get(ctx, client.ObjectKey{Namespace: "default", Name: "frozen"}, route); err != nil {
		return err
	}
	for _, parent := range route.Status.Parents {
		for i := range parent.Conditions {
			parent.Conditions[i].Message = "noise"
		}
	}
	return gangwaytesting.Equal(true, podreport.Read(route, "frozen").IsHung(frozenPod()))
}

func checkModels(t *testing.T, responses []recordedResponse) {
	t.Helper()
	if len(responses) == 0 {
		t.Error("no responses are recorded")
	}
	for _, r := range responses {
		got, err := send(t.Context(), r.URL+"/v1/responses/"+r.ID, "", withKey(r.Key))
		if err != nil || got.server != r.Server || gjson.Get(got.body, "id").Str != r.ID {
			t.Errorf("the response %+v is answered by %q with %d %s (%v)", r, got.server, got.status, got.body, err)
		}
		if r.Key == "" {
			continue
		}
		if got, err := send(t.Context(), r.URL+"/v1/responses/"+r.ID, "", withKey("key-of-alice")); err != nil || got.status != http.StatusNotFound {
			t.Errorf("another client gets %d %s for the response %+v (%v)", got.status, got.body, r, err)
		}
	}

	got, err := send(t.Context(), pairURL+"/v1/chat/completions", chatBody, withKey(""))
	noError(t, errors.Join(err, gangwaytesting.Equal(serviceAddresses[:2], []string{got.header.Get("Prefilled-By"), got.server})))

	select {
	case refused := <-holdRequests(t, heldRequests+1):
		if refused.status != http.StatusTooManyRequests || !strings.Contains(refused.body, "queue_full") {
			t.Errorf("the full queue answers %d %s", refused.status, refused.body)
		}
	case <-time.After(gangwaytesting.WaitLimit):
		t.Error("the full queue refuses no request")
	}
}

// holdRequests sends requests to the model queued, which its servers hold until the test ends. It returns the answers.
func holdRequests(t *testing.T, n int) <-chan response {
	answers, header := make(chan response, n), withKey("key-of-bob")
	header.Set(holdHeader, "true")
	var clients sync.WaitGroup
	for range n {
		clients.Go(func() {
			answer, _ := send(t.Context(), queuedURL+"/v1/chat/completions", chatBody, header) // After an error, it has no status.
			answers <- answer
		})
	}
	t.Cleanup(clients.Wait)
	return answers
}

func withKey(key string) http.Header {
	header := http.Header{"Content-Type": {"application/json"}}
	if key != "" {
		header.Set("Authorization", "Bearer "+key)
	}
	return header
}

func frozenPod() *corev1.Pod { return entryPod("frozen", 0, "server", frozenAddress) }

func drainedPod() *corev1.Pod {
	pod := entryPod("queued", 2, "server", serviceAddresses[2])
	delete(pod.Labels, names.LabelServing)
	pod.Annotations = map[string]string{podreport.AnnotationServedUntil: "2026-01-01T00:00:00Z"}
	return pod
}

// createModelPods does the work of the manager and of a kubelet.
func createModelPods(t *testing.T, api *kubetest.APIServer) []client.Object {
	t.Helper()
	prefill := entryPod("pair", 0, "prefill", serviceAddresses[0])
	prefill.Labels[names.LabelServing] = prefilldecode.Serving
	prefill.Spec.Containers[0].Env = []corev1.EnvVar{{Name: engine.EnvSideChannelHost, Value: serviceAddresses[0]}}
	pods := []client.Object{prefill, entryPod("pair", 0, "decode", serviceAddresses[1]), frozenPod(), sizedPod()}
	pods = append(pods, rankedPods()...)
	for group, address := range serviceAddresses {
		pods = append(pods, entryPod("queued", group, "server", address))
	}
	for _, pod := range pods {
		api.Store(t, pod)
	}
	return pods
}

// storeResponses creates responses of a client with an API key, and one of an anonymous client.
func storeResponses(t *testing.T) []recordedResponse {
	t.Helper()
	responses := []recordedResponse{
		{URL: queuedURL, Key: "key-of-bob", Server: serviceAddresses[0]},
		{URL: queuedURL, Key: "key-of-bob", Server: serviceAddresses[1]},
		{URL: pairURL, Server: serviceAddresses[1]},
	}
	for i := range responses {
		r := &responses[i]
		gangwaytesting.Eventually(t, "a response is stored on "+r.Server, func(ctx context.Context) error {
			got, err := send(ctx, r.URL+"/v1/responses", `{"model": "m", "input": "Hello"}`, withKey(r.Key))
			if r.ID = gjson.Get(got.body, "id").Str; got.server != r.Server || !strings.HasPrefix(r.ID, "resp_gw") {
				return errors.Join(err, fmt.Errorf("%q answers %d %s", got.server, got.status, got.body))
			}
			return nil
		})
	}
	return responses
}

// putUnderLoad fills the servers and the queue of a model, and then drains one of its Pods.
func putUnderLoad(t *testing.T, api *kubetest.APIServer) {
	t.Helper()
	// The refusal of one more shows that all others have their place.
	noError(t, gangwaytesting.Equal(http.StatusTooManyRequests, (<-holdRequests(t, heldRequests+1)).status))
	pod, drained := &corev1.Pod{}, drainedPod()
	noError(t, api.Client.Get(t.Context(), client.ObjectKeyFromObject(drained), pod))
	pod.Labels, pod.Annotations = drained.Labels, drained.Annotations
	noError(t, api.Client.Update(t.Context(), pod))
	gangwaytesting.Eventually(t, "the load is reported", func(ctx context.Context) error {
		err := reportsLoad(ctx, api)
		if err != nil {
			// An autoscaler keeps a number that is nearly right, such as one from before the last request was counted.
			autoscaler := &gangwayv1alpha1.ModelAutoscaler{Namespace: queuedModel.Namespace, Name: queuedModel.Name}
			noError(t, api.Client.Status().Patch(ctx, autoscaler, client.RawPatch(types.MergePatchType, []byte(`{"status": {"requests": 0}}`))))
		}
		return err
	})
}
