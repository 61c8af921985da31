package weights

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const gpu = "nvidia.com/gpu"

func quantities(pairs ...string) corev1.ResourceList {
	list := corev1.ResourceList{}
	for pair := range slices.Chunk(pairs, 2) {
		list[corev1.ResourceName(pair[0])] = resource.MustParse(pair[1])
	}
	return list
}

func (m *model) jobPod() *corev1.PodSpec { return &m.Job.Spec.Template.Spec }

func (m *model) jobHasGPUs() bool {
	_, has := m.jobPod().Containers[0].Resources.Limits[gpu]
	return has
}

func (m *model) withUnboundClaim(mode corev1.PersistentVolumeAccessMode) {
	m.Claim.Spec.AccessModes, m.Claim.Spec.StorageClassName, m.Claim.Status.Phase = []corev1.PersistentVolumeAccessMode{mode}, new("disk"), corev1.ClaimPending
}

// node returns one that suits the engine of the tests, but for what change does.
func node(name string, change func(*weightsjob.Node)) weightsjob.Node {
	n := weightsjob.Node{KnowsPods: true, Node: &corev1.Node{
		Labels: map[string]string{corev1.LabelHostname: name, "pool": "gpu", "zone": "a"},
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: gpu, Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{Allocatable: quantities(gpu, "8", "cpu", "96", "memory", "1Ti")},
	}}
	change(&n)
	return n
}

func TestAClaimIsBoundOnlyWhereTheEngineCanRun(t *testing.T) {
	unfit := []weightsjob.Node{
		node("no-gpus", func(n *weightsjob.Node) { delete(n.Status.Allocatable, gpu) }),
		node("few-gpus", func(n *weightsjob.Node) { n.Status.Allocatable[gpu] = resource.MustParse("4") }),
		node("little-memory", func(n *weightsjob.Node) { n.Status.Allocatable["memory"] = resource.MustParse("64Gi") }),
		node("other-zone", func(n *weightsjob.Node) { n.Labels["zone"] = "b" }),
		node("tainted", func(n *weightsjob.Node) { n.Spec.Taints[0].Key = "other" }),
		node("cordoned", func(n *weightsjob.Node) { n.Spec.Unschedulable = true }),
	}
	busy := node("busy", func(n *weightsjob.Node) { n.Pods = []corev1.Pod{{Spec: enginePod(t).Spec}} })
	free := node("free", func(n *weightsjob.Node) {
		n.Pods = []corev1.Pod{{Spec: enginePod(t).Spec, Status: corev1.PodStatus{Phase: corev1.PodSucceeded}}}
	})
	for host, nodes := range map[string][]weightsjob.Node{"free": {busy, free}, "busy": {busy}} {
		m := newModel(t)
		m.withUnboundClaim(corev1.ReadWriteOnce)
		m.Spec.JobPod = &workloadv1alpha1.WeightsJobPod{NodeSelector: map[string]string{"pool": "cpu"}}
		m.Nodes = slices.Concat(unfit, nodes)
		m.pass("Create", ReasonDownloading)
		terms := m.jobPod().Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
		want(t, []string{host}, terms[0].MatchExpressions[0].Values)
		want(t, "gpu", m.jobPod().NodeSelector["pool"])
		want(t, false, m.jobHasGPUs())

		m.Nodes = nil
		m.Claim.Status.Phase = corev1.ClaimBound
		m.pass("", ReasonDownloading)

		// Another Pod has bound the claim first.
		m.JobPod = &corev1.Pod{}
		m.JobPod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "volume node affinity conflict"}}
		m.pass("Delete", ReasonDownloading)
	}
}

func TestWithoutASuitableNodeTheJobHasGPUsUntilTheClaimIsBound(t *testing.T) {
	m := newModel(t)
	m.withUnboundClaim(corev1.ReadWriteOnce)
	m.pass("Create", ReasonDownloading)
	want(t, true, m.jobHasGPUs())
	m.pass("", ReasonDownloading)

	m.Claim.Status.Phase = corev1.ClaimBound
	m.run(1)
	m.pass("Delete", ReasonDownloading)
	m.Now = m.Now.Add(minJobInterval)
	m.pass("Create", ReasonDownloading)
	want(t, false, m.jobHasGPUs())

	shared := newModel(t)
	shared.withUnboundClaim(corev1.ReadWriteMany)
	shared.pass("Create", ReasonDownloading)
	want(t, false, shared.jobHasGPUs())
}

