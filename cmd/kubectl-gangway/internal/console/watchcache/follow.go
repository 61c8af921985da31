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

// rejectionPause is the delay before a rejected request is retried, in case the user has been granted the permission
// since.
const rejectionPause = 15 * time.Second

// reconnection is the back-off for restarting a watch. It is faster than the default of up to 30 seconds, because a
// user is looking at stale data in the meantime.
var reconnection = wait.Backoff{Duration: 250 * time.Millisecond, Factor: 2, Jitter: 0.5, Steps: 4, Cap: 2 * time.Second}

// isRejection reports whether err means that the API server is working but does not serve these objects to this user.
func isRejection(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
}

// listThenWatch prevents a Reflector from using a streaming list (WatchList) for its initial list. That request would
// fail for a user who is allowed to list but not to watch.
type listThenWatch struct{ *toolscache.ListWatch }

func (listThenWatch) IsWatchListSemanticsUnSupported() bool { return true }

// follow keeps the collection up to date until ctx is canceled.
func (c *collection) follow(ctx context.Context, from client.WithWatch) {
	var notBefore time.Time
	pauseIfRejected := func(err error) {
		if isRejection(err) {
			notBefore = time.Now().Add(rejectionPause)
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
				pauseIfRejected(err)
				c.listFailed(err)
			}
			return list, err
		},
		WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
			w, err := from.Watch(ctx, c.scope.kind.newList(), c.scope.options(raw))
			pauseIfRejected(err)
			if !isRejection(err) {
				c.setInterruption(err)
			}
			return w, err
		},
	}}
	options := toolscache.ReflectorOptions{Name: c.scope.kind.gvk.Kind, Backoff: new(reconnection)}
	toolscache.NewReflectorWithOptions(source, nil, c, options).RunWithContext(ctx)
}
