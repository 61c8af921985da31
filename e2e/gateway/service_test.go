package gateway

import (
	"context"
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// ref is a gatewayRef of a ModelServing or VLLMService.
type ref struct{ namespace, name, section, host string }

// service is a ModelServing or VLLMService with a gatewayRef. Its model has the same name.
type service struct {
	client.Object
	route func(*ref) // sets or removes the gatewayRef
	// status returns the status that was last read.
	status func() (observed int64, conditions []metav1.Condition, address string)
}

// kinds are the kinds with a gatewayRef. The tests of routes run for both.
var kinds = map[string]func(t *testing.T, namespace, name string, r *ref) *service{
	"ModelServing": modelServing,
	"VLLMService":  vllmService,
}

func eachKind(t *testing.T, test func(t *testing.T, build func(t *testing.T, namespace, name string, r *ref) *service)) {
	t.Helper()
	for kind, build := range kinds {
		t.Run(kind, func(t *testing.T) { test(t, build) })
	}
}

// vllm returns a container that runs vLLM. Package node runs a model server for it.
func vllm(model string) corev1.Container {
	return corev1.Container{
		Name:           "vllm",
		Image:          "registry.example.com/vllm-openai:v1",
		Args:           []string{"--model", "/data/models/" + model, "--served-model-name", model, "--port", "8000"},
		Ports:          []corev1.ContainerPort{{Name: "http", ContainerPort: 8000}},
		ReadinessProbe: healthProbe(),
	}
}

// modelServing returns a ModelServing with two roles. Only the entry Pods of the first role receive
// requests, and only they serve the model.
func modelServing(_ *testing.T, namespace, name string, r *ref) *service {
	idle := corev1.PodSpec{Containers: []corev1.Container{{Name: "worker", Image: "registry.example.com/worker:v1"}}}
	ms := &workloadv1alpha1.ModelServing{
		Namespace: namespace, Name: name,
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas: ptr.To[int32](1),
			Template: workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{
				{
					Name:           "front",
					Replicas:       ptr.To[int32](1),
					EntryTemplate:  workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{vllm(name)}}},
					WorkerReplicas: 1,
					WorkerTemplate: &workloadv1alpha1.PodTemplateSpec{Spec: idle},
				},
				{
					Name:          "back",
					Replicas:      ptr.To[int32](1),
					EntryTemplate: workloadv1alpha1.PodTemplateSpec{Spec: idle},
				},
			}},
		},
	}
	s := &service{
		Object: ms,
		route: func(r *ref) {
			ms.Spec.GatewayRef = nil
			if r != nil {
				ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Namespace: r.namespace, Name: r.name, SectionName: r.section, Host: r.host}
			}
		},
		status: func() (int64, []metav1.Condition, string) {
			return ms.Status.ObservedGeneration, ms.Status.Conditions, ms.Status.Address
		},
	}
	s.route(r)
	return s
}

// createClaim creates a PersistentVolumeClaim for a directory of this machine.
func createClaim(t *testing.T, namespace, name, dir string) {
	t.Helper()
	volume := &corev1.PersistentVolume{
		Name: namespace + "-" + name,
		Spec: corev1.PersistentVolumeSpec{
			AccessModes:            []corev1.PersistentVolumeAccessMode{corev1.ReadOnlyMany},
			Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")},
			PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: dir}},
		},
	}
	claim := &corev1.PersistentVolumeClaim{
		Namespace: namespace, Name: name,
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes:      volume.Spec.AccessModes,
			StorageClassName: new(""),
			VolumeName:       volume.Name,
			Resources:        corev1.VolumeResourceRequirements{Requests: volume.Spec.Capacity},
		},
	}
	create(t, volume, claim)
	t.Cleanup(func() {
		if err := client.IgnoreNotFound(k8s.Delete(context.Background(), volume)); err != nil {
			t.Errorf("delete PersistentVolume %q: %v", volume.Name, err)
		}
	})
}

// vllmService returns a VLLMService, and creates its volume.
func vllmService(t *testing.T, namespace, name string, r *ref) *service {
	t.Helper()
	createClaim(t, namespace, name, "/data/models")
	v := &aiinfrav1alpha1.VLLMService{
		Namespace: namespace, Name: name,
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image:     "registry.example.com/vllm-openai:v1",
			ModelPath: "/data/models/" + name,
			ModelName: name,
			Storage:   aiinfrav1alpha1.Storage{PVCName: name, MountPath: "/data/models"},
			Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}},
		},
	}
	s := serviceOf(v)
	s.route(r)
	return s
}

func serviceOf(v *aiinfrav1alpha1.VLLMService) *service {
	return &service{
		Object: v,
		route: func(r *ref) {
			v.Spec.GatewayRef = nil
			if r != nil {
				v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Namespace: r.namespace, Name: r.name, SectionName: r.section, Host: r.host}
			}
		},
		status: func() (int64, []metav1.Condition, string) {
			return v.Status.ObservedGeneration, v.Status.Conditions, v.Status.Address
		},
	}
}

// setGatewayRef changes or removes the gatewayRef of an existing service.
func (s *service) setGatewayRef(t *testing.T, r *ref) {
	t.Helper()
	edit(t, s.Object, func(client.Object) { s.route(r) })
}

// condition returns nil if a condition has the status and the reason, or else the difference. Any reason
// matches "".
func (s *service) condition(ctx context.Context, kind string, status metav1.ConditionStatus, reason string) error {
	if err := k8s.Get(ctx, client.ObjectKeyFromObject(s), s.Object); err != nil {
		return err
	}
	observed, conditions, _ := s.status()
	if observed != s.GetGeneration() {
		return fmt.Errorf("status of generation %d, want %d", observed, s.GetGeneration())
	}
	c := meta.FindStatusCondition(conditions, kind)
	if c == nil {
		return errors.New("no condition " + kind)
	}
	if c.Status != status || (reason != "" && c.Reason != reason) {
		return fmt.Errorf("%s is %s (%s: %s), want %s %s", kind, c.Status, c.Reason, c.Message, status, reason)
	}
	return nil
}

// waitReady waits until the Gateway has accepted the route and the Pods are Ready. It returns the address.
func (s *service) waitReady(t *testing.T) string {
	t.Helper()
	for _, kind := range []string{workloadv1alpha1.ConditionRouteReady, workloadv1alpha1.ConditionReady} {
		gangwaytesting.Eventually(t, kind, func(ctx context.Context) error { return s.condition(ctx, kind, metav1.ConditionTrue, "") })
	}
	_, _, address := s.status()
	return address
}

// waitNotRouted waits until RouteReady is False with a reason, and checks that there is no address.
func (s *service) waitNotRouted(t *testing.T, reason string) {
	t.Helper()
	gangwaytesting.Eventually(t, "RouteReady is False", func(ctx context.Context) error {
		return s.condition(ctx, workloadv1alpha1.ConditionRouteReady, metav1.ConditionFalse, reason)
	})
	if _, _, address := s.status(); address != "" {
		t.Errorf("RouteReady is False, and the address is %q", address)
	}
}

// waitRoute waits until the HTTPRoute exists, or does not exist.
func (s *service) waitRoute(t *testing.T, exists bool) {
	t.Helper()
	gangwaytesting.Eventually(t, "the HTTPRoute", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(s), &gatewayv1.HTTPRoute{})
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		if (err == nil) != exists {
			return fmt.Errorf("the HTTPRoute exists: %v, want %v", err == nil, exists)
		}
		return nil
	})
}
