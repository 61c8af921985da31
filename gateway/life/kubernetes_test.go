package life_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file simulates the scheduler, the kubelets, and the Job and EndpointSlice controllers. Every action takes one
// round, unless the model's pace makes loading or stopping slower.

const (
	// An image with brokenTag cannot be pulled. missingWeights is a repository that does not exist on the Hugging Face
	// Hub.
	brokenTag      = "-broken"
	missingWeights = "Org/missing"
	// An engine with crashingTag exits after crashTime, and an engine with hangingTag never finishes loading.
	crashingTag, hangingTag = "-crashes", "-hangs"
	crashTime               = 20 * time.Second
)

var failingTags = regexp.MustCompile(brokenTag + "|" + crashingTag + "|" + hangingTag)

// pace holds how long a model's Pods take to load and to stop.
type pace struct{ load, stop time.Duration }

func modelOf(p *corev1.Pod) string {
	return cmp.Or(p.Labels[names.LabelModelServing], p.Labels[names.LabelVLLMService])
}

// pods returns the model's Pods, excluding the Pods of its download Jobs.
func (w *world) pods() []*corev1.Pod {
	return slices.DeleteFunc(all[*corev1.Pod](w.store), func(p *corev1.Pod) bool {
		return modelOf(p) != w.name || p.Labels[weightsjob.Label] != ""
	})
}

func isReady(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

func hasEnded(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
}

func (c *cluster) changePod(p *corev1.Pod, change func(*gangwaytesting.PodWrapper)) {
	changed := &gangwaytesting.PodWrapper{Pod: *p.DeepCopy()}
	change(changed)
	c.put(changed.Obj())
}

func (w *world) runKubelets() {
	for _, p := range w.pods() {
		image := p.Spec.Containers[0].Image
		switch {
		case w.machineOf(p).isSilent():
		case p.DeletionTimestamp != nil:
			if w.hasStopped(p) {
				w.remove(p)
			}
		case p.Spec.NodeName == "", hasEnded(p), w.machineOf(p).shutsDown():
		case w.cannotPrepareGPU(p):
			w.failToPrepareGPU(p)
		case len(p.Status.ContainerStatuses) == 0, p.Status.ContainerStatuses[0].Image != image:
			w.changePod(p, w.startContainers)
		case w.isInCrashLoop(p):
			w.runCrashLoop(p)
		case len(w.brokenWorkersOf(p)) > 0:
			w.followWorkers(p)
		case !isReady(p) && w.hasLoaded(p):
			w.changePod(p, func(p *gangwaytesting.PodWrapper) { p.Ready(w.now) })
		}
	}
}

func (w *world) hasStopped(p *corev1.Pod) bool {
	if w.team == nil {
		// An evicted Pod is finishing a long response, so it uses its whole grace period.
		return !isEvicted(p) || !isReady(p) || !w.now.Before(p.DeletionTimestamp.Time)
	}
	deletedAt := p.DeletionTimestamp.Add(-time.Duration(*p.DeletionGracePeriodSeconds) * time.Second)
	isDraining := podstate.HasDrainHook(p) && w.hasOpenRequest(p)
	return !isDraining && w.Since(deletedAt) >= w.pace.stop
}

func (w *world) hasLoaded(p *corev1.Pod) bool {
	running := p.Status.ContainerStatuses[0].State.Running
	return !failingTags.MatchString(p.Spec.Containers[0].Image) && (running == nil || w.Since(running.StartedAt.Time) >= w.pace.load)
}

// startContainers sets the status of a Pod whose containers start, either for the first time or after an in-place image
// update.
func (w *world) startContainers(p *gangwaytesting.PodWrapper) {
	image, wasRunning := p.Spec.Containers[0].Image, len(p.Status.ContainerStatuses) > 0
	if wasRunning {
		p.Restarted(w.now)
		p.Status.ContainerStatuses[0].LastTerminationState.Terminated.ExitCode = 137
	} else {
		p.Starting(w.now)
		w.giveAddress(p)
	}
	p.Status.InitContainerStatuses = nil
	for _, c := range p.Spec.InitContainers {
		ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(w.now)}}
		p.Status.InitContainerStatuses = append(p.Status.InitContainerStatuses, corev1.ContainerStatus{Name: c.Name, State: ended, Ready: true})
	}
	p.Status.ContainerStatuses[0].Image = image
	if !strings.Contains(image, brokenTag) {
		return
	}
	p.Waiting("ImagePullBackOff", "Back-off pulling image")
	if wasRunning {
		p.Status.ContainerStatuses[0].RestartCount--
	}
}

func (w *world) giveAddress(p *gangwaytesting.PodWrapper) {
	p.Status.PodIPs = []corev1.PodIP{{IP: fmt.Sprintf("10.0.%d.%d", w.version/256, w.version%256)}}
}

func (w *world) countScheduledPods() (n int) {
	for _, p := range w.pods() {
		if p.Spec.NodeName != "" && !hasEnded(p) {
			n++
		}
	}
	return n
}