func TestAClaimThatDoesNotBindSaysWhy(t *testing.T) {
	unschedulable := func(m *model, message string) {
		m.JobPod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: message}}
	}
	for name, c := range map[string]struct {
		change        func(*model)
		reason, words string
	}{
		"no default class": {func(m *model) {
			m.Claim.Spec.StorageClassName = nil
			unschedulable(m, "pod has unbound immediate PersistentVolumeClaims")
		}, "ClaimNotBound", "the cluster has no default StorageClass"},
		"a missing class":  {func(m *model) { m.ClaimWarning = `storageclass "disk" not found` }, "ClaimNotBound", `"disk" not found`},
		"a class of disks": {func(*model) {}, "ClaimNotBound", `"disk" has not provisioned a volume with ReadWriteMany`},
		"a missing volume": {func(m *model) { m.Claim.Spec.VolumeName = "nfs" }, "ClaimNotBound", `PersistentVolume "nfs"`},
		"no node":          {func(m *model) { unschedulable(m, "Insufficient cpu") }, "JobCannotStart", "Insufficient cpu"},
		"no Pod":           {func(m *model) { m.JobPod, m.Warning = nil, "exceeded quota" }, "JobCannotStart", "exceeded quota"},
		"no mount": {func(m *model) {
			m.Claim.Status.Phase, m.Warning = corev1.ClaimBound, "mount.nfs: access denied"
		}, "JobCannotStart", "mount.nfs: access denied"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newModel(t)
			m.withUnboundClaim(corev1.ReadWriteMany)
			m.pass("Create", ReasonDownloading)
			m.JobPod = &corev1.Pod{}
			c.change(m)
			m.Now = m.pass("", ReasonDownloading).RequeueAt
			want(t, 30*time.Second, m.Now.Sub(m.Job.CreationTimestamp.Time))
			want(t, true, m.pass("", c.reason, c.words).Failed)
		})
	}
}

func TestAJobThatFindsNoPlaceIsMadeAnew(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.Now, m.Warning = m.Now.Add(time.Minute), `serviceaccount "reader" not found`
	m.Now = m.pass("", ReasonJobCannotStart).RequeueAt
	m.pass("Delete", ReasonJobCannotStart)
	m.pass("Create", ReasonJobCannotStart)
	m.pass("", ReasonJobCannotStart)
	m.run(1)
	m.pass("", ReasonDownloading)
}

func TestJobPodIsMergedIntoEveryForm(t *testing.T) {
	m := newModel(t)
	m.Pod.Spec.Volumes = append(m.Pod.Spec.Volumes, corev1.Volume{
		Name:                  "own",
		PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "models"},
	})
	m.Spec.JobPod = &workloadv1alpha1.WeightsJobPod{
		Labels:      map[string]string{"team": "chat", weightsjob.Label: "other"},
		Annotations: map[string]string{"linkerd.io/inject": "enabled"},
		Resources:   &corev1.ResourceRequirements{Requests: quantities("memory", "32Gi")},
		Tolerations: []corev1.Toleration{{Key: "downloads"}},
		InitContainers: []corev1.Container{{Name: "owner", VolumeMounts: []corev1.VolumeMount{
			{Name: "own", MountPath: "/volume"}, {Name: "templates", MountPath: "/t"},
		}}},
	}
	before := m.Spec.DeepCopy()
	m.pass("Create", ReasonDownloading)
	want(t, before, m.Spec)
	for _, job := range weightsjob.Forms(m.Job) {
		pod := job.Spec.Template
		want(t, []string{"chat", "chat", "qwen", "enabled"}, []string{job.Labels["team"], pod.Labels["team"], pod.Labels[weightsjob.Label], pod.Annotations["linkerd.io/inject"]})
		resources := pod.Spec.Containers[0].Resources
		want(t, []string{"32Gi", "0"}, []string{resources.Requests.Memory().String(), resources.Limits.Memory().String()})
		want(t, m.Spec.JobPod.Tolerations, pod.Spec.Tolerations)
		want(t, resources, pod.Spec.InitContainers[0].Resources)
		want(t, weightsmount.ClaimVolume, pod.Spec.InitContainers[0].VolumeMounts[0].Name)
		want(t, "templates", pod.Spec.Volumes[len(pod.Spec.Volumes)-1].Name)
		want(t, "python3", pod.Spec.Containers[0].Command[0])
	}

	m.JobPod = &corev1.Pod{Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{{
		Name: "owner", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: metav1.NewTime(m.Now)}},
	}}}}
	m.pass("", "JobFailed", `init container "owner"`, "weights.jobPod")
	m.Spec.JobPod.InitContainers = nil
	m.pass("Delete", "JobFailed")
}

