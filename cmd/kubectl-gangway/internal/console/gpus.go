package console

import (
	"context"
	"net/http"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/page"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
)

const allocationAge = time.Second

// gpusView returns the view that shows the same GPU allocation as kubectl gangway gpus does for the namespace.
func gpusView(ctx context.Context, objects client.Reader, namespace string) view {
	reports := ttlcache.New(ctx, func(ctx context.Context, namespace string) (allocation.Report, error) {
		return gpus.Read(ctx, objects, namespace)
	})
	return func(r *http.Request, frame page.Frame) page.View {
		v := page.GPUs{Namespace: namespace, ShowsAll: r.FormValue("all") != "", Holder: r.FormValue("holder")}
		v.Allocation, v.Err = reports.Get(r.Context(), namespace, allocationAge)
		return v.View(frame)
	}
}
