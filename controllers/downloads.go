package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups="",resources=pods/log,verbs=get
// +kubebuilder:rbac:groups="",resources=events,verbs=list

// logTimeout limits how long an unresponsive kubelet can delay a reconcile that reads a download's log.
const logTimeout = time.Second

// downloads reads the Jobs that download weights, their Pods and their logs.
//
// The controllers do not wait for its cache to sync. A manager whose RBAC role comes from an earlier release, and does
// not cover Jobs, can therefore still reconcile all models.
type downloads struct {
	cache, live client.Reader
	informers   []cache.Informer
	quotas      cache.Informer
	pods        corev1client.PodsGetter
	// logs caches the tail of each download's log, by Pod UID.
	logs *utilcache.Expiring
}

func newDownloads(ctx context.Context, mgr ctrl.Manager, namespaces []string) (*downloads, error) {
	objects, err := addCache(mgr, namespaces, cache.Options{
		DefaultLabelSelector: gather.HasLabel(weightsjob.Label), DefaultTransform: dropScript,
		ByObject: map[client.Object]cache.ByObject{&corev1.ResourceQuota{}: {Label: labels.Everything()}},
	})
	if err != nil {
		return nil, err
	}
	pods, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("create the client for logs: %w", err)
	}
	d := &downloads{cache: objects, live: mgr.GetAPIReader(), pods: pods, logs: utilcache.NewExpiring()}
	for _, kind := range []client.Object{&batchv1.Job{}, &corev1.Pod{}} {
		informer, err := objects.GetInformer(ctx, kind, cache.BlockUntilSynced(false))
		if err != nil {
			return nil, fmt.Errorf("watch the %T of downloads: %w", kind, err)
		}
		d.informers = append(d.informers, informer)
	}
	d.quotas, err = objects.GetInformer(ctx, &corev1.ResourceQuota{}, cache.BlockUntilSynced(false))
	if err != nil {
		return nil, fmt.Errorf("watch the quotas for downloads: %w", err)
	}
	return d, nil
}

// dropScript is a cache transform for download Jobs and their Pods. It drops the download script, which makes up most
// of their size. For a Pod, it drops the whole spec.
func dropScript(obj any) (any, error) {
	switch o := obj.(type) {
	case *batchv1.Job:
		o.ManagedFields = nil
		o.Spec.Template.Spec.Containers[0].Command = nil
	case *corev1.Pod:
		o.ManagedFields = nil
		o.Spec = corev1.PodSpec{}
	}
	return obj, nil
}

// watch adds watches to b that reconcile a model when its download Job or the Job's Pod changes, or when a quota in its
// namespace is full.
func (d *downloads) watch(b *builder.Builder) {
	for _, informer := range d.informers {
		b.WatchesRawSource(&source.Informer{Informer: informer, Handler: handler.EnqueueRequestsFromMapFunc(namedByLabel(weightsjob.Label))})
	}
	b.WatchesRawSource(&source.Informer{Informer: d.quotas, Handler: handler.EnqueueRequestsFromMapFunc(d.modelsInFullQuota)})
}

func (d *downloads) reader() client.Reader {
	for _, informer := range d.informers {
		if !informer.HasSynced() {
			return d.live
		}
	}
	return d.cache
}

// Get implements client.Reader. It reads from the API server until the cache has synced.
func (d *downloads) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	return d.reader().Get(ctx, key, obj, opts...)
}

// List implements client.Reader. It reads from the API server until the cache has synced.
func (d *downloads) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return d.reader().List(ctx, list, opts...)
}

// LogTail returns the last log lines of a running weights download, in either a Job's Pod or a model's Pod. The result
// is cached for a while, because every change in progress causes a status update, which triggers another reconcile. The
// log is needed only to report progress, so LogTail returns "" on an error.
func (d *downloads) LogTail(ctx context.Context, pod *corev1.Pod) string {
	isRunning := func(c corev1.ContainerStatus) bool { return c.Name == weightsjob.Container && c.State.Running != nil }
	container := weightsjob.Container
	if initcontainer.IsRunning(pod) {
		container = initcontainer.Container
	} else if !slices.ContainsFunc(pod.Status.ContainerStatuses, isRunning) {
		return ""
	}
	if tail, found := d.logs.Get(pod.UID); found {
		return tail.(string)
	}
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	options := &corev1.PodLogOptions{Container: container, TailLines: new(int64(10)), LimitBytes: new(int64(64 << 10))}
	tail, err := d.pods.Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
	if err != nil {
		ctrl.LoggerFrom(ctx).V(1).Info("The progress of a download cannot be read", "pod", pod.Name, "error", err)
		tail = nil
	}
	d.logs.Set(pod.UID, string(tail), weightsjob.ProgressInterval)
	return string(tail)
}
