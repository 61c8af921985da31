package main

// This file records and upgrades a cluster in which the manager runs beside the control plane.

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/plan/names"
)

// modelCluster is an API server whose models are in the namespace default. The test does the work of the scheduler and the nodes.
type modelCluster struct{ *kubetest.APIServer }

// startCluster installs the webhooks of the source of a version.
func startCluster(t *testing.T, source string) modelCluster {
	t.Helper()
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{
		Webhooks: envtest.WebhookInstallOptions{Paths: []string{filepath.Join(source, "config/webhook/manifests.yaml")}},
	})
	noError(t, err)
	t.Cleanup(func() { noError(t, api.Stop()) })
	return modelCluster{api}
}

func (c modelCluster) startManager(t *testing.T, program string, flags ...string) (stop func()) {
	t.Helper()
	const namespace = "gangway-system"
	noError(t, c.Client.Create(t.Context(), &corev1.Namespace{Name: namespace}))
	webhooks := c.Environment.WebhookInstallOptions
	stop = startProgram(t, program, append(flags,
		"--kubeconfig="+write(t, c.Environment.KubeConfig), "--namespace="+namespace, "--leader-elect=false",
		"--webhook-host="+webhooks.LocalServingHost,
		fmt.Sprintf("--webhook-bind-address=%s:%d", webhooks.LocalServingHost, webhooks.LocalServingPort),
		"--health-probe-bind-address="+gangwaytesting.FreeAddress(t), "--metrics-bind-address="+gangwaytesting.FreeAddress(t))...)
	gangwaytesting.Eventually(t, "the webhooks answer", func(ctx context.Context) error {
		return c.Client.Create(ctx, newModel(t, "probe", "any", ""), client.DryRunAll)
	})
	return stop
}

// releasedCluster has the manager, the control plane and a data plane of a release.
type releasedCluster struct {
	modelCluster
	store       *redistest.Server
	savedFile   string
	stopManager func()
}

func startReleasedCluster(t *testing.T, managerFlags ...string) releasedCluster {
	t.Helper()
	c, store := startCluster(t, filepath.Dir(*released)), redistest.Start(t)
	stopManager := c.startManager(t, filepath.Join(*released, "gangway"), managerFlags...)
	createInput(t, c.APIServer, "testdata/recorded-cluster.yaml")
	startServers(t)
	return releasedCluster{c, store, startReleasedGateway(t, c.APIServer, store), stopManager}
}

// recordConfiguration records the result of awaitConfiguration.
func recordConfiguration(t *testing.T, savedFile, file, text string) []byte {
	t.Helper()
	saved := awaitConfiguration(t, savedFile, text)
	noError(t, os.WriteFile(filepath.Join(*record, file), saved, 0o644))
	return saved
}

// awaitConfiguration returns a proxy's saved configuration once it contains a string.
func awaitConfiguration(t *testing.T, savedFile, text string) (saved []byte) {
	t.Helper()
	gangwaytesting.Eventually(t, "the configuration is saved", func(context.Context) (err error) {
		saved, err = os.ReadFile(savedFile)
		return errors.Join(err, gangwaytesting.Equal(true, strings.Contains(string(saved), text)))
	})
	return saved
}

// recordObjects records the usual kinds and the additional objects. It leaves out the certificates, which expire, and the Lease of
// the leader.
func (c releasedCluster) recordObjects(t *testing.T, file string, additional ...client.Object) {
	t.Helper()
	var objects []client.Object
	add := func(list client.ObjectList, options ...client.ListOption) {
		objects = append(objects, c.list(t, list, options...)...)
	}
	for _, list := range []client.ObjectList{
		&corev1.NodeList{}, &gatewayv1.GatewayClassList{}, &gatewayv1.GatewayList{}, &gangwayv1alpha1.TokenPolicyList{},
		&workloadv1alpha1.ModelServingList{}, &appsv1.ControllerRevisionList{}, &gatewayv1.HTTPRouteList{}, &corev1.PodList{},
		&gangwayv1alpha1.ModelAutoscalerList{},
	} {
		add(list)
	}
	notOfAPIServer := client.MatchingFieldsSelector{Selector: fields.OneTermNotEqualSelector("metadata.name", "kubernetes")}
	add(&corev1.ServiceList{}, notOfAPIServer)
	add(&discoveryv1.EndpointSliceList{}, notOfAPIServer)
	add(&corev1.SecretList{}, client.MatchingFields{"metadata.name": "api-keys"})
	add(&coordinationv1.LeaseList{}, client.HasLabels{gatewayv1.GatewayNameLabelKey})
	kubetest.RecordObjects(t, filepath.Join(*record, file), append(objects, additional...))
}

