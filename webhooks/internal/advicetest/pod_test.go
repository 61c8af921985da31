package advicetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	dryRunsOn = `cluster.dryRuns: true`
	sidecar   = `pod.containers.+: {name: logs, image: logs}`
	// member is a Pod that a user has made like those of the model.
	member = `member: {apiVersion: v1, kind: Pod, metadata: {name: copy,
		labels: {modelserving.volcano.sh/name: chat, modelserving.volcano.sh/group-name: chat-0, modelserving.volcano.sh/role: server},
		ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: chat, uid: model, controller: true}]}}`
)

var podEntries = []entry{
	{
		rule: "pod-image", given: given(modelServing, `container: {name: server, image: "registry.example/LLM:1"}`), harm: doesNotRun, because: "InvalidImageName",
		advice: ways{`must be lowercase`: `container.image: "registry.example/llm:1"`},
	},
	{
		rule: "pod-priority", given: given(modelServing, `pod.priority: 1000`), harm: doesNotRun, because: "the integer value of priority",
		advice: ways{`remove it, and set priorityClassName`: `pod.priority: null, pod.priorityClassName: high`},
	},
	{
		rule: "pod-node-name", given: given(modelServing, `pod.nodeName: a, pod.schedulingGates: [{name: b}]`), harm: doesNotRun, because: "schedulingGates",
		advice: ways{`remove it`: `pod.nodeName: null`, `remove schedulingGates`: `pod.schedulingGates: null`},
	},
	{
		rule: "pod-template", given: given(modelServing, dryRunsOn, `pod.dnsPolicy: Cluster`), harm: doesNotRun, because: "dnsPolicy",
		advice: ways{`use a supported value`: `pod.dnsPolicy: ClusterFirst`},
	},
	{
		rule: "pod-rejected", given: given(modelServing, dryRunsOn, `pod.priorityClassName: higher`), harm: doesNotRun, because: "no PriorityClass",
		advice: ways{`no PriorityClass with name higher`: `pod.priorityClassName: high`},
	},
	{
		rule: "pod-warning", given: given(modelServing, dryRunsOn, `pod.nodeSelector: {beta.kubernetes.io/os: linux}`), harm: apiServerWarns, because: "deprecated",
		advice: ways{`use "kubernetes.io/os" instead`: `pod.nodeSelector: {kubernetes.io/os: linux}`},
	},
	{
		rule: "field-dropped", given: given(modelServing, dryRunsOn, `pod.os.name: linux, container.lifecycle.stopSignal: SIGINT`), harm: templateIsLost, because: "stopSignal",
		advice: ways{`remove the field`: `container.lifecycle: null`},
	},
	{
		rule: "reserved-env", given: given(modelServing, `container.env: [{name: GROUP_SIZE, value: "4"}]`), harm: templateIsLost, because: "env[0].value",
		advice: ways{`remove GROUP_SIZE`: `container.env: null`},
	},
	{
		rule: "pod-reserved-label", given: given(modelServing, `role.entryTemplate.metadata.labels: {modelserving.volcano.sh/role: x}`), harm: templateIsLost, because: "volcano.sh/role",
		advice: ways{`remove it`: `role.entryTemplate.metadata: null`, `use another key`: `role.entryTemplate.metadata.labels: {role: x}`},
	},
	{
		rule: "pod-reserved-annotation", given: given(modelServing, `role.entryTemplate.metadata.annotations: {scheduling.k8s.io/group-name: x}`), harm: templateIsLost, because: "group-name",
		advice: ways{`remove it`: `role.entryTemplate.metadata: null`},
	},
	{
		rule: "pod-scheduler", given: given(modelServing, `pod.schedulerName: default-scheduler`), harm: templateIsLost, because: "schedulerName",
		advice: ways{`remove it from the template`: `pod.schedulerName: null`, `change spec.schedulerName`: `spec.schedulerName: default-scheduler`},
	},
	{
		rule: "pod-hostname", given: given(modelServing, `pod.hostname: server`), harm: podsShareAName, because: "server",
		advice: ways{`remove it; to give each Pod a DNS name, use that plugin and give the role a workerTemplate`: `pod.hostname: null, spec.plugins: [{name: headless-service}], ` + worker},
	},
	{
		rule: "pod-restart-policy", given: given(modelServing, `pod.restartPolicy: Never, rollout.updateMethod: InPlace`), harm: isNotUpdatedInPlace, because: "restartPolicy",
		advice: ways{`remove it`: `pod.restartPolicy: null`},
	},
	{
		rule: "pod-mount-path", given: given(modelServing, `pod.volumes: [{name: a, emptyDir: {}}], container.volumeMounts: [{name: a, mountPath: "/a:b"}]`), harm: doesNotRun, because: "cannot mount",
		advice: ways{`use another path`: `container.volumeMounts.0.mountPath: /a-b`},
	},
	{
		rule: "pod-topology-key", given: given(modelServing, `pod.topologySpreadConstraints: [{topologyKey: a zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]`), harm: doesNotRun, because: "no node",
		advice: ways{`topology.kubernetes.io/zone`: `pod.topologySpreadConstraints.0.topologyKey: topology.kubernetes.io/zone`},
	},
	{
		rule: "restart-container", given: given(modelServing, sidecar, `role.entryTemplate.metadata.annotations: {gangway.dev/ignore-restarts: log}`), harm: restartRecreatesPod, because: "recreated",
		advice: ways{`replace "log" with one of "logs"`: `role.entryTemplate.metadata.annotations: {gangway.dev/ignore-restarts: logs}`},
	},

	{
		rule: "pod-owner", given: given(modelServing, member, `member.metadata.ownerReferences: null`), harm: strangerInGang, because: "does not control",
		advice: ways{`remove the labels`: `member.metadata.labels: null`},
	},
	{
		rule: "pod-owner-exists", given: given(modelServing, member, `member.metadata.ownerReferences.0.uid: earlier`), harm: strangerInGang, because: "does not control",
		advice: ways{`use the UID of the current ModelServing`: `member.metadata.ownerReferences.0.uid: model`},
	},
	{
		rule: "pod-labels", harm: strangerInGang, because: "other-0",
		given:  given(modelServing, member, `member.metadata.labels: {modelserving.volcano.sh/name: chat, modelserving.volcano.sh/group-name: other-0, modelserving.volcano.sh/role: server}`),
		advice: ways{`use a value such as "chat-0"`: member},
	},
}

var apiServerWarns = inEachPod(func(w *world, pod *corev1.Pod) error {
	if warnings := w.dryRun(pod).warnings; len(warnings) > 0 {
		return errors.New(strings.Join(warnings, "; "))
	}
	return nil
})

func podsShareAName(w *world) error {
	if pods := w.deploy("model").pods; pods[0].Spec.Hostname == pods[1].Spec.Hostname {
		return fmt.Errorf("two Pods have the host name %q", pods[0].Spec.Hostname)
	}
	return nil
}

// strangerInGang is the harm that the label of a user's Pod would put it into a gang which is not that of its owner.
func strangerInGang(w *world) error {
	pod, d := get[*corev1.Pod](w, "member"), w.deploy("model")
	group, hasLabel := pod.Labels[names.LabelGroup]
	switch {
	case !hasLabel:
		return nil
	case !metav1.IsControlledBy(pod, d.model):
		return errors.New("the model does not control a Pod of its gang")
	case !slices.ContainsFunc(gangtest.PodGroups(d.forecast.End.Gangs), func(pg *volcano.PodGroup) bool { return pg.Name == group }):
		return fmt.Errorf("%s is no gang of the model", group)
	}
	return nil
}
