package advicetest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
)

const (
	queueAnnotation = `metadata.annotations: {scheduling.volcano.sh/queue-name: `
	topology        = `container.resources.requests.cpu: "1", spec.template.networkTopology.groupPolicy: `
	// withWorkers needs no plugin, because its image is not that of an engine.
	withWorkers = `role.workerReplicas: 1, container: {name: server, image: llm}`
	worker      = `role.workerTemplate: {spec: {containers: [{name: server, image: llm}]}}`
)

// nameOf returns the edit for a name of so many characters. With 50, the first ten groups have Pods with names of 63.
func nameOf(length int) string { return "metadata.name: " + strings.Repeat("a", length) }

// withVGPUs configures Volcano to assign vGPUs.
const withVGPUs = `cluster.volcanoPlugins.+: "deviceshare, arguments: {deviceshare.VGPUEnable: true}"`

var modelServingEntries = []entry{
	{
		rule: "name", given: given(modelServing, `metadata.name: 3.1-llama`), harm: doesNotRun, because: `Service "3.1-llama" is invalid: metadata.name`,
		advice: ways{`rename it, for example to "m3-1-llama"`: `metadata.name: m3-1-llama`},
	},
	{
		rule: "name-length", given: given(modelServing, withWorkers, worker, nameOf(51)), harm: doesNotRun, because: "63",
		advice: ways{`remove 1 character from this name`: nameOf(50), `or from the role's name "server"`: `role.name: serve`},
	},
	{
		rule: "replacement-name-length", given: given(modelServing, withWorkers, worker, nameOf(50), defaultScheduler, `spec.replicas: 6`), harm: stuckPodsAreNotReplaced, because: "63",
		advice: ways{`remove 1 character from this name`: nameOf(49), `or from the role's name "server"`: `role.name: serve`},
	},
	{
		rule: "scale-name-length", given: given(modelServing, withWorkers, worker, nameOf(50)), update: `cluster.scales: true, spec.replicas: 11`, harm: doesNotRun, because: "63",
		advice: ways{`use at most 10 replicas`: `spec.replicas: 10`},
	},
	{
		rule: "roles", given: given(modelServing, `roles: []`), harm: doesNotRun, because: "role",
		advice: ways{`add a role`: `roles.+: {name: server, entryTemplate: ` + vllmTemplate + `}`},
	},
	{
		rule: "role-name", given: given(modelServing, `role.name: Prefill`), harm: doesNotRun, because: "Prefill",
		advice: ways{`rename it, for example to "prefill"`: `role.name: prefill`},
	},
	{
		rule: "role-unique", given: given(modelServing, twoRoles, `role2.name: prefill`), harm: doesNotRun, because: "prefill",
		advice: ways{`rename it`: `role2.name: second`, `remove it and increase the replicas of spec.template.roles[0]`: `role2: null, role.replicas: 4`},
	},
	{
		rule: "negative", given: given(modelServing, `spec.replicas: -1`), harm: doesNotRun, because: "0 Pods",
		advice: ways{`a positive number`: `spec.replicas: 2`},
	},
	{
		rule: "progress-deadline", given: given(modelServing, `spec.template.progressDeadlineSeconds: 0`), harm: doesNotRun, because: "progressDeadlineSeconds",
		advice: ways{`use a positive number`: `spec.template.progressDeadlineSeconds: 60`, `remove it`: `spec.template.progressDeadlineSeconds: null`},
	},
	{
		rule: "worker-template", given: given(modelServing, withWorkers), harm: doesNotRun, because: "workerTemplate",
		advice: ways{`add it`: worker, `set workerReplicas from 1 to 0`: `role.workerReplicas: 0`},
	},
	{
		rule: "recovery-policy", given: given(modelServing, `spec.recoveryPolicy: Restart`), harm: doesNotRun, because: "recoveryPolicy",
		advice: ways{`use one of them`: `spec.recoveryPolicy: None`, `remove it`: `spec.recoveryPolicy: null`},
	},
	{
		rule: "size", given: given(modelServing, withWorkers, worker, `role.workerReplicas: 200000`), harm: doesNotRun, because: "150000",
		advice: ways{`decrease the replicas or workerReplicas of a role`: `role.workerReplicas: 2`},
	},
	{
		rule: "manager-memory", given: given(modelServing, `cluster.managerMiB: 1, spec.replicas: 20`), harm: doesNotRun, because: "would have 20 Pods",
		advice: ways{`use fewer`: `spec.replicas: 2`, `to 65Mi or more`: `cluster.managerMiB: 65`},
	},
	{
		rule: "requests", given: given(modelServing, `container.resources.requests.cpu: "9223372036854775807"`), harm: gangOverflows, because: "cpu",
		advice: ways{`decrease the requests for cpu`: `container.resources.requests.cpu: "8"`},
	},
	{
		rule: "service-links", given: given(modelServing, `metadata.name: vllm`), harm: doesNotRun, because: "VLLM_PORT",
		advice: ways{`set enableServiceLinks: false`: `pod.enableServiceLinks: false`, `use another name`: `metadata.name: chat`},
	},
	{
		rule: "plugin", given: given(modelServing, `spec.plugins: [{name: demo-pod-tweaks, config: {env: {LEVEL: 1}}}]`), harm: lacksVariable("LEVEL", "1"), because: "LEVEL",
		advice: ways{`env: [{name: LEVEL, value: "1"}]`: `spec.plugins.0.config.env: [{name: LEVEL, value: "1"}]`},
	},
	{
		rule: "plugins", given: given(modelServing, `spec.plugins: [{name: tweaks, config: {env: [{name: LEVEL, value: "1"}]}}]`), harm: lacksVariable("LEVEL", "1"), because: "LEVEL",
		advice: ways{
			`remove "tweaks" and make its changes in the templates`: `spec.plugins: null, container.env: [{name: LEVEL, value: "1"}]`,
			`"demo-pod-tweaks"`: `spec.plugins.0.name: demo-pod-tweaks`,
		},
	},
	{
		rule: "plugins", given: given(modelServing, `spec.plugins: [{name: DEMO-POD-TWEAKS, config: {env: [{name: LEVEL, value: "1"}]}}]`), harm: lacksVariable("LEVEL", "1"), because: "LEVEL",
		advice: ways{`did you mean "demo-pod-tweaks"?`: `spec.plugins.0.name: demo-pod-tweaks`},
	},

	{
		rule: "gang-role", given: given(modelServing, twoRoles, `gang: {prefil: 1, decode: 1}`), harm: gangDiffersFromPolicy, because: "prefil",
		advice: ways{`did you mean "prefill"?`: `gang: {prefill: 1, decode: 1}`},
	},
	{
		rule: "gang-negative", given: given(modelServing, twoRoles, `gang: {prefill: -1, decode: 1}`), harm: gangDiffersFromPolicy, because: "prefill",
		advice: ways{`use 0`: `gang.prefill: 0`},
	},
	{
		rule: "gang-above-replicas", given: given(modelServing, twoRoles, `gang: {prefill: 5, decode: 1}`), harm: gangDiffersFromPolicy, because: "prefill",
		advice: ways{`decrease it to 2 or less`: `gang.prefill: 2`, `increase spec.template.roles[0].replicas from 2 to 5`: `role.replicas: 5`},
	},
	{
		rule: "gang-omits-role", given: given(modelServing, twoRoles, `gang: {prefill: 1}`), harm: startsWithout("decode"), because: "decode",
		advice: ways{`add "decode"`: `gang.decode: 1`},
	},
	{
		rule: "gang-empty", given: given(modelServing, `gang: {server: 0}`), harm: startsWithout("server"), because: "server",
		advice: ways{`require at least one replica`: `gang.server: 1`, `remove minRoleReplicas`: `gang: null`},
	},
	{
		rule: "scheduler-empty", given: given(modelServing, `spec.schedulerName: ""`), harm: startsWithout("server"), because: "no gang",
		advice: ways{`remove the field`: `spec.schedulerName: null`},
	},
	{
		rule: "scheduler-spelling", given: given(modelServing, `spec.schedulerName: volcano-scheduler`), harm: doesNotRun, because: "no scheduler",
		advice: ways{`replace "volcano-scheduler" with "volcano"`: `spec.schedulerName: volcano`},
	},
	{
		rule: "vgpu-scheduler", given: given(vllmService, withVGPUs, `spec.resources.limits: {volcano.sh/vgpu-number: 1}`), harm: doesNotRun, because: "no vGPU",
		advice: ways{`set schedulerName to volcano`: `spec.schedulerName: volcano`, `request whole GPUs`: `spec.resources.limits: {nvidia.com/gpu: 1}`},
	},
	{
		rule: "vgpu-scheduler", given: given(modelServing, withVGPUs, queued, `container.resources.limits: {volcano.sh/vgpu-number: 1}`), harm: doesNotRun, because: "no vGPU",
		advice: ways{`remove the label kueue.x-k8s.io/queue-name and set schedulerName to volcano`: noQueue + `, spec.schedulerName: volcano`, `request whole GPUs`: gpus(1)},
	},
	{
		rule: "volcano-not-installed", given: given(modelServing, `cluster.noVolcano: true`), harm: doesNotRun, because: `no scheduler "volcano"`,
		advice: ways{`install Volcano`: `cluster.noVolcano: null`, `specify another scheduler`: `spec.schedulerName: default-scheduler`},
	},
	{
		rule: "gang-queue", given: given(modelServing, queueAnnotation+`Team A}`), harm: doesNotRun, because: "QueueNotFound",
		advice: ways{`use the name of an existing queue`: queueAnnotation + `default}`},
	},
	{
		rule: "queue-not-open", given: given(modelServing, queueAnnotation+`gold}`), harm: doesNotRun, because: "QueueNotFound",
		advice: ways{`create it`: `queue.metadata.name: gold`, `name another one`: queueAnnotation + `default}`},
	},
	{
		rule: "queue-not-open", given: given(modelServing, `queue.status.state: Closed`), harm: doesNotRun, because: "QueueNotOpen",
		advice: ways{`open it`: `queue.status.state: Open`},
	},
	{
		rule: "topology-mode", given: given(modelServing, topology+`{mode: strict, highestTierAllowed: 1}`), harm: topologyHasNoEffect, because: "mode",
		advice: ways{`use hard`: topology + `{mode: hard, highestTierAllowed: 1}`, `or soft`: topology + `{mode: soft, highestTierAllowed: 1}`},
	},
	{
		rule: "topology-tier", given: given(modelServing, topology+`{highestTierAllowed: 1, highestTierName: rack}`), harm: topologyHasNoEffect, because: "one tier",
		advice: ways{`remove either highestTierName`: topology + `{highestTierAllowed: 1}`, `or highestTierAllowed: 1`: topology + `{highestTierName: rack}`},
	},
	{
		rule: "scheduler-ignores", given: given(modelServing, topology+`{mode: hard}`), harm: topologyHasNoEffect, because: "one tier",
		advice: ways{`set highestTierAllowed`: topology + `{mode: hard, highestTierAllowed: 1}`},
	},
	{
		rule: "scheduler-ignores", given: given(modelServing, topology+`{highestTierAllowed: 1}, cluster.volcanoPlugins: [priority, gang]`), harm: topologyHasNoEffect, because: "plugin",
		advice: ways{`without the network-topology-aware plugin; add that`: `cluster.volcanoPlugins.+: network-topology-aware`},
	},
	{
		rule: "scheduler-ignores", given: given(modelServing, withWorkers, worker, `role.workerTemplate.spec.containers.0.resources.requests.cpu: "1"`), harm: isBackfilled, because: "no requests",
		advice: ways{`request some cpu or memory`: `container.resources.requests.memory: 1Gi`},
	},
}

