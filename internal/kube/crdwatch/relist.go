package crdwatch

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// relistPollInterval is how often relist checks an informer's store. An informer has no event for a completed list.
const relistPollInterval = 100 * time.Millisecond

// relist makes the informer of a kind list its objects again, and waits until it has replaced all of them.
//
// For a moment after a CRD upgrade, the API server accepts new fields but drops them from the events of open watches.
// An informer that receives such an event would keep the incomplete object until its next change.
func relist(ctx context.Context, c cache.Informers, example client.Object) error {
	found, err := c.GetInformer(ctx, example)
	if err != nil {
		return fmt.Errorf("get the informer of %T: %w", example, err)
	}
	i, ok := found.(*informer)
	if !ok {
		return fmt.Errorf("a %T cannot list again", found)
	}
	return i.relist(ctx)
}

// informer is an informer whose watch can be ended with an Expired error, which makes it list again.
type informer struct {
	toolscache.SharedIndexInformer
	source toolscache.ListerWatcherWithContext
	expire chan struct{}
}

// NewInformer returns an informer that supports RefreshAfterUpgrade. It is meant for cache.Options.
func NewInformer(source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	i := &informer{source: toolscache.ToListerWatcherWithContext(source), expire: make(chan struct{}, 1)}
	i.SharedIndexInformer = toolscache.NewSharedIndexInformer(
		&toolscache.ListWatch{ListWithContextFunc: i.source.ListWithContext, WatchFuncWithContext: i.watch}, example, resync, indexers)
	return i
}

func (i *informer) relist(ctx context.Context) error {
	outdated := sets.New(i.GetStore().List()...)
	select {
	case i.expire <- struct{}{}:
	default: // A list is already pending.
	}
	return wait.PollUntilContextCancel(ctx, relistPollInterval, true, func(context.Context) (bool, error) {
		return !slices.ContainsFunc(i.GetStore().List(), outdated.Has), nil
	})
}

// watch opens a watch that forwards the source's events until it expires.
func (i *informer) watch(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	source, err := i.source.WatchWithContext(ctx, options)
	if err != nil {
		return nil, err
	}
	events := make(chan watch.Event)
	proxy := watch.NewProxyWatcher(events)
	go func() {
		defer close(events)
		defer source.Stop()
		for event, isOpen := i.next(source, proxy); isOpen; event, isOpen = i.next(source, proxy) {
			select {
			case events <- event:
			case <-proxy.StopChan():
				return
			}
		}
	}()
	return proxy, nil
}

// next waits for the next event of a watch. isOpen is false if the source has ended, or the proxy was stopped.
func (i *informer) next(source watch.Interface, proxy *watch.ProxyWatcher) (event watch.Event, isOpen bool) {
	select {
	case event, isOpen = <-source.ResultChan():
		return event, isOpen
	case <-i.expire:
		return watch.Event{Type: watch.Error, Object: &apierrors.NewResourceExpired("the CRD has changed").ErrStatus}, true
	case <-proxy.StopChan():
		return watch.Event{}, false
	}
}
