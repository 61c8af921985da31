package console

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/tunnel"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/controllers/gather"
)

// cluster holds the clients for the cluster that the kubeconfig selects.
type cluster struct {
	config    *rest.Config
	client    client.WithWatch
	discovery discovery.DiscoveryInterface
	core      corev1client.CoreV1Interface
	logs      diagnosis.Logs
	// context and namespace come from the flags or, by default, from the kubeconfig.
	context, namespace string
}

func connect(o *cli.Options) (c cluster, err error) {
	c.config, err = o.Config.ToRESTConfig()
	if err != nil {
		return c, fmt.Errorf("read the kubeconfig: %w", err)
	}
	kubeconfig, err := o.Config.ToRawKubeConfigLoader().RawConfig()
	if err != nil {
		return c, fmt.Errorf("read the kubeconfig: %w", err)
	}
	c.context = cmp.Or(*o.Config.Context, kubeconfig.CurrentContext)
	scheme, err := gather.NewScheme()
	if err != nil {
		return c, err
	}
	var errs [5]error
	// Unlike the client that the other commands use, this client discovers CRDs that are installed while the console
	// runs.
	c.client, errs[0] = client.NewWithWatch(c.config, client.Options{Scheme: scheme})
	c.discovery, errs[1] = discovery.NewDiscoveryClientForConfig(c.config)
	c.logs, errs[2] = diagnosis.NewLogs(o)
	c.namespace, errs[3] = o.Namespace()
	c.core, errs[4] = corev1client.NewForConfig(c.config)
	return c, cmp.Or(errs[:]...)
}

// ping checks the connection to the API server with the cheapest request that requires valid credentials.
func (c cluster) ping(ctx context.Context) error {
	return c.discovery.RESTClient().Get().AbsPath("/api").MaxRetries(0).Do(ctx).Error()
}

func (c cluster) openLog(ctx context.Context, run podlog.Run) (io.ReadCloser, error) {
	return c.core.Pods(run.Namespace).GetLogs(run.Pod, run.Options()).Stream(ctx)
}

func (c cluster) dial(ctx context.Context, pod types.NamespacedName, port int32) (net.Conn, error) {
	return tunnel.Dial(ctx, c.config, pod, port)
}
