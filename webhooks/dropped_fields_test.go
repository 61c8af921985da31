package webhooks_test

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The feature gate ContainerStopSignals is off by default. make e2e-oldest has fields that the server does not know.
func TestDroppedFieldGetsAWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := oneRole(ns)
	role := &ms.Spec.Template.Roles[0]
	role.EntryTemplate.Spec.Containers[0].Lifecycle = &corev1.Lifecycle{
		StopSignal: ptr.To(corev1.SIGUSR1), PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 1}},
	}
	const want = "spec.template.roles[0].entryTemplate.spec.containers[0].lifecycle.stopSignal: the API server drops this field"
	expectWarnings(t, cluster, ms.DeepCopy(), want)

	// As in an update, the dry run of the Pod returns no Pod.
	ms.Name = "running"
	if err := cluster.Client.Create(t.Context(), plainPod(ns, "running-0-"+role.Name+"-0-0")); err != nil {
		t.Fatal(err)
	}
	expectWarnings(t, cluster, ms, want)
}

// Kubernetes 1.34 drops an image volume with its mounts, and the newest one keeps them.
func TestDroppedVolumeIsNamedAlone(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := oneRole(ns)
	spec := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	parse(t, `volumes: [{name: a, emptyDir: {}}, {name: model, image: {reference: "weights:1"}}, {name: b, emptyDir: {}}]`, spec)
	parse(t, `volumeMounts: [{name: model, mountPath: /model}, {name: b, mountPath: /b}]`, &spec.Containers[0])

	pod := plainPod(ns, "probe")
	pod.Spec = *spec.DeepCopy()
	if err := cluster.Client.Create(t.Context(), pod, client.DryRunAll); err != nil {
		t.Fatal(err)
	}
	var want []string
	if !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Image != nil }) {
		const template = "spec.template.roles[0].entryTemplate.spec."
		want = []string{template + "containers[0].volumeMounts[0]: the API server drops", template + "volumes[1].image: the API server drops"}
	}
	expectWarnings(t, cluster, ms, want...)
}
