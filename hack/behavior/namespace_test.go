package behavior

// This file does the work of the controllers and nodes that the API server lacks.

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// namespace has the objects of a scenario.
type namespace struct {
	*installation
	name      string
	manifests []*unstructured.Unstructured
	engines   engines
	// hasOwnGateway says that its Gateway is one of Gangway.
	hasOwnGateway bool
}

// apply creates a namespace with a kubelet. All manifests must pass admission.
func (g *installation) apply(t *testing.T, name string, manifests []*unstructured.Unstructured) *namespace {
	t.Helper()
	noError(t, g.api.Client.Create(t.Context(), &corev1.Namespace{Name: name}))
	kubetest.StartKubelet(t, g.api, name, time.Now)
	ns := &namespace{installation: g, name: name, manifests: manifests}
	for _, o := range manifests {
		class, _, _ := unstructured.NestedString(o.Object, "spec", "gatewayClassName")
		ns.hasOwnGateway = ns.hasOwnGateway || class == gangwayClass
		gangwaytesting.Eventually(t, "the webhooks answer", func(ctx context.Context) error {
			err := g.api.Client.Create(ctx, o)
			if err != nil && !apierrors.IsInternalError(err) {
				t.Fatalf("%s: %s %s is refused: %v", name, o.GetKind(), o.GetName(), err)
			}
			return err
		})
	}
	return ns
}

// runModels returns when all models are Ready, and all policies and Gateways are in force.
func (ns *namespace) runModels(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the objects of "+ns.name+" are ready", func(ctx context.Context) error {
		missing := errors.Join(ns.checkStatus(ctx), ns.checkDataPlaneObjects(ctx))
		return errors.Join(missing,
			forEach(ctx, ns, &corev1.PersistentVolumeClaimList{}, ns.bindClaim),
			forEach(ctx, ns, &batchv1.JobList{}, ns.finishDownload),
			forEach(ctx, ns, &appsv1.DeploymentList{}, ns.runDeployment),
			forEach(ctx, ns, &gatewayv1.HTTPRouteList{}, ns.acceptOnOtherGateway),
			forEach(ctx, ns, &corev1.PodList{}, func(ctx context.Context, pod *corev1.Pod) error { return ns.startEngine(ctx, t, pod) }))
	})
	noError(t, forEach(t.Context(), ns, &corev1.ServiceList{}, func(ctx context.Context, s *corev1.Service) error { return ns.publishEndpoints(ctx, t, s) }))
}

func forEach[T client.Object](ctx context.Context, ns *namespace, list client.ObjectList, do func(context.Context, T) error) error {
	if err := ns.api.Client.List(ctx, list, client.InNamespace(ns.name)); err != nil {
		return err
	}
	return meta.EachListItem(list, func(o runtime.Object) error { return do(ctx, o.(T)) })
}

func (ns *namespace) checkStatus(ctx context.Context) error {
	for _, o := range ns.manifests {
		var conditionType string
		switch o.GetKind() {
		case "ModelServing", "VLLMService":
			conditionType = "Ready"
		case "HTTPRoute", "BackendLBPolicy", "TokenPolicy", "WasmPlugin":
			conditionType = "Accepted"
		default:
			continue
		}
		if err := ns.api.Client.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		if !hasTrueCondition(o.Object["status"], conditionType) {
			return fmt.Errorf("%s %s is not %s: %v", o.GetKind(), o.GetName(), conditionType, o.Object["status"])
		}
	}
	return nil
}

// hasTrueCondition also looks into the entries of parents and ancestors.
func hasTrueCondition(status any, conditionType string) bool {
	fields, _ := status.(map[string]any)
	for _, list := range []string{"conditions", "parents", "ancestors"} {
		entries, _ := fields[list].([]any)
		for _, entry := range entries {
			if hasTrueCondition(entry, conditionType) {
				return true
			}
		}
	}
	return fields["type"] == conditionType && fields["status"] == "True"
}

// checkDataPlaneObjects looks for them, because no status of a Gateway without data planes says that they are complete.
func (ns *namespace) checkDataPlaneObjects(ctx context.Context) (err error) {
	if !ns.hasOwnGateway {
		return nil
	}
	for _, o := range []client.Object{&corev1.Secret{}, &corev1.Service{}, &policyv1.PodDisruptionBudget{}, &appsv1.Deployment{}} {
		err = errors.Join(err, ns.api.Client.Get(ctx, client.ObjectKey{Namespace: ns.name, Name: dataPlaneName}, o))
	}
	return err
}

func (ns *namespace) bindClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	claim.Status = corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, AccessModes: claim.Spec.AccessModes}
	return ns.api.Client.Status().Update(ctx, claim)
}