func (c modelCluster) list(t *testing.T, list client.ObjectList, options ...client.ListOption) (objects []client.Object) {
	t.Helper()
	noError(t, c.Client.List(t.Context(), list, options...))
	noError(t, meta.EachListItem(list, func(o runtime.Object) error {
		objects = append(objects, o.(client.Object))
		return nil
	}))
	return objects
}

// upgradedCluster has the objects of a release, and today's manager and control plane.
type upgradedCluster struct {
	modelCluster
	controlPlane *program
	recorded     []*unstructured.Unstructured
}

// upgradeCluster returns when today's programs have judged all models, routes and policies as the release did.
// It does not compare the models named in outdated, whose recorded status the manager had yet to update.
func upgradeCluster(t *testing.T, manager string, recorded []byte, outdated ...string) upgradedCluster {
	t.Helper()
	return storeRecord(t, recorded).upgrade(t, manager, outdated...)
}

// storeRecord starts an API server with the recorded objects, and none of today's programs. It checks that no field is lost.
func storeRecord(t *testing.T, recorded []byte) upgradedCluster {
	t.Helper()
	c := upgradedCluster{modelCluster: startCluster(t, "../..")}
	c.recorded = gangwaytesting.RecordedObjects(t, kubetest.AsIfRecordedAt(t, time.Now(), "renewTime", recorded))
	if c.usesKueue() {
		c.InstallCRDs(t, kubetest.Kueue)
	}
	for _, o := range c.recorded {
		// The messages are cleared, so a message that returns shows that today's programs have judged the object.
		stored := o.DeepCopy()
		for _, condition := range visibleConditions(stored) {
			condition["message"] = ""
		}
		c.Store(t, stored)
		// Kueue's queues and flavors are only the surroundings of a record, and Gangway has no complete types for them.
		if o.GroupVersionKind().Group != kueue.GroupVersion.Group || o.GetKind() == workloadKind {
			noError(t, c.HasWhole(t.Context(), o))
		}
	}
	return c
}

func (c upgradedCluster) usesKueue() bool {
	return slices.ContainsFunc(c.recorded, func(o *unstructured.Unstructured) bool { return o.GetKind() == workloadKind })
}

// upgrade starts today's programs on the stored record.
func (c upgradedCluster) upgrade(t *testing.T, manager string, outdated ...string) upgradedCluster {
	t.Helper()
	var managerFlags []string
	if c.usesKueue() {
		managerFlags = []string{kueueFlag}
	}
	c.controlPlane = start(t, c.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
	c.startManager(t, manager, managerFlags...)
	gangwaytesting.Eventually(t, "all objects have the conditions of the release", func(ctx context.Context) error {
		return errors.Join(renewLeases(ctx, c.APIServer), c.hasRecordedConditions(ctx, outdated))
	})
	return c
}

// visibleConditions returns the conditions that users read on a model, route or policy. Changing them changes o.
func visibleConditions(o *unstructured.Unstructured) (conditions []map[string]any) {
	switch o.GetKind() {
	case "ModelServing", "VLLMService":
		for _, condition := range o.Object["status"].(map[string]any)["conditions"].([]any) {
			conditions = append(conditions, condition.(map[string]any))
		}
	case "HTTPRoute", "TokenPolicy":
		conditions = conditionsOf(o)
	}
	isStorage := func(condition map[string]any) bool {
		// This condition also stores state: after a schedule has ended, its name exists only in the message.
		namesEndedSchedule := condition["type"] == windowCondition && condition["status"] == "False"
		return namesEndedSchedule || strings.HasPrefix(condition["message"].(string), "{")
	}
	return slices.DeleteFunc(conditions, isStorage)
}

// hasRecordedConditions also compares the times, which show that no status has changed in between.
func (c upgradedCluster) hasRecordedConditions(ctx context.Context, outdated []string) (err error) {
	summary := func(o *unstructured.Unstructured) (lines []string) {
		for _, condition := range visibleConditions(o) {
			lines = append(lines, fmt.Sprintf("%s=%s (%s) since %s, with message: %t",
				condition["type"], condition["status"], condition["reason"], condition["lastTransitionTime"], condition["message"] != ""))
		}
		return lines
	}
	for _, recorded := range c.recorded {
		wanted, current := summary(recorded), recorded.DeepCopy()
		if len(wanted) == 0 || recorded.GetKind() == workloadv1alpha1.ModelServingKind && slices.Contains(outdated, recorded.GetName()) {
			continue
		}
		err = errors.Join(err, c.Client.Get(ctx, client.ObjectKeyFromObject(current), current))
		for _, want := range wanted {
			if have := summary(current); !slices.Contains(have, want) {
				err = errors.Join(err, fmt.Errorf("%s %s lacks %q: %q", current.GetKind(), current.GetName(), want, have))
			}
		}
	}
	return err
}

// recordedObject returns an object as it was before today's programs started.
func recordedObject[T any](t *testing.T, c upgradedCluster, kind, name string) *T {
	t.Helper()
	i := slices.IndexFunc(c.recorded, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind && o.GetName() == name })
	if i < 0 {
		t.Fatalf("the record has no %s %q", kind, name)
	}
	typed := new(T)
	noError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(c.recorded[i].Object, typed))
	return typed
}

