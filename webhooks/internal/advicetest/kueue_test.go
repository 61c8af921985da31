package advicetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// kueueSettings describe Kueue's installation.
type kueueSettings struct {
	// Enabled is the chart value kueue.enabled.
	Enabled, Installed, Down bool
	// Topology is true if the flavors use topology-aware scheduling.
	Topology, NoRecoveryTimeout  bool
	LocalQueues, PriorityClasses []string
}

const (
	withKueue        = `cluster.kueue: {enabled: true, installed: true, localQueues: [team], priorityClasses: [high]}`
	defaultScheduler = `spec.schedulerName: default-scheduler`
	noQueue          = `metadata.labels: null`
	// queued puts a ModelServing in a working queue.
	queued = withKueue + `, ` + defaultScheduler + `, metadata.labels: {` + kueue.LabelQueue + `: team}`
)

func inQueue(name string) string { return `metadata.labels: {` + kueue.LabelQueue + `: ` + name + `}` }

func withPriority(class string) string {
	return `metadata.labels: {` + kueue.LabelQueue + `: team, ` + kueue.LabelPriorityClass + `: ` + class + `}`
}

// rolesWithWorkers returns the edit for that many roles, each of which needs two PodSets.
func rolesWithWorkers(count int) string {
	const pod = `{spec: {containers: [{name: server, image: llm}]}}`
	var roles []string
	for i := range count {
		roles = append(roles, fmt.Sprintf(`{name: r%d, workerReplicas: 1, entryTemplate: %s, workerTemplate: %[2]s}`, i, pod))
	}
	return `spec.gatewayRef: null, spec.replicas: 1, roles: [` + strings.Join(roles, ", ") + `]`
}