func TestAJobThatCannotReachTheHubTriesTheLabelsOfTheEngine(t *testing.T) {
	m := newModel(t)
	m.Pod.Spec.Affinity.PodAntiAffinity = nil
	m.pass("Create", ReasonDownloading)
	want(t, "", m.Job.Spec.Template.Labels["app"])
	m.exit(download.Report{Reason: "HubUnavailable"})
	m.Now = m.pass("", "HubUnavailable").RequeueAt
	m.pass("Delete", "HubUnavailable")
	m.pass("Create", "HubUnavailable")
	want(t, "chat", m.Job.Spec.Template.Labels["app"])
	want(t, 1, len(m.jobPod().ReadinessGates))
	m.pass("", "HubUnavailable")

	// Its Pod must not stay among those of a PodDisruptionBudget.
	m.exit(download.Report{Commit: first, Complete: true})
	m.pass("", ReasonDownloaded)
	m.pass("Delete", ReasonDownloaded)
	m.pass("", ReasonDownloaded)
}

func TestAFinishedJobGivesWayToAQuota(t *testing.T) {
	m := newModel(t)
	m.QuotaIsFull = true
	m.download(first)
	m.pass("Delete", ReasonDownloaded)
	m.QuotaIsFull, m.Now = false, m.Now.Add(time.Hour)
	want(t, first, m.pass("", ReasonDownloaded).Commit)

	for _, check := range []string{"without a Job", "with a Job"} {
		m.Owner.SetAnnotations(map[string]string{annotationCheck: check})
		if m.Job != nil {
			m.pass("Delete", ReasonDownloaded)
		}
		m.pass("Create", ReasonDownloaded)
		m.exit(download.Report{Commit: first, Complete: true})
		m.pass("", ReasonDownloaded)
		m.pass("", ReasonDownloaded)
	}

	m.QuotaIsFull = true
	m.pass("", ReasonDownloaded)
	m.pass("Delete", ReasonDownloaded)
	m.Claim.CreationTimestamp.Time = m.Now
	m.pass("Create", ReasonDownloaded)
}

func TestADownloadThatWaitsForRoomSaysSo(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.run(0)
	m.Log = strings.Replace(m.Log, "{", `{"message": "it waits for org/other", `, 1)
	m.pass("", ReasonDownloading, "0% of 16.0 GB; it waits for org/other")
}

func TestAClaimIsBoundOnANodeWithTheEnginesDRADevices(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*nvidia.Objects)
		// hosts is empty if the Job must claim the GPUs itself.
		hosts []string
	}{
		"one node is free": {func(*nvidia.Objects) {}, []string{"free"}},
		"all are busy":     {func(o *nvidia.Objects) { o.Slices = o.Slices[:1] }, []string{"busy"}},
		"a GPU has failed": {func(o *nvidia.Objects) { o.Slices[1].Spec.Devices = o.Slices[1].Spec.Devices[1:] }, []string{"busy"}},
		"no GPU node":      {func(o *nvidia.Objects) { o.Slices = nil }, nil},
		"no template":      {func(o *nvidia.Objects) { o.Templates = nil }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			m, objects := newModel(t), &nvidia.Objects{Classes: nvidia.Classes()}
			m.withUnboundClaim(corev1.ReadWriteOnce)
			m.Pod.Spec.Containers = []corev1.Container{*engine.Read(&m.Pod.Spec).Container()}
			objects.Request(m.Owner.GetNamespace(), &m.Pod.Spec)
			objects.Slices = append(objects.Slices, *nvidia.Slice("busy", nvidia.H100, 8), *nvidia.Slice("free", nvidia.H100, 8))
			objects.Claims = append(objects.Claims, *nvidia.Allocated("other", "train", "busy", []string{"gpu-0"}))
			tc.edit(objects)
			var nodes []weightsjob.Node
			for _, name := range []string{"busy", "free", "no-gpus"} {
				nodes = append(nodes, node(name, func(n *weightsjob.Node) {
					n.Name, n.Spec.Taints = name, nil
					delete(n.Status.Allocatable, gpu)
				}))
			}
			m.Nodes = nodes
			m.DRA = capacity.NewDRA(objects.Read(), nil)
			m.pass("Create", ReasonDownloading)
			want(t, tc.hosts == nil, len(m.jobPod().ResourceClaims) > 0)
			if tc.hosts != nil {
				want(t, tc.hosts, m.jobPod().Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchExpressions[0].Values)
			}
		})
	}
}
