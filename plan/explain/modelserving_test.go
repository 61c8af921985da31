package explain_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
)

// model returns a ModelServing with groups of one Pod for each replica of role a.
func model(groups, replicas int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").Replicas(groups).Role(gangwaytesting.MakeRole("a").Replicas(replicas).Obj())
}

func TestModelServing(t *testing.T) {
	for name, tc := range map[string]struct {
		ms     *gangwaytesting.ModelServingWrapper
		change func(*fixture.Fixture)
		want   string
	}{
		"everything is as the spec wants": {
			ms: model(2, 1), change: func(*fixture.Fixture) {},
			want: `ModelServing "ms" is Ready: 2 of 2 ServingGroups are available`,
		},
		"a rollout waits for a model that loads": {
			ms: model(3, 1),
			change: func(f *fixture.Fixture) {
				f.SetImage("registry.example/llm:2")
				f.Reconcile() // deletes ms-2
				f.Reconcile() // creates it
				f.Pod("ms-2-a-0-0").Starting(f.Now)
				f.Now = f.Now.Add(40 * time.Second)
				f.AddEvent(f.Pod("ms-2-a-0-0").Obj(), "Pod", "spec.containers{server}", "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 503")
			},
			want: `
				ModelServing "ms" is not Ready: the rollout is waiting for ServingGroup "ms-2" to become available; 1 of 3 ServingGroups are at revision ms-HASH
				ServingGroup ms-2: not available
				  why: Pod "ms-2-a-0-0": its containers are not Ready yet (for 40s): Readiness probe failed: HTTP probe failed with statuscode: 503
				  next: waits for the Pods to become Ready; large models can take a long time to load
				ServingGroup ms-0, ms-1: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: waits for ServingGroup ms-2 to serve, because 2 of 3 must be serving (maxUnavailable) | replaces the ServingGroup
			`,
		},
		"a container will not be restarted": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				pod := f.Pod("ms-0-a-0-0").NotReady(f.Now)
				pod.Spec.RestartPolicy = corev1.RestartPolicyNever
				pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}
			},
			want: `
				ModelServing "ms" is not Ready: Pod "ms-0-a-0-0", container "server" terminated and will not be restarted: exit code 1
				ServingGroup ms-0: not available
				  why: Pod "ms-0-a-0-0", container "server" terminated and will not be restarted: exit code 1
				  why: role replica a-0 was recreated 0s ago after a failure
				  next: | deletes 1 Pod, because a Pod failed (recoveryPolicy)
			`,
		},
		"a Pod cannot stop": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.Nodes = map[string]*corev1.Node{f.Pod("ms-0-a-0-0").Terminating(f.Now).Spec.NodeName: {}}
				f.Now = f.Now.Add(time.Minute)
			},
			want: `
				ModelServing "ms" is not Ready: ServingGroup "ms-1": role replica a-0 is being recreated after a failure
				ModelServing ms: Pods are stuck terminating
				  why: Pod "ms-0-a-0-0" is stuck in Terminating: the kubelet of node "node-0" has not stopped it; their replacements use different names
				  advice: repair or restart the node; Gangway does not force delete these Pods, because they may still be using GPUs
				ServingGroup ms-1: not available
				  why: ServingGroup "ms-1": role replica a-0 is being recreated after a failure
				  why: role replica a-0 was recreated 0s ago after a failure
				  next: | creates 1 PodGroup and 1 Pod, because the spec requires it
				ServingGroup ms-0: being deleted
				  why: a replacement replica took over, or the replacement is no longer needed
				  next: | deletes 1 PodGroup, because a replacement replica took over, or the replacement is no longer needed
			`,
		},
		"a scale-down waits for the Gateway": {
			ms: model(2, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "route", "30")
				gangwaytesting.ChangeSpec(f.ModelServing, "replicas", "1")
				f.Route.HTTPRoute = gangwaytesting.ReportedRoute(f.ModelServing, &podreport.Report{})
			},
			want: `
				ModelServing "ms" is Ready: 2 of 2 ServingGroups are available
				ModelServing ms: about to scale down
				  why: waiting for the Gateway to report which replicas are unresponsive and which are the least busy
				  next: waits for the Gateway to respond, for at most 10s
			`,
		},
		"a scale-down waits for requests": {
			ms: model(2, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "route", "30")
				gangwaytesting.ChangeSpec(f.ModelServing, "replicas", "1")
				f.Pod("ms-0-a-0-0").Labels[names.LabelServing] = names.EntryValue
				question := metav1.Condition{Type: podreport.ConditionScaleDownPending, LastTransitionTime: metav1.NewTime(f.Now.Add(-time.Hour))}
				f.ModelServing.Status.Conditions = append(f.ModelServing.Status.Conditions, question)
				entry := f.Pod("ms-1-a-0-0").Obj()
				metav1.SetMetaDataAnnotation(&entry.ObjectMeta, podreport.AnnotationServedUntil, f.Now.Add(-2*time.Minute).Format(time.RFC3339))
				f.Route.HTTPRoute = gangwaytesting.ReportedRoute(f.ModelServing, &podreport.Report{Time: f.Now, Draining: map[string]int{podreport.DrainKey(entry): 3}})
			},
			want: `
				ModelServing "ms" is Ready: 1 of 1 ServingGroups are available
				ServingGroup ms-1: being deleted
				  why: spec.replicas is 1
				  next: waits for 3 open requests on ms-1-a-0-0 to finish, for at most another 8m (gatewayRef.maxDrainSeconds) | deletes the remaining Pods
			`,
		},
		"a notice surges": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "maxSurge", "1")
				node := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}}}}
				node.Name = f.Pod("ms-0-a-0-0").Spec.NodeName
				f.Nodes = map[string]*corev1.Node{node.Name: node}
				f.Converge()
			},
			want: `
				ModelServing "ms" is Ready: 2 of 1 ServingGroups are available
				Node node-0: about to be terminated
				  why: the taint karpenter.sh/disrupted is a termination notice
				  why: it hosts Pods ms-0-a-0-0 and ms-1-a-0-0
				  advice: check that other nodes have capacity for the replacements: kubectl gangway gpus
				ServingGroup ms-1: added as a replacement
				  why: node node-0 has the taint karpenter.sh/disrupted, and the model sets maxSurge
				  next: waits for the replacement to serve and the replica on node node-0 to stop; if that replica keeps its node, the replacement is deleted | keeps the ServingGroup and deletes the replica that it replaces
			`,
		},
		"a replacement serves in place of a replica on a terminating node": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "maxSurge", "1")
				f.Pod("ms-0-a-0-0").Spec.NodeName = "spot"
				node := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}}}}
				node.Name, f.Nodes = "spot", map[string]*corev1.Node{"spot": node}
				f.Converge()
				metav1.SetMetaDataAnnotation(&f.Pod("ms-0-a-0-0").ObjectMeta, podreport.AnnotationStandby, names.EntryValue)
			},
			want: `
				ModelServing "ms" is Ready: 2 of 1 ServingGroups are available
				Node spot: about to be terminated
				  why: the taint karpenter.sh/disrupted is a termination notice
				  why: it hosts Pod ms-0-a-0-0
				  why: a replacement is serving, so new requests no longer go to Pod ms-0-a-0-0
				  why: the standby replica keeps its GPUs, its quota and any stored responses until its capacity is needed
				  advice: to free the node, run kubectl delete pod -n default ms-0-a-0-0, which also discards the stored responses; to keep the node and use the old replica again, remove the taint
				ServingGroup ms-1: added as a replacement
				  why: node spot has the taint karpenter.sh/disrupted, and the model sets maxSurge
				  next: waits for the replacement to serve and the replica on node spot to stop; if that replica keeps its node, the replacement is deleted | keeps the ServingGroup and deletes the replica that it replaces
			`,
		},
		"a drain surges": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "maxSurge", "1")
				node := f.Pod("ms-0-a-0-0").Spec.NodeName
				f.Nodes = map[string]*corev1.Node{node: {Spec: corev1.NodeSpec{Unschedulable: true}}}
				f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: node, Refused: []string{"ms-0-a-0-0"}, Time: metav1.NewTime(f.Now)}}
				f.Converge()
			},
			want: `
				ModelServing "ms" is Ready: 2 of 1 ServingGroups are available
				ServingGroup ms-1: added for a drain
				  why: an eviction was rejected to keep the minimum available, and the model sets maxSurge
				  next: waits for the eviction from node node-0, which is allowed once the replacement is serving; if the node is uncordoned first, the replacement is deleted | keeps the ServingGroup and deletes the replica that it replaces
			`,
		},
		"a minimum above the replicas blocks a drain": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "maxSurge", "1")
				f.ModelServing.Spec.RolloutStrategy.EvictionStrategy = &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable": 2}`)}
				node := f.Pod("ms-0-a-0-0").Spec.NodeName
				f.Nodes = map[string]*corev1.Node{node: {Spec: corev1.NodeSpec{Unschedulable: true}}}
				f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: node, Refused: []string{"ms-0-a-0-0"}, Time: metav1.NewTime(f.Now)}}
				f.Converge()
			},
			want: `
				ModelServing "ms" is Ready: 2 of 1 ServingGroups are available
				ModelServing ms: blocks node drains, even with a replacement replica
				  why: evictionStrategy.minAvailable is 2, but replicas is only 1
				  advice: set that minimum as a percentage, such as "100%" together with maxSurge, or increase replicas; if you use an autoscaler, raise its minReplicas
				ServingGroup ms-1: added for a drain
				  why: an eviction was rejected to keep the minimum available, and the model sets maxSurge
				  next: waits for the eviction from node node-0, which is allowed once the replacement is serving; if the node is uncordoned first, the replacement is deleted | keeps the ServingGroup and deletes the replica that it replaces
			`,
		},
		"an eviction is on its way": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				now := metav1.NewTime(f.Now)
				admitted := []workloadv1alpha1.AdmittedEviction{{Pod: "ms-0-a-0-0", Time: now}}
				f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: "node-0", Admitted: admitted, Time: now}}
				f.Pods = nil
				f.Reconcile()
			},
			want: `
				ModelServing "ms" is not Ready: ServingGroup "ms-0": role replica a-0 is being recreated after a failure
				ServingGroup ms-0: not available
				  why: ServingGroup "ms-0": role replica a-0 is being recreated after a failure
				  why: role replica a-0 was recreated 0s ago after a failure: recreating role replica ms-0/a-0: a Pod of role replica "a-0" was deleted
				  next: at 15:00:12 waits for the API server to finish evicting ms-0-a-0-0, because the eviction would also delete a new Pod with the same name | creates the missing Pods of role replica a-0
				  next: at 15:30:00 | recreates the ServingGroup if the recreated role replica is not Ready by then (progressDeadlineSeconds)
			`,
		},
		"a rollout is frozen at zero": {
			ms: model(2, 1),
			change: func(f *fixture.Fixture) {
				f.SetImage("registry.example/llm:2")
				f.Reconcile()
				gangwaytesting.ChangeSpec(f.ModelServing, "replicas", "0")
				f.Reconcile()
				f.Reconcile()
			},
			want: `
				ModelServing "ms" is Ready: spec.replicas is 0 and no Pods are left
				ModelServing ms: rollout suspended at zero replicas
				  why: the rollout continues when there are ServingGroups; 0 of 0 ServingGroups are at revision ms-HASH
				  advice: scale up, or change the template again to end this rollout
			`,
		},
		"an in-place update waits for the restart": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				gangwaytesting.ChangeSpec(f.ModelServing, "method", "InPlace")
				f.SetImage("registry.example/llm:2")
				f.Reconcile()
			},
			want: `
				ModelServing "ms" is not Ready: the rollout is waiting for ServingGroup "ms-0" to become available; 1 of 1 ServingGroups are at revision ms-HASH
				ServingGroup ms-0: not available
				  why: Pod "ms-0-a-0-0": its role replica is being updated in place
				  next: | updates 1 Pod, because only the images changed (updateMethod InPlace)
				  next: | updates 1 PodGroup, because the current state differs from the spec, or was changed outside Gangway
				  next: waits for the containers to restart and become Ready; after rolloutStrategy.progressDeadlineSeconds, recoveryPolicy applies | completes the in-place update of role replica a-0
			`,
		},
		"a role waits for its dependency": {
			ms: model(1, 2).Role(gangwaytesting.MakeRole("b").Replicas(2).Obj()).Rollout(workloadv1alpha1.RoleRollingUpdate),
			change: func(f *fixture.Fixture) {
				for _, change := range []string{"coordination 50% a b", "image a 2", "image b 2"} {
					gangwaytesting.ChangeSpec(f.ModelServing, strings.Fields(change)...)
				}
				f.Reconcile()
				f.Reconcile()
			},
			want: `
				ModelServing "ms" is not Ready: the rollout is not finished; 0 of 1 ServingGroups are at revision ms-HASH; 1 of 1 ServingGroups are serving
				ServingGroup ms-0: serving, but not available, earlier revision
				  why: Pod "ms-0-b-1-0": it is not scheduled yet (for 0s)
				  next: | updates 1 PodGroup, because the current state differs from the spec, or was changed outside Gangway
				  next: waits for a Ready replica of role b with the new template (roleCoordination.dependencies) | applies the new template to role replica a-0 and role replica a-1
				  next: waits for the old replicas of role a to be replaced (roleCoordination.dependencies) | replaces role replica b-0, the last old replica of its role
			`,
		},
		"a recovery waits for the back-off": {
			ms: model(1, 2),
			change: func(f *fixture.Fixture) {
				f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{{
					Group: "ms-0", RoleID: "a-1", Count: 2, LastRecoveryTime: metav1.NewTime(f.Now.Add(-5 * time.Second)), Revision: f.Revisions[0].Name,
				}}
				f.Pod("ms-0-a-1-0").Failed(f.Now, "Evicted", "The node was low on resource: memory.")
			},
			want: `
				ModelServing "ms" is not Ready: Pod "ms-0-a-1-0" is in phase Failed: Evicted: The node was low on resource: memory.; Pod "ms-0-a-1-0" is in phase Failed Evicted; it will be recreated after the back-off; 1 of 1 ServingGroups are serving
				ServingGroup ms-0: serving, but not available
				  why: Pod "ms-0-a-1-0" is in phase Failed: Evicted: The node was low on resource: memory.
				  why: role replica a-1 was recreated 5s ago after a failure, the 2nd in a row
				  next: at 15:00:15 | recreates role replica a-1, because Pod "ms-0-a-1-0" is in phase Failed Evicted; this is the 3rd recovery in a row
			`,
		},
		"a container has time to become Ready again": {
			ms:     model(1, 1).GraceSeconds(60),
			change: func(f *fixture.Fixture) { f.Pod("ms-0-a-0-0").Restarted(f.Now.Add(-20 * time.Second)) },
			want: `
				ModelServing "ms" is not Ready: Pod "ms-0-a-0-0", container "server": exit code 1: Error; container "server" of Pod "ms-0-a-0-0" restarted; it will be recreated after the grace period
				ServingGroup ms-0: not available
				  why: Pod "ms-0-a-0-0", container "server": exit code 1: Error
				  next: at 15:00:40 | recreates role replica a-0, unless its Pods are Ready again by then (restartGracePeriodSeconds)
				  advice: read its logs: kubectl logs ms-0-a-0-0 -c server --previous
			`,
		},
		"a gang does not fit": {
			ms: model(1, 2),
			change: func(f *fixture.Fixture) {
				for _, name := range []string{"ms-0-a-0-0", "ms-0-a-1-0"} {
					w := f.Pod(name)
					w.Spec.NodeName, w.Status = "", corev1.PodStatus{Phase: corev1.PodPending}
				}
				gangtest.PodGroups(f.Gangs)[0].Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
					Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "2/2 tasks in gang unschedulable",
				}}
			},
			want: `
				ModelServing "ms" is not Ready: ServingGroup "ms-0": 0 of the 2 Pods that its gang requires are scheduled: Volcano reports insufficient capacity in the cluster or in the queue
				ServingGroup ms-0: not available
				  why: ServingGroup "ms-0": 0 of the 2 Pods that its gang requires are scheduled: Volcano reports insufficient capacity in the cluster or in the queue
				  next: waits for the scheduler to place all required Pods of the gang
				  advice: add nodes, free up resources, or lower the resource requests
			`,
		},
		"a paused rollout": {
			ms:     model(2, 1).Paused(true),
			change: func(f *fixture.Fixture) { f.SetImage("registry.example/llm:2") },
			want: `
				ModelServing "ms" is Ready: 2 of 2 ServingGroups are available
				ServingGroup ms-0, ms-1: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: waits for the rollout to be resumed (spec.rolloutStrategy.paused) | replaces the ServingGroup
			`,
		},
		"a partition protects some ServingGroups": {
			ms:     model(3, 1).Partition("2"),
			change: func(f *fixture.Fixture) { f.SetImage("registry.example/llm:2") },
			want: `
				ModelServing "ms" is not Ready: the rollout is waiting for ServingGroup "ms-2" to become available; 0 of 3 ServingGroups are at revision ms-HASH
				ServingGroup ms-0, ms-1: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: waits for the partition to be lowered | replaces the ServingGroup
				ServingGroup ms-2: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: | deletes 1 Pod and 1 PodGroup, because the template changed
			`,
		},
		"a rollout of roles": {
			ms:     model(1, 3).Rollout(workloadv1alpha1.RoleRollingUpdate),
			change: func(f *fixture.Fixture) { f.SetImage("registry.example/llm:2") },
			want: `
				ModelServing "ms" is not Ready: the rollout is not finished; 0 of 1 ServingGroups are at revision ms-HASH; 1 of 1 ServingGroups are serving
				ServingGroup ms-0: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: | deletes 1 Pod, because the template changed
				  next: | updates 1 PodGroup, because the current state differs from the spec, or was changed outside Gangway
				  next: waits for role replica a-2 to be available (the role's maxUnavailable) | replaces role replica a-0 and role replica a-1
			`,
		},
		"ServingGroups are deleted, and a node does not respond": {
			ms: model(3, 1),
			change: func(f *fixture.Fixture) {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Replicas = ptr.To[int32](1) })
				f.Pod("ms-2-a-0-0").Terminating(f.Now.Add(-10 * time.Second))
			},
			want: `
				ModelServing "ms" is Ready: 1 of 1 ServingGroups are available
				ServingGroup ms-1: being deleted
				  why: spec.replicas is 1
				  next: | deletes 1 Pod and 1 PodGroup, because the spec requires fewer replicas
				ServingGroup ms-2: being deleted
				  why: spec.replicas is 1
				  next: | deletes 1 PodGroup, because the spec requires fewer replicas
				  next: waits for the containers of ms-2-a-0-0 to stop
				  next: at 15:00:20 | force deletes ms-2-a-0-0 if the node does not respond by then
			`,
		},
		"a ResourceQuota rejects Pods": {
			ms: model(3, 1),
			change: func(f *fixture.Fixture) {
				f.RemovePod("ms-1-a-0-0")
				f.RemovePod("ms-2-a-0-0")
				f.ModelServing.Status.Roles[0].Replicas = 1
				for i := range f.ModelServing.Status.Conditions {
					switch c := &f.ModelServing.Status.Conditions[i]; c.Type {
					case workloadv1alpha1.ConditionReady:
						c.Status, c.Reason, c.Message = "False", "CreateFailed", `Pod "ms-1-a-0-0": exceeded quota: pods`
					case workloadv1alpha1.ConditionProgressing:
						c.Reason = "QuotaExceeded"
					}
				}
			},
			want: `
				ModelServing "ms" is not Ready: Pod "ms-1-a-0-0": exceeded quota: pods
				ModelServing ms: the API server rejects its objects
				  why: Pod "ms-1-a-0-0": exceeded quota: pods
				  next: | retries with a back-off, at least once a minute
				  advice: raise the quota, or lower replicas to 1
				ServingGroup ms-1: not available
				  why: some of its Pods do not exist yet
				  next: | creates 1 Pod, because the spec requires it
				ServingGroup ms-2: not available
				  why: some of its Pods do not exist yet
				  next: waits for the model's more important Pods to be created, because a ResourceQuota limits the number of Pods | creates the missing Pods
			`,
		},
		"the ControllerRevision of a protected ServingGroup was deleted": {
			ms: model(1, 1).Partition("1"),
			change: func(f *fixture.Fixture) {
				f.SetImage("registry.example/llm:2")
				f.Reconcile()
				f.Revisions = f.Revisions[1:]
			},
			want: `
				ModelServing "ms" is Ready: 1 of 1 ServingGroups are available
				ServingGroup ms-0: earlier revision
				  why: it is at revision ms-HASH, but the desired revision is ms-HASH
				  next: waits for the deleted ControllerRevision ms-HASH to be restored, or for a rollout that is allowed to replace the ServingGroup (partition, paused) | can create Pods in the ServingGroup again
			`,
		},
		"no replica of Gangway runs": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ModelServing.Generation++
				f.Leader = &coordinationv1.Lease{
					Namespace: "gangway-system", Name: "gangway",
					Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(f.Now.Add(-10 * time.Minute)))},
				}
			},
			want: `
				ModelServing "ms" is Ready: 1 of 1 ServingGroups are available
				Gangway: not running
				  why: no manager replica has renewed Lease gangway-system/gangway for 10m, so Gangway is not making any changes
				  advice: check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway
			`,
		},
		"no replica of Gangway has ever run": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ModelServing.Status.ObservedGeneration--
				f.Leader = &coordinationv1.Lease{}
			},
			want: `
				ModelServing "ms" is Ready: 1 of 1 ServingGroups are available
				Gangway: not running
				  why: no manager replica holds the leader election Lease, so Gangway is not making any changes
				  advice: check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway
			`,
		},
		"a change that is not processed yet": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Replicas = ptr.To[int32](6) })
				f.ModelServing.Status.ObservedGeneration--
			},
			want: `
				ModelServing "ms" is not Ready: ServingGroup "ms-1" is being created
				Gangway: the latest spec change has not been processed yet
				  why: status.observedGeneration is 1, but metadata.generation is 2
				  next: | processes the change
				  advice: if this takes longer than a few seconds, check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway
				ServingGroup ms-1, ms-2, ms-3, ms-4, ms-5: not available
				  why: some of its Pods do not exist yet
				  next: | creates 1 PodGroup and 1 Pod, because the spec requires it
			`,
		},
		"the ModelServing is being deleted": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ModelServing.DeletionTimestamp = new(metav1.NewTime(f.Now.Add(-time.Minute)))
			},
			want: `
				ModelServing "ms" is being deleted
				ModelServing ms: being deleted
				  why: it was deleted 60s ago
				  why: it still has 1 Pod
				  next: waits for the Kubernetes garbage collector to delete the objects that it owns
			`,
		},
		"an invalid spec": {
			ms: model(1, 1),
			change: func(f *fixture.Fixture) {
				f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Template.Roles[0].WorkerReplicas = 1 })
			},
			want: `
				ModelServing "ms" is not Ready: spec.template.roles[a].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0
				ModelServing ms: invalid spec, so Gangway makes no changes
				  why: spec.template.roles[a].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0
				  advice: correct the field shown in the message
			`,
		},
		"Volcano is not installed, and the Gateway does not exist": {
			ms: model(1, 1).GatewayRef("gw", "http", "llm.example.local"),
			change: func(f *fixture.Fixture) {
				f.Schedulers.Volcano.Support.PodGroups, f.Gangs, f.Route.Installed = false, nil, true
			},
			want: `
				ModelServing "ms" is not Ready: GatewayNotFound: Gateway default/gw does not exist; create it, or correct gatewayRef.name and gatewayRef.namespace
				ModelServing ms: no gang scheduling
				  why: the CRD podgroups.scheduling.volcano.sh is not installed, so Pods are created without gang scheduling; install Volcano, or set schedulerName to another scheduler
				ModelServing ms: route not ready
				  why: Gateway default/gw does not exist; create it, or correct gatewayRef.name and gatewayRef.namespace
				  next: | creates 1 Service, because the spec has a gatewayRef
			`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, tc.ms).Converge()
			tc.change(f)
			got := format(explain.ModelServing(f.Snapshot, f.Observed))
			if diff := cmp.Diff(trim(tc.want), got); diff != "" {
				t.Errorf("answer (-want +got):\n%s\n%s", diff, got)
			}
		})
	}
}

// trim removes the indentation of an expected text.
func trim(text string) string {
	return strings.ReplaceAll(strings.TrimSpace(text), "\n\t\t\t\t", "\n")
}

// hash matches the names of ControllerRevisions.
var hash = regexp.MustCompile(`\bms-[0-9a-f]{6,}\b`)

// format returns an answer with one line for each part.
func format(a explain.Answer) string {
	lines := []string{a.Summary}
	for _, f := range a.Findings {
		lines = append(lines, strings.TrimSpace(f.Subject+" "+strings.Join(f.Names, ", "))+": "+f.State)
		for _, why := range f.Why {
			lines = append(lines, "  why: "+why)
		}
		for _, s := range f.Next {
			line := "  next:"
			if s.At != nil {
				line += " at " + s.At.UTC().Format(time.TimeOnly)
			}
			if s.WaitsFor != "" {
				line += " waits for " + s.WaitsFor
			}
			if s.Action != "" {
				line += " | " + s.Action
			}
			lines = append(lines, line)
		}
		if f.Advice != "" {
			lines = append(lines, "  advice: "+f.Advice)
		}
	}
	return hash.ReplaceAllString(strings.Join(lines, "\n"), "ms-HASH")
}
