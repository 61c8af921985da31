package vllm

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

// readySnapshot returns a VLLMService with 2 Ready replicas whose objects are all up to date.
func readySnapshot(change ...func(*Snapshot)) Snapshot {
	v := &v1alpha1.VLLMService{
		Namespace: "team", Name: "qwen", UID: "qwen-uid", Generation: 4,
		Spec: v1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v0.11.0", ModelPath: "/models/qwen", ModelName: "qwen", Replicas: ptr.To[int32](2),
			Storage:    v1alpha1.Storage{PVCName: "models", MountPath: "/models"},
			GatewayRef: &v1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com"},
			Monitoring: &v1alpha1.Monitoring{Enabled: true},
		},
	}
	s := newSnapshot(v)
	s.Deployment = recordedDeployment(v)
	s.Deployment.Generation = 7
	s.Deployment.Status = appsv1.DeploymentStatus{
		ObservedGeneration: 7, Replicas: 2, UpdatedReplicas: 2, ReadyReplicas: 2, AvailableReplicas: 2,
	}
	s.ServiceMonitor = ServiceMonitor(v)
	s.PVC = &corev1.PersistentVolumeClaim{Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound}}
	s.Route.Service = route.Service(s.Route)
	s.Route.HTTPRoute = route.HTTPRoute(s.Route)
	accepted := func(t string) metav1.Condition {
		return metav1.Condition{Type: t, Status: metav1.ConditionTrue, Reason: t}
	}
	s.Route.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{
		ParentRef: s.Route.HTTPRoute.Spec.ParentRefs[0], ControllerName: "example.com/a",
		Conditions: []metav1.Condition{accepted("Accepted"), accepted("ResolvedRefs")},
	}}
	for _, c := range change {
		c(&s)
	}
	return s
}

// recordedDeployment returns the Deployment of a VLLMService without weights, as the manager stores it.
func recordedDeployment(v *v1alpha1.VLLMService) *appsv1.Deployment {
	d := Deployment(v)
	r := record{Source: sourceOf(v), Template: d.Spec.Template}
	r.writeTo(&d.ObjectMeta)
	return d
}