// inGang returns a harm that the PodGroup of a ServingGroup shows.
func inGang(check func(*world, *volcano.PodGroup) error) harm {
	return func(w *world) error {
		if gangs := gangtest.PodGroups(w.deploy("model").forecast.End.Gangs); len(gangs) > 0 {
			return check(w, gangs[0])
		}
		return errors.New("there is no gang")
	}
}

// required returns how many replicas of a role a PodGroup requires.
func required(pg *volcano.PodGroup, role string) int32 {
	for _, policy := range pg.Spec.SubGroupPolicy {
		if policy.Name == role {
			return *policy.MinSubGroups
		}
	}
	return 0
}

func startsWithout(role string) harm {
	return inGang(func(_ *world, pg *volcano.PodGroup) error {
		if required(pg, role) == 0 {
			return errors.New("the gang starts without " + role)
		}
		return nil
	})
}

var gangDiffersFromPolicy = inGang(func(w *world, pg *volcano.PodGroup) error {
	policy := w.value("gang").(map[string]any)
	for _, role := range slices.Sorted(maps.Keys(policy)) {
		if got := required(pg, role); int64(got) != policy[role] {
			return fmt.Errorf("the gang requires %d of %s", got, role)
		}
	}
	return nil
})

// gangOverflows converts the requests as Volcano does.
var gangOverflows = inGang(func(_ *world, pg *volcano.PodGroup) error {
	for name, amount := range *pg.Spec.MinResources {
		if !resource.NewMilliQuantity(amount.MilliValue(), amount.Format).Equal(amount) {
			return fmt.Errorf("the thousandths of %s overflow", name)
		}
	}
	return nil
})

var topologyHasNoEffect = inGang(func(w *world, pg *volcano.PodGroup) error {
	switch t := pg.Spec.NetworkTopology; {
	case !slices.Contains(w.settings().VolcanoPlugins, "network-topology-aware"):
		return errors.New("no plugin of Volcano reads it")
	case t == nil || (t.HighestTierAllowed != nil) == (t.HighestTierName != ""):
		return errors.New("the PodGroup does not name exactly one tier")
	}
	return w.dryRun(pg).err
})

// isBackfilled is the harm that Volcano places a Pod without a look at its role replica.
var isBackfilled = inEachPod(func(_ *world, pod *corev1.Pod) error {
	if len(pod.Spec.Containers[0].Resources.Requests) == 0 {
		return errors.New("it has no requests")
	}
	return nil
})
