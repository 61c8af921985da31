package vllm

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

const workingImage, wrongImage = "vllm/vllm-openai:v0.36.0", "vllm/vllm-openai:typo"

// cluster stores a VLLMService and its Deployment. Rollouts never finish, so every ReplicaSet keeps its Pods.
type cluster struct {
	t *testing.T
	Snapshot
	// policy is a mutating admission policy. It can be nil.
	policy func(*corev1.PodSpec)
}

// newCluster returns a model with weights, whose template is from a release with other defaults.
func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, Snapshot: inPodSnapshot()}
	c.edit(setImage(workingImage))
	makeEarlier(c.Deployment, func(pod *corev1.PodSpec) {
		initcontainer.Of(pod).Command[2], initcontainer.Of(pod).Env = "an earlier script", nil
		server := serverOf(pod)
		server.StartupProbe.PeriodSeconds, server.StartupProbe.FailureThreshold = 10, 180
		server.Args = server.Args[:slices.Index(server.Args, "--shutdown-timeout")]
		pod.TerminationGracePeriodSeconds = new(int64(35))
	})
	c.RunningReplicaSets = nil
	c.syncReplicaSet()
	return c
}

// makeEarlier changes both a Deployment's template and its record, as if another release had generated the template.
func makeEarlier(d *appsv1.Deployment, change func(*corev1.PodSpec)) {
	change(&d.Spec.Template.Spec)
	r := record{Source: readRecord(d).Source, Template: d.Spec.Template}
	r.writeTo(&d.ObjectMeta)
}

func setImage(image string) func(*v1alpha1.VLLMServiceSpec) {
	return func(s *v1alpha1.VLLMServiceSpec) { s.Image = image }
}

func (c *cluster) change(edit func(*v1alpha1.VLLMServiceSpec)) {
	edit(&c.VLLMService.Spec)
	c.VLLMService.Generation++
}

func (c *cluster) edit(edit func(*v1alpha1.VLLMServiceSpec)) {
	c.t.Helper()
	c.change(edit)
	c.settle()
}

// plan stores the status, and returns the Deployment that the plan writes, or nil.
func (c *cluster) plan() *appsv1.Deployment {
	p := Compute(c.Snapshot, now)
	c.VLLMService.Status = p.Status
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if d, isDeployment := a.Object.(*appsv1.Deployment); isDeployment && a.Verb != action.Delete {
				return d
			}
		}
	}
	return nil
}

// settle reconciles until the stored Deployment stays the same. Only a policy may undo a write.
func (c *cluster) settle() {
	c.t.Helper()
	for range 2 {
		d := c.plan()
		if d == nil {
			return
		}
		if c.policy != nil {
			c.policy(&d.Spec.Template.Spec)
			if equality.Semantic.DeepEqual(d, c.Deployment) {
				return
			}
		}
		d.Generation++
		d.Status.ObservedGeneration = d.Generation
		c.Deployment = d
		c.syncReplicaSet()
	}
	c.t.Fatal("the planner keeps updating the Deployment")
}

// syncReplicaSet gives the template's ReplicaSet the Deployment's annotations, as the Deployment controller does.
func (c *cluster) syncReplicaSet() {
	set := appsv1.ReplicaSet{
		Spec:        appsv1.ReplicaSetSpec{Template: c.template()},
		Annotations: maps.Clone(c.Deployment.Annotations),
	}
	set.Spec.Template.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = "abc"
	i := slices.IndexFunc(c.RunningReplicaSets, func(other appsv1.ReplicaSet) bool { return equality.Semantic.DeepEqual(other.Spec, set.Spec) })
	if i < 0 {
		c.RunningReplicaSets = append(c.RunningReplicaSets, set)
	} else {
		c.RunningReplicaSets[i] = set
	}
}

func (c *cluster) template() corev1.PodTemplateSpec { return *c.Deployment.Spec.Template.DeepCopy() }

func (c *cluster) expectTemplate(after string, want corev1.PodTemplateSpec) {
	c.t.Helper()
	if diff := cmp.Diff(want, c.template(), cmpopts.EquateEmpty()); diff != "" {
		c.t.Errorf("the template after %s (-want +got):\n%s", after, diff)
	}
}

// expectNewTemplate checks that the Deployment has the template that this release generates for the spec.
func (c *cluster) expectNewTemplate(after string) {
	c.t.Helper()
	s := decide(c.Snapshot, nil, now)
	src := wantedSource(s)
	want := src.template(s.download.Bytes)
	if c.policy != nil {
		c.policy(&want.Spec)
	}
	if diff := cmp.Diff(normalizePod(want.Spec), normalizePod(s.Deployment.Spec.Template.Spec), cmpopts.EquateEmpty()); diff != "" {
		c.t.Errorf("the Pod after %s (-want +got):\n%s", after, diff)
	}
	if got := s.Deployment.Spec.Template; !maps.Equal(want.Labels, got.Labels) || !maps.Equal(want.Annotations, got.Annotations) {
		c.t.Errorf("the Pod's metadata after %s is %v, want %v", after, got.ObjectMeta, want.ObjectMeta)
	}
}