// schedule simulates gang scheduling for a model outside a team: it binds either all pending Pods of a ServingGroup or
// none of them.
func (w *world) schedule() {
	waiting := slices.DeleteFunc(w.pods(), func(p *corev1.Pod) bool { return p.Spec.NodeName != "" })
	for len(waiting) > 0 {
		name := replicaOf(waiting[0])
		gang := slices.DeleteFunc(slices.Clone(waiting), func(p *corev1.Pod) bool { return replicaOf(p) != name })
		waiting = slices.DeleteFunc(waiting, func(p *corev1.Pod) bool { return replicaOf(p) == name })
		fits := len(w.openNodes()) > 0 && (!w.isFull || w.countScheduledPods()+len(gang) <= w.podLimit)
		for _, p := range gang {
			switch {
			case fits:
				w.changePod(p, func(p *gangwaytesting.PodWrapper) {
					p.Status.Conditions = nil
					p.Scheduled(w.now, w.chooseNode(p.Obj()))
				})
			case len(p.Status.Conditions) == 0:
				w.changePod(p, func(p *gangwaytesting.PodWrapper) { p.Unschedulable(w.now, "Insufficient nvidia.com/gpu") })
			}
		}
	}
}

// runDownloads simulates the download Jobs. It gives each Job a Pod that has already finished, and deletes the Pods of
// deleted Jobs.
func (c *cluster) runDownloads() {
	jobs := all[*batchv1.Job](c.store)
	for _, p := range all[*corev1.Pod](c.store) {
		ownsIt := func(job *batchv1.Job) bool { return metav1.IsControlledBy(p, job) }
		if p.Labels[weightsjob.Label] != "" && (!hasEnded(p) || !slices.ContainsFunc(jobs, ownsIt)) {
			c.remove(p)
		}
	}
	for _, job := range jobs {
		if !slices.ContainsFunc(all[*corev1.Pod](c.store), func(p *corev1.Pod) bool { return metav1.IsControlledBy(p, job) }) {
			c.put(c.endedPodOf(job))
		}
	}
}

func (c *cluster) endedPodOf(job *batchv1.Job) *corev1.Pod {
	var request download.Request
	command := job.Spec.Template.Spec.Containers[0].Command
	check(json.Unmarshal([]byte(command[len(command)-1]), &request))
	report, phase := download.Report{Reason: "ModelNotFound", Message: "the hub has no such model"}, corev1.PodFailed
	if commits := resolveOnHub(job, request); commits != nil {
		report, phase = download.Report{Complete: true, Commit: commits[0], Additional: commits[1:], Bytes: 1 << 30, Total: 1 << 30}, corev1.PodSucceeded
	}
	ended := &corev1.ContainerStateTerminated{Message: string(must(json.Marshal(report))), FinishedAt: metav1.NewTime(c.now)}
	return &corev1.Pod{
		Namespace: job.Namespace, Name: job.Name + "-pod", Labels: job.Spec.Template.Labels,
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))},
		Spec:            corev1.PodSpec{NodeName: cmp.Or(job.Spec.Template.Spec.NodeName, "node-0"), Containers: []corev1.Container{{Name: weightsjob.Container}}},
		Status: corev1.PodStatus{Phase: phase, ContainerStatuses: []corev1.ContainerStatus{
			{Name: weightsjob.Container, State: corev1.ContainerState{Terminated: ended}},
		}},
	}
}

// publishEndpoints simulates the EndpointSlice controller. It gives each model's Service one EndpointSlice for each
// selected Pod.
func (c *cluster) publishEndpoints(models []*world) {
	var wanted []*discoveryv1.EndpointSlice
	for _, m := range models {
		service := named[*corev1.Service](c.store, names.Service(m.name))
		if service == nil {
			continue
		}
		selector := labels.SelectorFromValidatedSet(service.Spec.Selector)
		for _, p := range m.pods() {
			if selector.Matches(labels.Set(p.Labels)) && len(p.Status.PodIPs) > 0 && !hasEnded(p) {
				wanted = append(wanted, sliceOf(service, p))
			}
		}
	}
	for _, old := range all[*discoveryv1.EndpointSlice](c.store) {
		isSame := func(s *discoveryv1.EndpointSlice) bool {
			return s.Name == old.Name && reflect.DeepEqual(s.Endpoints, old.Endpoints) && reflect.DeepEqual(s.Ports, old.Ports)
		}
		if i := slices.IndexFunc(wanted, isSame); i >= 0 {
			wanted = slices.Delete(wanted, i, i+1)
		} else {
			c.remove(old)
		}
	}
	for _, s := range wanted {
		c.put(s)
	}
}

func sliceOf(service *corev1.Service, p *corev1.Pod) *discoveryv1.EndpointSlice {
	port := service.Spec.Ports[0]
	number := port.TargetPort.IntVal
	for _, declared := range p.Spec.Containers[0].Ports {
		if number == 0 && declared.Name == port.TargetPort.StrVal {
			number = declared.ContainerPort
		}
	}
	terminates := p.DeletionTimestamp != nil
	return &discoveryv1.EndpointSlice{
		Namespace: p.Namespace, Name: p.Name, Labels: map[string]string{discoveryv1.LabelServiceName: service.Name},
		AddressType: discoveryv1.AddressTypeIPv4,
		Ports:       []discoveryv1.EndpointPort{{Name: &port.Name, Port: &number}},
		Endpoints: []discoveryv1.Endpoint{{
			Addresses:  []string{p.Status.PodIPs[0].IP},
			NodeName:   &p.Spec.NodeName,
			TargetRef:  &corev1.ObjectReference{Kind: "Pod", Namespace: p.Namespace, Name: p.Name, UID: p.UID},
			Conditions: discoveryv1.EndpointConditions{Ready: new(isReady(p) && !terminates), Serving: new(isReady(p)), Terminating: &terminates},
		}},
	}
}