var kueueEntries = []entry{
	{
		rule: "kueue-volcano", given: given(modelServing, withKueue, inQueue("team")), harm: quotaFails, because: "outside the quota",
		advice: ways{`set schedulerName to default-scheduler`: defaultScheduler, `remove the label`: noQueue},
	},
	{
		rule: "kueue-ignored", given: given(modelServing, inQueue("team")), update: withKueue + `, container.args.+: --seed=1`,
		harm: quotaFails, because: "outside the quota",
		advice: ways{`set schedulerName to default-scheduler`: defaultScheduler, `remove the label`: noQueue},
	},
	{
		rule: "kueue-name", given: given(modelServing, queued, inQueue("Team_A")), harm: quotaFails, because: `no LocalQueue "Team_A"`,
		advice: ways{`use the name of an existing LocalQueue`: inQueue("team"), `remove the label`: noQueue},
	},
	{
		rule: "kueue-pod-sets", given: given(modelServing, queued, rolesWithWorkers(10)), harm: quotaFails, because: "20 PodSets",
		advice: ways{
			`use fewer roles`: rolesWithWorkers(9),
			`setting them to 0 in gangPolicy.minRoleReplicas`: `gang: {r0: 1, r1: 1, r2: 1, r3: 1, r4: 1, r5: 1, r6: 1, r7: 1, r8: 1, r9: 0}`,
		},
	},
	{
		rule: "kueue-node-name", given: given(modelServing, queued, `pod.nodeName: gpu-1`), harm: doesNotRun, because: "schedulingGates",
		advice: ways{`nodeSelector`: `pod.nodeName: null, pod.nodeSelector: {kubernetes.io/hostname: gpu-1}`},
	},
	{
		rule: "kueue-metadata", given: given(modelServing, queued, `role.entryTemplate.metadata.labels: {`+kueue.LabelGroup+`: mine}`),
		harm: templateIsLost, because: kueue.LabelGroup,
		advice: ways{`remove it`: `role.entryTemplate.metadata: null`},
	},
	{
		rule: "kueue-disabled", given: given(modelServing, queued, `cluster.kueue.enabled: false`), harm: quotaFails, because: "outside the quota",
		advice: ways{`set the chart value kueue.enabled to true`: withKueue, `remove the label`: noQueue},
	},
	{
		rule: "kueue-not-installed", given: given(vllmService, withKueue, inQueue("team"), `cluster.kueue.installed: false`),
		harm: quotaFails, because: "nothing removes the gate",
		advice: ways{`install Kueue`: withKueue, `remove the label`: noQueue},
	},
	{
		rule: "kueue-down", given: given(modelServing, queued, `cluster.kueue.down: true`), harm: quotaFails, because: "nothing removes the gate",
		advice: ways{`check that Kueue is running`: withKueue},
	},
	{
		rule: "kueue-queue-not-found", given: given(modelServing, queued, inQueue("gold")), harm: quotaFails, because: `no LocalQueue "gold"`,
		advice: ways{`create LocalQueue "gold"`: `cluster.kueue.localQueues.+: gold`, `or choose one`: inQueue("team")},
	},
	{
		rule: "kueue-priority-class-not-found", given: given(modelServing, queued, withPriority("top")), harm: quotaFails, because: `no WorkloadPriorityClass "top"`,
		advice: ways{`create WorkloadPriorityClass "top"`: `cluster.kueue.priorityClasses.+: top`, `or choose one`: withPriority("high")},
	},
	{
		rule: "kueue-running-replicas", given: given(modelServing, withKueue, defaultScheduler), update: inQueue("team"),
		harm: quotaFails, because: "outside the quota",
		stays: ways{`run kubectl gangway restart`: `role.entryTemplate.metadata.annotations: {` + podmeta.AnnotationRestartedAt + `: now}`},
	},
	{
		rule: "kueue-shared-timeout", given: given(modelServing, queued, `role.replicas: 3`), harm: timeoutStopsReadyReplicas, because: "3 replicas",
		advice: ways{
			`set gangPolicy.minRoleReplicas to {server: 1}`:           `gang: {server: 1}`,
			`give each role one replica and scale with spec.replicas`: `role.replicas: 1, spec.replicas: 6`,
		},
		stays: ways{`recoveryTimeout to 0s`: `cluster.kueue.noRecoveryTimeout: true`},
	},
	{
		rule: "kueue-rollout-quota", given: given(modelServing, queued), update: `container.resources.limits: {cpu: "2"}`,
		harm: rolloutReleasesQuota, because: "another PodSet",
		advice: ways{`in rolloutStrategy.rollingUpdateConfiguration, ` + surge: `limits: {maxSurge: 1, maxUnavailable: 0}`},
	},
	{
		rule: "kueue-rollout-quota", given: given(modelServing, queued, byRoles), update: `pod.nodeSelector: {pool: new}`,
		harm: rolloutReleasesQuota, because: "another PodSet",
		advice: ways{`in this role, ` + surge: `role.maxSurge: 1, role.maxUnavailable: 0`},
	},
	{
		rule: "kueue-rollout-quota", given: given(vllmService, withKueue, withPriority("high")), update: `spec.engineArgs.maxNumSeqs: 16`,
		harm: rolloutReleasesQuota, because: "its own Workload",
		advice: ways{`in strategy.rollingUpdate, ` + surge: `spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}`},
	},
	{
		rule: "kueue-pod-quota", given: given(vllmService, withKueue, inQueue("team")), harm: replacementQueuesLast, because: "behind the waiting jobs",
		advice: ways{`set this label to a WorkloadPriorityClass`: withPriority("high"), `use a ModelServing`: modelServing + `, ` + queued},
	},
	{
		rule: "kueue-topology-scale-down", given: given(modelServing, queued, `cluster.kueue.topology: true, role.replicas: 4, spec.replicas: 4`), update: `role.replicas: 2`,
		harm: nodesStayReserved, because: "2 of its 4",
		advice: ways{`scale with spec.replicas instead`: `role.replicas: 4, spec.replicas: 2`},
	},
}

func (k kueueSettings) scheduler() kueue.Scheduler {
	return kueue.Scheduler{Enabled: k.Enabled, Served: k.Enabled && k.Installed}
}

// workloads returns the Workloads that Kueue admits for the Pod groups of a model.
func (w *world) workloads() (all []kueue.Workload) {
	for _, pod := range w.deploy("model").pods {
		name, podSet := kueue.API.GangOf(pod), pod.Annotations[kueue.Prefix+"role-hash"]
		if name == "" {
			continue
		}
		i := slices.IndexFunc(all, func(o kueue.Workload) bool { return o.Name == name })
		if i < 0 {
			i, all = len(all), append(all, kueue.Workload{Name: name})
		}
		sets := &all[i].Spec.PodSets
		j := slices.IndexFunc(*sets, func(set kueue.PodSet) bool { return set.Name == podSet })
		if j < 0 {
			j, *sets = len(*sets), append(*sets, kueue.PodSet{Name: podSet})
		}
		(*sets)[j].Count++
		if w.settings().Kueue.Topology {
			all[i].Status.Admission.PodSetAssignments = []kueue.PodSetAssignment{{Name: podSet, TopologyAssignment: &struct{}{}}}
		}
	}
	return all
}