// expectRecordedStatus checks that a field in a model's status was recorded, and that it still has all recorded values.
func (c upgradedCluster) expectRecordedStatus(t *testing.T, model, field string) {
	t.Helper()
	o := recordedObject[unstructured.Unstructured](t, c, workloadv1alpha1.ModelServingKind, model).DeepCopy()
	value := o.Object["status"].(map[string]any)[field]
	if value == nil {
		t.Fatalf("the record of %q has no status.%s", model, field)
	}
	o.Object["status"] = map[string]any{field: value}
	noError(t, c.HasWhole(t.Context(), o))
}

// expectRecordedPods checks that no Pod was created, deleted or changed.
func (c upgradedCluster) expectRecordedPods(t *testing.T) {
	t.Helper()
	c.expectRecorded(t, "Pod", &corev1.PodList{})
}

// expectRecorded checks that no object of a kind was created, deleted or changed.
func (c upgradedCluster) expectRecorded(t *testing.T, kind string, list client.ObjectList) {
	t.Helper()
	want, got := map[string][]any{}, map[string][]any{}
	summary := func(o client.Object) []any {
		return []any{o.GetUID(), o.GetGeneration(), o.GetLabels(), o.GetAnnotations(), o.GetOwnerReferences(), o.GetDeletionTimestamp() != nil}
	}
	for _, o := range c.recorded {
		if o.GetKind() == kind {
			want[o.GetName()] = summary(o)
			noError(t, c.HasWhole(t.Context(), o))
		}
	}
	for _, o := range c.list(t, list) {
		got[o.GetName()] = summary(o)
	}
	noError(t, gangwaytesting.Equal(want, got))
}

// expectSamePodAfterLoss deletes a recorded Pod, and checks that it is recreated as the release had created it.
func (c upgradedCluster) expectSamePodAfterLoss(t *testing.T, name string) *corev1.Pod {
	t.Helper()
	old := recordedObject[corev1.Pod](t, c, "Pod", name)
	pod := c.recreatePod(t, old)
	// Other components assign the node and remove the scheduling gates, and the serving label depends on the Pod's state.
	summary := func(pod *corev1.Pod) []any {
		pod = pod.DeepCopy()
		pod.Spec.NodeName, pod.Spec.SchedulingGates = "", nil
		delete(pod.Labels, names.LabelServing)
		return []any{pod.Labels, pod.Annotations, pod.Spec}
	}
	noError(t, gangwaytesting.Equal(summary(old), summary(pod)))
	return pod
}

// startTodaysDataPlane starts a proxy in place of the recorded one.
func (c upgradedCluster) startTodaysDataPlane(t *testing.T, program string) {
	t.Helper()
	startDataPlane(t, program, redistest.Start(t), "--control-plane="+c.controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, c.APIServer))
}

// readLease returns the report that the control plane has stored for the release's proxy Pod.
func (c releasedCluster) readLease(ctx context.Context, t *testing.T) *discovery.Report {
	t.Helper()
	lease := &coordinationv1.Lease{}
	noError(t, c.Client.Get(ctx, recordedLease, lease))
	report, _, err := nodes.Read(lease)
	noError(t, err)
	return report
}

// keyOf returns the key of a model in the reports of proxy Pods.
func keyOf(model string) string {
	return modelinfo.NewID(workloadv1alpha1.ModelServingKind, "default", model).Key()
}

// renewLeases renews the data planes' Leases, as the control plane of the release would. A new leader doubts a Lease that
// was last renewed before the leader started, so the renewal is dated ahead and also counts for a leader that is still starting.
func renewLeases(ctx context.Context, api *kubetest.APIServer) error {
	var leases coordinationv1.LeaseList
	err := api.Client.List(ctx, &leases, client.HasLabels{gatewayv1.GatewayNameLabelKey})
	for i := range leases.Items {
		leases.Items[i].Spec.RenewTime = new(metav1.NewMicroTime(time.Now().Add(time.Minute)))
		err = errors.Join(err, api.Client.Update(ctx, &leases.Items[i]))
	}
	return err
}