// finishDownload gives a Job a Pod that has succeeded.
func (ns *namespace) finishDownload(ctx context.Context, job *batchv1.Job) error {
	pod := &corev1.Pod{ObjectMeta: job.Spec.Template.ObjectMeta, Spec: job.Spec.Template.Spec}
	pod.Namespace, pod.Name = ns.name, job.Name
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))}
	if err := ns.api.Client.Create(ctx, pod); !apierrors.IsAlreadyExists(err) {
		return errors.Join(err, errors.New("the download has just begun"))
	}
	if err := ns.api.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil || pod.Status.Phase != corev1.PodRunning {
		return err
	}
	report := fmt.Sprintf(`{"commit": %q, "complete": true}`, strings.Repeat("1", 40))
	pod.Status.Phase = corev1.PodSucceeded
	pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: report}}
	return ns.api.Client.Status().Update(ctx, pod)
}

// runDeployment creates the Pods of a VLLMService, and reports them as available.
func (ns *namespace) runDeployment(ctx context.Context, d *appsv1.Deployment) error {
	if d.Name == dataPlaneName || d.Status.ObservedGeneration == d.Generation {
		return nil
	}
	n := *d.Spec.Replicas
	for i := range n {
		pod := &corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
		pod.Namespace, pod.Name = ns.name, fmt.Sprintf("%s-%d", d.Name, i)
		if err := ns.api.Client.Create(ctx, pod); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	d.Status = appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n,
		Conditions: []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue}},
	}
	return ns.api.Client.Status().Update(ctx, d)
}

func (ns *namespace) acceptOnOtherGateway(ctx context.Context, route *gatewayv1.HTTPRoute) error {
	if ns.hasOwnGateway || len(route.Status.Parents) > 0 {
		return nil
	}
	parent := gatewayv1.RouteParentStatus{ParentRef: route.Spec.ParentRefs[0], ControllerName: "example.com/other"}
	for _, name := range []string{"Accepted", "ResolvedRefs"} {
		meta.SetStatusCondition(&parent.Conditions, metav1.Condition{Type: name, Status: metav1.ConditionTrue, Reason: name, ObservedGeneration: route.Generation})
	}
	route.Status.Parents = []gatewayv1.RouteParentStatus{parent}
	return ns.api.Client.Status().Update(ctx, route)
}

// startEngine gives a running Pod an address, where a server answers on the ports that the Pod declares.
func (ns *namespace) startEngine(ctx context.Context, t *testing.T, pod *corev1.Pod) error {
	if pod.Status.PodIP != "" || pod.Status.Phase == corev1.PodSucceeded {
		return nil
	}
	if pod.Status.Phase != corev1.PodRunning {
		return fmt.Errorf("the kubelet has not started %s", pod.Name)
	}
	address := ns.newAddress()
	ns.engines.start(t, pod, address)
	return ns.api.Client.Status().Patch(ctx, pod, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"status": {"podIP": %q, "podIPs": [{"ip": %[1]q}]}}`, address)))
}

// publishEndpoints writes the slice of a Service to etcd, because the API refuses loopback addresses.
func (ns *namespace) publishEndpoints(ctx context.Context, t *testing.T, service *corev1.Service) error {
	var pods corev1.PodList
	err := ns.api.Client.List(ctx, &pods, client.InNamespace(ns.name), client.MatchingLabels(service.Spec.Selector))
	if len(pods.Items) == 0 {
		return err
	}
	slice := &discoveryv1.EndpointSlice{
		Namespace: ns.name, Name: service.Name, UID: uuid.NewUUID(), Labels: map[string]string{discoveryv1.LabelServiceName: service.Name},
		AddressType: discoveryv1.AddressTypeIPv4,
	}
	for _, port := range service.Spec.Ports {
		number := portNumber(&pods.Items[0], port.TargetPort)
		slice.Ports = append(slice.Ports, discoveryv1.EndpointPort{Name: &port.Name, Protocol: &port.Protocol, Port: &number})
	}
	for _, pod := range pods.Items {
		slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{
			Addresses:  []string{pod.Status.PodIP},
			Conditions: discoveryv1.EndpointConditions{Ready: new(true)},
			TargetRef:  &corev1.ObjectReference{Kind: "Pod", Namespace: ns.name, Name: pod.Name, UID: pod.UID},
		})
	}
	ns.api.Store(t, slice)
	return nil
}

func portNumber(pod *corev1.Pod, target intstr.IntOrString) int32 {
	for _, c := range pod.Spec.Containers {
		for _, port := range c.Ports {
			if target.Type == intstr.String && port.Name == target.StrVal {
				return port.ContainerPort
			}
		}
	}
	return target.IntVal
}