// timeoutStopsReadyReplicas fails if one Pod that stays unready would get other replicas evicted.
func timeoutStopsReadyReplicas(w *world) error {
	if n := kueue.MostReplicas(w.workloads(), "server"); n > 1 && !w.settings().Kueue.NoRecoveryTimeout {
		return fmt.Errorf("%d replicas share a Workload", n)
	}
	return nil
}

// rolloutReleasesQuota fails if an update stops a replica whose successor has to queue.
func rolloutReleasesQuota(w *world) error {
	d := w.deploy("model")
	switch {
	case d.workload != nil && d.workload.Spec.Strategy.RollingUpdate.MaxUnavailable.IntValue() > 0:
		return errors.New("a Pod stops first, and its successor gets its own Workload")
	case d.workload == nil && d.forecast.MinAvailable < d.forecast.Desired && w.workloads()[0].Spec.PodSets[0] != w.running.workloads()[0].Spec.PodSets[0]:
		return errors.New("a replica stops first, and its successor has another PodSet")
	}
	return nil
}

// replacementQueuesLast fails if the replacement of a deleted Pod has neither the old Pod's Workload nor a priority.
func replacementQueuesLast(w *world) error {
	return inEachPod(func(_ *world, pod *corev1.Pod) error {
		if pod.Labels[kueue.LabelGroup] == "" && pod.Labels[kueue.LabelPriorityClass] == "" {
			return errors.New("its replacement queues behind the waiting jobs")
		}
		return nil
	})(w)
}

// nodesStayReserved fails if a Workload with a topology assignment outlives some of its Pods.
func nodesStayReserved(w *world) error {
	if left, admitted := kueue.MostReplicas(w.workloads(), "server"), kueue.MostReplicas(w.running.workloads(), "server"); left < admitted {
		return fmt.Errorf("a Workload uses %d of its %d nodes", left, admitted)
	}
	return nil
}

// addKueue gives admission what the webhook would find out about Kueue.
func (w *world) addKueue(s *validating.ClusterState, model client.Object) {
	k := w.settings().Kueue
	class := model.GetLabels()[kueue.LabelPriorityClass]
	s.Kueue = &kueue.ForAdmission{
		Enabled: k.Enabled, IsMissing: !k.Installed,
		LacksQueue: !slices.Contains(k.LocalQueues, kueue.QueueOf(model)), LacksPriorityClass: class != "" && !slices.Contains(k.PriorityClasses, class),
	}
	if k.Enabled && w.running != nil {
		s.Kueue.Admitted = w.running.workloads()
	}
	if k.Down {
		s.PodTemplates = append(s.PodTemplates, validating.PodTemplateResult{
			Paths: []string{"spec.template.roles[0].entryTemplate"}, NotChecked: `failed calling webhook "mpod.kb.io": failed to call webhook: connection refused`,
		})
	}
}

// quotaFails returns an error if a Pod of a model with the queue label escapes Kueue, or if Kueue cannot admit it.
func quotaFails(w *world) error {
	k, queue, podSets := w.settings().Kueue, kueue.QueueOf(w.object("model")), map[string]sets.Set[string]{}
	err := inEachPod(func(_ *world, pod *corev1.Pod) error {
		switch class := pod.Labels[kueue.LabelPriorityClass]; {
		case kueue.QueueOf(pod) != queue:
			return errors.New("it runs outside the quota")
		case !kueue.HasGate(&pod.Spec):
			return nil
		case !k.Installed || k.Down:
			return errors.New("nothing removes the gate")
		case !slices.Contains(k.LocalQueues, queue):
			return fmt.Errorf("there is no LocalQueue %q", queue)
		case class != "" && !slices.Contains(k.PriorityClasses, class):
			return fmt.Errorf("there is no WorkloadPriorityClass %q", class)
		}
		group := pod.Labels[kueue.LabelGroup]
		podSets[group] = sets.New(pod.Annotations[kueue.Prefix+"role-hash"]).Union(podSets[group])
		return nil
	})(w)
	for group, names := range podSets {
		if len(names) > kueue.MaxPodSets {
			err = errors.Join(err, fmt.Errorf("the Workload %s has %d PodSets", group, len(names)))
		}
	}
	return err
}