func (c *cluster) addPolicy() {
	c.policy = func(pod *corev1.PodSpec) {
		pod.PriorityClassName = "of-the-policy"
		serverOf(pod).Image = "mirror.example/" + strings.TrimPrefix(serverOf(pod).Image, "mirror.example/")
	}
	c.policy(&c.Deployment.Spec.Template.Spec)
	c.RunningReplicaSets = nil
	c.syncReplicaSet()
}

func gatewayRefOf(s *v1alpha1.VLLMServiceSpec) *v1alpha1.GatewayReference {
	s.GatewayRef = new(ptr.Deref(s.GatewayRef, v1alpha1.GatewayReference{}))
	return s.GatewayRef
}

// editsThatKeepPods and editsThatReplacePods apply to a model of any release.
var (
	editsThatKeepPods = map[string]func(*v1alpha1.VLLMServiceSpec){
		"nothing":    func(*v1alpha1.VLLMServiceSpec) {},
		"replicas":   func(s *v1alpha1.VLLMServiceSpec) { s.Replicas = new(ptr.Deref(s.Replicas, 1) + 3) },
		"host":       func(s *v1alpha1.VLLMServiceSpec) { gatewayRefOf(s).Host = "other.example.com" },
		"monitoring": func(s *v1alpha1.VLLMServiceSpec) { s.Monitoring = &v1alpha1.Monitoring{Interval: "7s"} },
		"strategy": func(s *v1alpha1.VLLMServiceSpec) {
			s.Strategy = &appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
		},
		"a default scheduler": func(s *v1alpha1.VLLMServiceSpec) { s.SchedulerName = corev1.DefaultSchedulerName },
		"a default probe": func(s *v1alpha1.VLLMServiceSpec) {
			s.StartupProbe = new(ptr.Deref(s.StartupProbe, v1alpha1.Probe{}))
			s.StartupProbe.Enabled = new(ptr.Deref(s.StartupProbe.Enabled, true))
		},
	}
	editsThatReplacePods = map[string]func(*v1alpha1.VLLMServiceSpec){
		"image":      setImage(wrongImage),
		"flag":       func(s *v1alpha1.VLLMServiceSpec) { s.ExtraArgs = append(s.ExtraArgs, "--seed=7") },
		"variable":   func(s *v1alpha1.VLLMServiceSpec) { s.Env = append(s.Env, corev1.EnvVar{Name: "ADDED", Value: "1"}) },
		"label":      func(s *v1alpha1.VLLMServiceSpec) { s.Labels = map[string]string{"added": "1"} },
		"annotation": func(s *v1alpha1.VLLMServiceSpec) { s.PodAnnotations = map[string]string{"added": "1"} },
		"resources": func(s *v1alpha1.VLLMServiceSpec) {
			s.Resources.Limits = corev1.ResourceList{"example.com/gpu": resource.MustParse("3")}
		},
		"shmSize":      func(s *v1alpha1.VLLMServiceSpec) { s.ShmSize = new(resource.MustParse("3Gi")) },
		"drainSeconds": func(s *v1alpha1.VLLMServiceSpec) { gatewayRefOf(s).DrainSeconds = new(int32(77)) },
		"probe":        func(s *v1alpha1.VLLMServiceSpec) { s.StartupProbe = &v1alpha1.Probe{Path: "/started"} },
		"volume": func(s *v1alpha1.VLLMServiceSpec) {
			s.Volumes = append(s.Volumes, corev1.Volume{Name: "added", EmptyDir: &corev1.EmptyDirVolumeSource{}})
		},
	}
)

func TestOnlyAnEditOfThePodsBringsNewDefaults(t *testing.T) {
	keeping, replacing := maps.Clone(editsThatKeepPods), maps.Clone(editsThatReplacePods)
	keeping["no route"] = func(s *v1alpha1.VLLMServiceSpec) { s.GatewayRef = nil }
	keeping["an unused modelPath"] = func(s *v1alpha1.VLLMServiceSpec) { s.ModelPath = "other" }
	keeping["an earlier default"] = func(s *v1alpha1.VLLMServiceSpec) { s.StartupProbe = &v1alpha1.Probe{PeriodSeconds: new(int32(10))} }
	replacing["a new default period"] = func(s *v1alpha1.VLLMServiceSpec) { s.StartupProbe = &v1alpha1.Probe{PeriodSeconds: new(int32(1))} }
	replacing["a new default timeout"] = func(s *v1alpha1.VLLMServiceSpec) { s.ShutdownTimeoutSeconds = new(int32(120)) }
	replacing["a new default flag"] = func(s *v1alpha1.VLLMServiceSpec) { s.ExtraArgs = []string{"--shutdown-timeout", "120"} }
	for _, hasPolicy := range []bool{false, true} {
		start := func() *cluster {
			c := newCluster(t)
			if hasPolicy {
				c.addPolicy()
			}
			return c
		}
		for name, edit := range keeping {
			c := start()
			before := c.template()
			c.edit(edit)
			c.expectTemplate(name, before)
		}
		for name, edit := range replacing {
			c := start()
			before, spec := c.template(), c.VLLMService.Spec.DeepCopy()
			c.edit(edit)
			c.expectNewTemplate(name)
			c.edit(setImage("vllm/vllm-openai:also-wrong"))
			c.edit(spec.DeepCopyInto)
			c.expectTemplate("the revert of "+name, before)
		}
	}
}

