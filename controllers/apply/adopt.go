package apply

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// checkOwnerExists returns an error unless the API server confirms that the owner still exists and is not being
// deleted. It checks once per run. During a deletion with --cascade=orphan, the cache can show the orphaned objects
// before the owner's deletion. If they were adopted again, the garbage collector would delete them.
func (r *run) checkOwnerExists(ctx context.Context) error {
	r.ownerCheck.Do(func() {
		current := &metav1.PartialObjectMetadata{}
		current.SetGroupVersionKind(r.gvk(r.owner))
		if err := r.Live.Get(ctx, client.ObjectKeyFromObject(r.owner), current); err != nil {
			r.ownerErr = fmt.Errorf("read %q before it adopts objects: %w", r.owner.GetName(), err)
		} else if current.UID != r.owner.GetUID() || current.DeletionTimestamp != nil {
			r.ownerErr = fmt.Errorf("%q is being deleted, so it does not adopt objects", r.owner.GetName())
		}
	})
	return r.ownerErr
}