// writes returns the writes of a plan by sequence, as "Verb Kind".
func writes(p Plan) map[string][]string {
	out := map[string][]string{}
	for _, sequence := range p.Sequences {
		for _, stage := range sequence.Stages {
			for _, a := range stage {
				kind := kindOf(a.Object)
				if kind == "" {
					kind = action.KindOf(a.Object)
				}
				out[sequence.Name] = append(out[sequence.Name], string(a.Verb)+" "+kind)
			}
		}
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

func setOtherController(obj metav1.Object) {
	obj.SetOwnerReferences([]metav1.OwnerReference{{Kind: "Rollout", Name: "web", UID: "web", Controller: new(true)}})
}

func podOf(name string, conditions ...corev1.PodCondition) *corev1.Pod {
	return &corev1.Pod{Name: name, Status: corev1.PodStatus{Conditions: conditions}}
}

func TestCompute(t *testing.T) {
	deployment := func(change func(*appsv1.Deployment)) func(*Snapshot) {
		return func(s *Snapshot) { change(s.Deployment) }
	}
	type result struct {
		Writes  map[string][]string
		Phase   v1alpha1.VLLMServicePhase
		Ready   string // reason of the condition, "" when it is True
		Message string
		Others  map[string]string // reasons of the conditions that are False, but for Ready
		Requeue time.Duration
	}
	const allReady = "2 of 2 replicas are Ready"
	tests := map[string]struct {
		in   Snapshot
		want result
	}{
		"all objects are up to date: no writes": {readySnapshot(), result{Phase: "Running", Message: allReady}},
		"no objects exist": {
			readySnapshot(func(s *Snapshot) {
				s.Deployment, s.ServiceMonitor, s.PVC, s.Route.Service, s.Route.HTTPRoute = nil, nil, nil, nil, nil
			}),
			result{
				Writes: map[string][]string{
					"workload": {"Create Deployment"}, "route": {"Create Service", "Create HTTPRoute"}, "monitoring": {"Create ServiceMonitor"},
				},
				Phase: "Pending", Ready: "PVCNotFound",
				Message: `PersistentVolumeClaim "models" does not exist in namespace "team"; create it, or correct storage.pvcName`,
				Others: map[string]string{
					"DeploymentReady": "DeploymentProgressing", "StorageReady": "PVCNotFound", "Available": "ReplicasNotReady",
					"RouteReady": "WaitingForGatewayController",
				},
			},
		},
		"being deleted: no writes": {
			readySnapshot(func(s *Snapshot) {
				s.VLLMService.DeletionTimestamp = &metav1.Time{Time: now}
				s.Deployment, s.Route.Service, s.Route.HTTPRoute = nil, nil, nil
			}), result{},
		},
		"a replica is not Ready": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Status.ReadyReplicas, d.Status.AvailableReplicas = 1, 1 })),
			result{
				Phase: "Pending", Ready: "ReplicasNotReady", Message: "1 of 2 replicas are Ready",
				Others: map[string]string{"Available": "ReplicasNotReady", "DeploymentReady": "DeploymentProgressing"},
			},
		},
		"a replica does not fit, with the scheduler's message": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Status.ReadyReplicas, d.Status.AvailableReplicas = 1, 1 }),
				func(s *Snapshot) {
					s.Pods = []*corev1.Pod{podOf("b", corev1.PodCondition{
						Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "0/3 nodes are available",
					}), podOf("a", corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue})}
				}),
			result{
				Phase: "Pending", Ready: "Unschedulable", Message: `1 of 2 replicas are Ready; Pod "b": 0/3 nodes are available`,
				Others: map[string]string{"Available": "Unschedulable", "DeploymentReady": "DeploymentProgressing"},
			},
		},
		"a replica is not scheduled yet": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Status.ReadyReplicas, d.Status.AvailableReplicas = 1, 1 }),
				func(s *Snapshot) { s.Pods = []*corev1.Pod{podOf("a")} }),
			result{
				Phase: "Pending", Ready: "ReplicasNotReady", Message: `1 of 2 replicas are Ready; Pod "a": it is not scheduled yet`,
				Others: map[string]string{"Available": "ReplicasNotReady", "DeploymentReady": "DeploymentProgressing"},
			},
		},
		"a rollout is in progress and all replicas are Ready": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Status.UpdatedReplicas = 1 })),
			result{
				Phase: "Running", Ready: "DeploymentProgressing",
				Message: `the rollout of Deployment "qwen" is not finished; 1 of 2 replicas are updated, 2 are available, 1 old replica remains`,
				Others:  map[string]string{"DeploymentReady": "DeploymentProgressing"},
			},
		},
		"a paused rollout": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Status.UpdatedReplicas, d.Spec.Paused = 1, true })),
			result{
				Phase: "Running", Ready: "DeploymentProgressing",
				Message: `the rollout of Deployment "qwen" is paused: resume it with kubectl rollout resume deployment/qwen; 1 of 2 replicas are updated, 2 are available, 1 old replica remains`,
				Others:  map[string]string{"DeploymentReady": "DeploymentProgressing"},
			},
		},
		"the Deployment's controller has not observed the change yet": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Generation++ })),
			result{
				Phase: "Running", Ready: "DeploymentProgressing", Message: `Deployment "qwen" is being updated`,
				Others: map[string]string{"DeploymentReady": "DeploymentProgressing"},
			},
		},
		"the rollout is not progressing": {
			readySnapshot(deployment(func(d *appsv1.Deployment) {
				d.Status.ReadyReplicas, d.Status.AvailableReplicas = 1, 1
				d.Status.Conditions = []appsv1.DeploymentCondition{{
					Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded", Message: "details",
				}}
			})),
			result{
				Phase: "Failed", Ready: "ReplicasNotReady", Message: "1 of 2 replicas are Ready",
				Others: map[string]string{"Available": "ReplicasNotReady", "DeploymentReady": "ProgressDeadlineExceeded"},
			},
		},
		"Pods cannot be created, with the API server's message": {
			readySnapshot(deployment(func(d *appsv1.Deployment) {
				d.Status = appsv1.DeploymentStatus{ObservedGeneration: 7, Conditions: []appsv1.DeploymentCondition{{
					Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota",
				}}}
			})),
			result{
				Phase: "Pending", Ready: "ReplicaFailure", Message: `Deployment "qwen" cannot create Pods: exceeded quota`,
				Others: map[string]string{"Available": "ReplicasNotReady", "DeploymentReady": "ReplicaFailure"},
			},
		},
		"Pods cannot be created, and the claim does not exist: the Pods come first": {
			readySnapshot(func(s *Snapshot) {
				s.PVC = nil
				s.Deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: 7, Conditions: []appsv1.DeploymentCondition{{
					Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota",
				}}}
			}),
			result{
				Phase: "Pending", Ready: "ReplicaFailure", Message: `Deployment "qwen" cannot create Pods: exceeded quota`,
				Others: map[string]string{"Available": "ReplicasNotReady", "DeploymentReady": "ReplicaFailure", "StorageReady": "PVCNotFound"},
			},
		},
		"scaled to zero, and the Deployment has another controller": {
			readySnapshot(func(s *Snapshot) {
				s.VLLMService.Spec.Replicas = ptr.To[int32](0)
				setOtherController(s.Deployment)
			}),
			result{
				Phase: "Failed", Ready: "NameConflict", Requeue: time.Minute,
				Message: `Deployment "qwen" already exists and is controlled by Rollout "web"; delete it, or use another name for the VLLMService`,
				Others:  map[string]string{"DeploymentReady": "NameConflict", "Available": "ReplicasNotReady"},
			},
		},
		"scaled to zero": {
			readySnapshot(func(s *Snapshot) {
				s.VLLMService.Spec.Replicas = ptr.To[int32](0)
				s.Deployment.Spec.Replicas = ptr.To[int32](0)
				s.Deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: 7}
			}),
			result{Phase: "Running", Message: "spec.replicas is 0"},
		},
		"a user changed the Deployment": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { d.Spec.Template.Spec.HostNetwork = true })),
			result{
				Writes: map[string][]string{"workload": {"Update Deployment"}},
				Phase:  "Running", Ready: "DeploymentProgressing", Message: `Deployment "qwen" is being updated`,
				Others: map[string]string{"DeploymentReady": "DeploymentProgressing"},
			},
		},
		"fields of other clients are kept: the restart, the pause, labels": {
			readySnapshot(deployment(func(d *appsv1.Deployment) {
				d.Spec.Template.Annotations = map[string]string{"kubectl.kubernetes.io/restartedAt": "now"}
				d.Spec.Paused = true
				d.Labels["x"] = "y"
				d.Annotations["deployment.kubernetes.io/revision"] = "3"
			})),
			result{Phase: "Running", Message: allReady},
		},
		"the Deployment has another controller": {
			readySnapshot(deployment(func(d *appsv1.Deployment) { setOtherController(d) })),
			result{
				Phase: "Failed", Ready: "NameConflict", Requeue: time.Minute,
				Message: `Deployment "qwen" already exists and is controlled by Rollout "web"; delete it, or use another name for the VLLMService`,
				Others:  map[string]string{"DeploymentReady": "NameConflict", "Available": "ReplicasNotReady"},
			},
		},
		"the Service has another controller: the HTTPRoute is deleted": {
			readySnapshot(func(s *Snapshot) { setOtherController(s.Route.Service) }),
			result{
				Writes: map[string][]string{"route": {"Delete HTTPRoute"}}, Phase: "Failed", Ready: "NameConflict", Requeue: time.Minute,
				Message: `Service "qwen" already exists and is controlled by Rollout "web"; delete it, or use another name for the VLLMService`,
				Others:  map[string]string{"RouteReady": "NameConflict"},
			},
		},
		"the Service has another controller, and there is no gatewayRef": {
			readySnapshot(func(s *Snapshot) {
				s.VLLMService.Spec.GatewayRef, s.Route.Ref, s.Route.HTTPRoute = nil, nil, nil
				setOtherController(s.Route.Service)
			}),
			result{
				Phase: "Failed", Ready: "NameConflict", Requeue: time.Minute,
				Message: `Service "qwen" already exists and is controlled by Rollout "web"; delete it, or use another name for the VLLMService`,
			},
		},
		"the ServiceMonitor has another controller: the VLLMService is Ready": {
			readySnapshot(func(s *Snapshot) { setOtherController(s.ServiceMonitor) }),
			result{
				Phase: "Running", Message: allReady, Requeue: time.Minute,
				Others: map[string]string{"MonitoringReady": "NameConflict"},
			},
		},
		"the CRD of ServiceMonitor is not installed: the VLLMService is Ready": {
			readySnapshot(func(s *Snapshot) { s.ServiceMonitorInstalled, s.ServiceMonitor = false, nil }),
			result{Phase: "Running", Message: allReady, Others: map[string]string{"MonitoringReady": "PrometheusOperatorNotInstalled"}},
		},
		"monitoring was disabled: the ServiceMonitor is deleted": {
			readySnapshot(func(s *Snapshot) { s.VLLMService.Spec.Monitoring.Enabled = false }),
			result{Writes: map[string][]string{"monitoring": {"Delete ServiceMonitor"}}, Phase: "Running", Message: allReady},
		},
		"monitoring was disabled: a ServiceMonitor with another controller is kept": {
			readySnapshot(func(s *Snapshot) { s.VLLMService.Spec.Monitoring = nil; setOtherController(s.ServiceMonitor) }),
			result{Phase: "Running", Message: allReady},
		},
		"the operator's defaults in a ServiceMonitor are kept": {
			readySnapshot(func(s *Snapshot) {
				spec := s.ServiceMonitor.Object["spec"].(map[string]any)
				spec["jobLabel"] = "x"
				spec["endpoints"].([]any)[0].(map[string]any)["scheme"] = "http"
			}),
			result{Phase: "Running", Message: allReady},
		},
		"a user changed the ServiceMonitor": {
			readySnapshot(func(s *Snapshot) {
				spec := s.ServiceMonitor.Object["spec"].(map[string]any)
				spec["endpoints"] = append(spec["endpoints"].([]any), map[string]any{"port": "x"})
			}),
			result{Writes: map[string][]string{"monitoring": {"Update ServiceMonitor"}}, Phase: "Running", Message: allReady},
		},
		"the claim is not bound": {
			readySnapshot(func(s *Snapshot) { s.PVC.Status.Phase = "" }),
			result{
				Phase: "Running", Ready: "PVCNotBound",
				Message: `PersistentVolumeClaim "models" is not bound to a volume yet (phase "Pending")`,
				Others:  map[string]string{"StorageReady": "PVCNotBound"},
			},
		},
		"the claim has lost its volume": {
			readySnapshot(func(s *Snapshot) { s.PVC.Status.Phase = corev1.ClaimLost }),
			result{
				Phase: "Failed", Ready: "PVCLost", Message: `PersistentVolumeClaim "models" has lost its volume; restore the volume, or recreate the claim`,
				Others: map[string]string{"StorageReady": "PVCLost"},
			},
		},
		"the Gateway does not exist: the phase is Running": {
			readySnapshot(func(s *Snapshot) { s.Route.Gateway = nil }),
			result{
				Writes: map[string][]string{"route": {"Delete HTTPRoute"}}, Phase: "Running", Ready: "GatewayNotFound", Requeue: time.Minute,
				Message: "Gateway team/llm does not exist; create it, or correct gatewayRef.name and gatewayRef.namespace",
				Others:  map[string]string{"RouteReady": "GatewayNotFound"},
			},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			p := Compute(tc.in, now)
			got := result{Writes: writes(p), Phase: p.Status.Phase, Message: p.Status.Message, Requeue: p.RequeueAfter}
			for _, c := range p.Status.Conditions {
				switch {
				case c.Status == metav1.ConditionTrue:
				case c.Type == v1alpha1.ConditionReady:
					got.Ready = c.Reason
				default:
					if got.Others == nil {
						got.Others = map[string]string{}
					}
					got.Others[c.Type] = c.Reason
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("Compute (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(p, Compute(tc.in, now)); diff != "" {
				t.Errorf("a second Compute differs:\n%s", diff)
			}
		})
	}
}
