package watchcache

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// refusalPause is the time after which a refused request is tried again. The user may have got the permission since.
const refusalPause = 15 * time.Second

// reconnection is quicker than the default of 30 seconds, because someone is looking at old figures.
var reconnection = wait.Backoff{Duration: 250 * time.Millisecond, Factor: 2, Jitter: 0.5, Steps: 4, Cap: 2 * time.Second}

// isRefusal reports whether the API server works, but does not give the objects to this user.
func isRefusal(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
}

// listThenWatch keeps a Reflector from streaming its first list. A user who may only list would get an error for that.
type listThenWatch struct{ *toolscache.ListWatch }

func (listThenWatch) IsWatchListSemanticsUnSupported() bool { return true }

// follow keeps the collection current until ctx ends.
func (c *collection) follow(ctx context.Context, from client.WithWatch) {
	var notBefore time.Time
	pauseIfRefused := func(err error) {
		if isRefusal(err) {
			notBefore = time.Now().Add(refusalPause)
		}
	}
	source := listThenWatch{&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, raw metav1.ListOptions) (runtime.Object, error) {
			select {
			case <-time.After(time.Until(notBefore)):
			case <-ctx.Done():
			}
			list := c.scope.kind.newList()
			err := from.List(ctx, list, c.scope.options(raw))
			if err != nil {
				pauseIfRefused(err)
				c.listFailed(err)
			}
			return list, err
		},
		WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
			w, err := from.Watch(ctx, c.scope.kind.newList(), c.scope.options(raw))
			pauseIfRefused(err)
			if !isRefusal(err) {
				c.setInterruption(err)
			}
			return w, err
		},
	}}
	options := toolscache.ReflectorOptions{Name: c.scope.kind.gvk.Kind, Backoff: new(reconnection)}
	toolscache.NewReflectorWithOptions(source, nil, c, options).RunWithContext(ctx)
}