func TestAnEditSurvivesFailedWritesAndALostStatus(t *testing.T) {
	c := newCluster(t)
	before, downloads := c.template(), c.VLLMService.Status.Weights
	c.VLLMService.Status = v1alpha1.VLLMServiceStatus{}
	c.settle()
	c.expectTemplate("the loss of the status", before)

	c.change(setImage(wrongImage))
	c.plan()
	c.VLLMService.Status = v1alpha1.VLLMServiceStatus{Weights: downloads}
	c.settle()
	c.expectNewTemplate("a failed write")
}

func TestChangesByOtherClients(t *testing.T) {
	c := newCluster(t)
	before := c.template()
	c.Deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "other"}}
	c.syncReplicaSet()
	c.settle()
	c.expectTemplate("an edit of the Deployment", before)

	c.Deployment.Spec.Template.Annotations = map[string]string{podmeta.AnnotationRestartedAt: "now"}
	restarted := c.template()
	c.settle()
	c.expectTemplate("kubectl rollout restart", restarted)

	c.Deployment, c.RunningReplicaSets = nil, nil
	c.settle()
	c.expectNewTemplate("the deletion of the Deployment")
}

func TestRolloutUndoIsOverwritten(t *testing.T) {
	c := newCluster(t)
	old := c.Deployment.DeepCopy()
	c.edit(setImage(wrongImage))
	c.Deployment.Annotations, c.Deployment.Spec.Template = old.Annotations, old.Spec.Template
	c.settle()
	c.expectNewTemplate("kubectl rollout undo")
}

func TestADamagedRecordIsReplaced(t *testing.T) {
	for _, damage := range []func(string) string{
		func(string) string { return "text" },
		func(value string) string { return value[:len(value)/2] },
	} {
		c := newCluster(t)
		c.Deployment.Annotations[annotationRecord], c.RunningReplicaSets = damage(c.Deployment.Annotations[annotationRecord]), nil
		c.edit(setImage(wrongImage))
		c.expectNewTemplate("damage to the record")
	}
}

func TestARestoreInAnotherNamespaceUsesThatNamespacesFiles(t *testing.T) {
	c := newCluster(t)
	c.VLLMService.Status.Weights[0].HostPath = "/var/lib/models"
	c.edit(func(s *v1alpha1.VLLMServiceSpec) { s.Weights.HostPath = "/var/lib/models" })
	c.VLLMService.Namespace, c.RunningReplicaSets = "other", nil
	c.settle()
	if pod := c.template().Spec; strings.Contains(pod.String(), "/team") || !strings.Contains(pod.String(), "/other") {
		t.Errorf("the Pod has the volumes %v", pod.Volumes)
	}
}

func TestRevertRestoresWhatTheSpecDoesNotDetermine(t *testing.T) {
	for name, change := range map[string]func(*corev1.PodTemplateSpec){
		"adjusted resources": func(t *corev1.PodTemplateSpec) {
			initcontainer.Of(&t.Spec).Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("0")}
		},
		"another queue": func(t *corev1.PodTemplateSpec) { kueue.Submit(&t.ObjectMeta, &t.Spec, "earlier", "") },
		"no queue":      func(*corev1.PodTemplateSpec) {},
	} {
		c := newCluster(t)
		change(&c.Deployment.Spec.Template)
		c.RunningReplicaSets = nil
		c.syncReplicaSet()
		working := c.template()
		c.Kueue.Enabled, c.VLLMService.Labels = true, map[string]string{kueue.LabelQueue: "present"}
		c.edit(setImage(wrongImage))
		c.edit(setImage(workingImage))
		c.expectTemplate("the revert to "+name, working)
	}
}

func TestRevertDoesNotUndoARestart(t *testing.T) {
	c := newCluster(t)
	c.edit(setImage(wrongImage))
	metav1.SetMetaDataAnnotation(&c.Deployment.Spec.Template.ObjectMeta, podmeta.AnnotationRestartedAt, "now")
	c.edit(setImage(workingImage))
	if got := c.template(); len(got.Annotations) != 1 || serverOf(&got.Spec).Image != workingImage {
		t.Errorf("got the template %v", got)
	}
}

func TestPodsWaitForRequestsFromTheFirstEditBehindGangwaysGateway(t *testing.T) {
	c := newCluster(t)
	expectWait := func(after string, want bool) {
		t.Helper()
		if got := serverOf(new(c.template().Spec)).Lifecycle.PreStop.Exec != nil; got != want {
			t.Errorf("after %s, the Pods wait: %t, want %t", after, got, want)
		}
	}
	c.Route.ControllerName = names.GatewayController
	c.settle()
	expectWait("a change of the Gateway", false)
	c.edit(setImage(wrongImage))
	expectWait("an edit", true)
	c.Route.ControllerName = "example.com/other"
	c.edit(setImage("vllm/vllm-openai:next"))
	expectWait("an edit behind another Gateway", true)
}
