package gather

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// logReader is an optional interface of the Downloads reader. It returns the tail of a download's log, which shows the
// progress.
type logReader interface {
	LogTail(ctx context.Context, pod *corev1.Pod) string
}

// weightsReader reads the state of a model's weights download. If downloads is nil, the Jobs are read through live.
type weightsReader struct{ cache, live, downloads client.Reader }

// weightsStatus holds the parts of a ModelServing's or VLLMService's status that describe its weights.
type weightsStatus struct {
	records    []workloadv1alpha1.WeightsStatus
	conditions []metav1.Condition
}

// mayNeedJob reports whether the model may need a new download Job. It returns false only if the weights are ready for
// this generation. For weights on a PersistentVolumeClaim, Gangway must also have deleted their finished Job.
func (s weightsStatus) mayNeedJob(generation int64) bool {
	c := meta.FindStatusCondition(s.conditions, workloadv1alpha1.ConditionWeightsReady)
	if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != generation || len(s.records) == 0 {
		return true
	}
	return s.records[0].ClaimName != "" && !s.records[0].JobRemoved
}

// read returns the observed state of a model's weights download. It reads nothing for a model that has never had
// weights. A missing permission is recorded in the result instead of returned as an error, because the model must still
// scale and recover.
func (r weightsReader) read(ctx context.Context, model client.Object, spec *workloadv1alpha1.WeightsSpec, status weightsStatus, pods []*corev1.Pod) (weightsjob.Observed, error) {
	if spec == nil && len(status.records) == 0 {
		return weightsjob.Observed{}, nil
	}
	from := cmp.Or(r.downloads, r.live)
	hasHostPath := func(r workloadv1alpha1.WeightsStatus) bool { return r.HostPath != "" }
	o, err := readJobs(ctx, from, model, slices.ContainsFunc(status.records, hasHostPath))
	if logs, ok := from.(logReader); ok && err == nil {
		readLogs(ctx, logs, &o, pods)
	}
	if err == nil && spec != nil && spec.ClaimName != "" {
		key := client.ObjectKey{Namespace: model.GetNamespace(), Name: spec.ClaimName}
		o.Claim, err = observed(ctx, r.cache, nil, key, &corev1.PersistentVolumeClaim{})
	}
	if apierrors.IsForbidden(err) {
		return weightsjob.Observed{Forbidden: err.Error()}, nil
	}
	if err == nil && spec != nil {
		r.addCluster(ctx, &o, spec, model.GetNamespace(), status.mayNeedJob(model.GetGeneration()))
	}
	return o, err
}

// readJobs returns the model's main download Job and, if withNodes is true, its per-node download Jobs. Each Job comes
// with its newest Pod.
func readJobs(ctx context.Context, from client.Reader, model client.Object, withNodes bool) (o weightsjob.Observed, err error) {
	ofModel := []client.ListOption{client.InNamespace(model.GetNamespace()), client.MatchingLabels{weightsjob.Label: model.GetName()}}
	var jobs batchv1.JobList
	if withNodes {
		err = from.List(ctx, &jobs, ofModel...)
	} else {
		jobs.Items = make([]batchv1.Job, 1)
		err = from.Get(ctx, client.ObjectKey{Namespace: model.GetNamespace(), Name: weightsjob.Name(model)}, &jobs.Items[0])
	}
	if client.IgnoreNotFound(err) != nil {
		return o, fmt.Errorf("read the Jobs that download the weights: %w", err)
	}
	owned := slices.DeleteFunc(pointers(jobs.Items), func(job *batchv1.Job) bool { return !metav1.IsControlledBy(job, model) })
	if len(owned) == 0 {
		return o, nil
	}
	var pods corev1.PodList
	if err := from.List(ctx, &pods, ofModel...); err != nil {
		return o, fmt.Errorf("list the Pods that download the weights: %w", err)
	}
	slices.SortFunc(owned, func(a, b *batchv1.Job) int { return cmp.Compare(a.Name, b.Name) })
	for _, job := range owned {
		if pod := newestPodOf(job, pointers(pods.Items)); job.Name == weightsjob.Name(model) {
			o.Job, o.JobPod = job, pod
		} else {
			o.NodeJobs = append(o.NodeJobs, weightsjob.Observed{Job: job, JobPod: pod})
		}
	}
	return o, nil
}

func newestPodOf(job *batchv1.Job, pods []*corev1.Pod) (newest *corev1.Pod) {
	for _, pod := range pods {
		isNewest := newest == nil || newest.CreationTimestamp.Before(&pod.CreationTimestamp)
		if isNewest && metav1.IsControlledBy(pod, job) {
			newest = pod
		}
	}
	return newest
}

// readLogs adds download logs to o. It reads at most one log each for the main Job, the per-node Jobs and the model's
// Pods, because every unresponsive kubelet delays the reconcile.
func readLogs(ctx context.Context, logs logReader, o *weightsjob.Observed, pods []*corev1.Pod) {
	if o.JobPod != nil {
		o.Log = logs.LogTail(ctx, o.JobPod)
	}
	isRunning := func(node weightsjob.Observed) bool {
		return node.JobPod != nil && node.JobPod.Status.Phase == corev1.PodRunning
	}
	if i := slices.IndexFunc(o.NodeJobs, isRunning); i >= 0 {
		o.NodeJobs[i].Log = logs.LogTail(ctx, o.NodeJobs[i].JobPod)
	}
	if pod := initcontainer.FirstRunning(pods); pod != nil {
		o.PodLog = logs.LogTail(ctx, pod)
	}
}
