package cluster

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// GangwayOptions select the manifests and the program of Gangway. The defaults
// are those of the repository.
type GangwayOptions struct {
	// ConfigDir is the kustomization to install. Default: config/default.
	ConfigDir string
	// HelmArgs, if not empty, selects the chart instead of ConfigDir. They are flags of `helm template`, such as --values.
	HelmArgs []string
	// Kubectl is the program that renders ConfigDir. Default: bin/assets/kubectl.
	Kubectl string
	// Manager is the manager's program. Default: bin/gangway.
	Manager string
	// Args override the arguments of the Deployment in ConfigDir and the one for the
	// kubeconfig.
	Args []string
	// Replicas is the number of processes of the manager. Default: 1. A single one has a
	// Lease of several minutes, because nothing restarts it.
	Replicas int
	// Forwarder is the program that forwards webhook requests to the replicas that are
	// ready. Default: bin/cluster.
	Forwarder string
}

func (o *GangwayOptions) complete() error {
	root, err := RepositoryRoot()
	if err != nil {
		return err
	}
	for file, fallback := range map[*string]string{
		&o.ConfigDir: "config/default", &o.Kubectl: "bin/assets/kubectl", &o.Manager: "bin/gangway",
		&o.Forwarder: "bin/cluster",
	} {
		if *file == "" {
			*file = filepath.Join(root, fallback)
		}
		if _, err := os.Stat(*file); err != nil {
			return fmt.Errorf("%s is missing: run `make build tools`", *file)
		}
	}
	o.Replicas = cmp.Or(o.Replicas, 1)
	if o.Replicas < 0 {
		return fmt.Errorf("--replicas: %d is negative; use 1 or more", o.Replicas)
	}
	return nil
}

// InstallGangway applies the kustomization, and waits until the manager is ready.
// There is no container runtime, so it differs from a normal installation in two
// points: the replicas of the manager are processes of this machine instead of a
// Deployment, and the API server calls the webhooks by URL, see ForwardWebhooks. The
// manager authenticates as the ServiceAccount of the Deployment, so that it has the
// permissions of the kustomization.
//
// If Gangway is installed, InstallGangway applies the manifests again and
// restarts the manager.
func (c *Cluster) InstallGangway(ctx context.Context, o GangwayOptions) error {
	if err := o.complete(); err != nil {
		return err
	}
	objs, deployment, err := c.render(ctx, o)
	if err != nil {
		return err
	}
	if err := c.StopManager(); err != nil {
		return err
	}
	firstTime := c.state.Manager == nil
	c.state.remove(isReplica)
	c.state.Manager = &managerState{Replicas: make([]replica, o.Replicas)}
	if err := c.applyGangway(ctx, o, objs, deployment); err != nil {
		return err
	}
	if firstTime {
		// The garbage collector looks for new kinds when it starts, and then only every 30 seconds. Until it
		// finds ModelServing, it does not delete the Pods of a deleted one.
		if err := c.restart(ctx, kcmName, Healthy(fmt.Sprintf("https://%s/healthz", address(c.state.Ports[kcmName])))); err != nil {
			return err
		}
	}
	return c.StartManager(ctx, GangwayOptions{})
}

// render returns the objects of the kustomization or the chart, adapted to this cluster, and the manager's Deployment.
func (c *Cluster) render(ctx context.Context, o GangwayOptions) ([]*unstructured.Unstructured, *appsv1.Deployment, error) {
	var objs []*unstructured.Unstructured
	var err error
	if len(o.HelmArgs) > 0 {
		objs, err = renderChart(ctx, o.HelmArgs)
	} else {
		objs, err = kustomize(ctx, o.Kubectl, o.ConfigDir)
	}
	if err != nil {
		return nil, nil, err
	}
	objs, deployment, err := splitDeployment(objs)
	if err != nil {
		return nil, nil, fmt.Errorf("render %s: %w", o.ConfigDir, err)
	}
	for _, u := range objs {
		if err := errors.Join(useURL(u, c.state.Ports[forwarderName]), coverLoopback(u)); err != nil {
			return nil, nil, err
		}
	}
	return objs, deployment, nil
}

// kustomize returns the objects of a kustomization.
func kustomize(ctx context.Context, kubectl, dir string) ([]*unstructured.Unstructured, error) {
	out, err := exec.CommandContext(ctx, kubectl, "kustomize", dir).Output()
	if err != nil {
		return nil, fmt.Errorf("render %s: %w", dir, withStderr(err))
	}
	objs, err := decode(out)
	if err != nil {
		return nil, fmt.Errorf("render %s: %w", dir, err)
	}
	return objs, nil
}

// Apply applies a kustomization of the repository, such as config/gateway.
func (c *Cluster) Apply(ctx context.Context, dir string) error {
	root, err := RepositoryRoot()
	if err != nil {
		return err
	}
	objs, err := kustomize(ctx, filepath.Join(root, "bin/assets/kubectl"), filepath.Join(root, dir))
	if err != nil {
		return err
	}
	cl, err := c.client()
	if err != nil {
		return err
	}
	return applyAll(ctx, cl, objs)
}

// applyGangway applies the objects and stores the command of the manager. It does not change the replicas.
func (c *Cluster) applyGangway(ctx context.Context, o GangwayOptions, objs []*unstructured.Unstructured, d *appsv1.Deployment) error {
	cl, err := c.client()
	if err != nil {
		return err
	}
	if err := c.applyChanged(ctx, cl, objs); err != nil {
		return err
	}
	if len(o.HelmArgs) > 0 {
		if err := prune(ctx, cl, objs); err != nil {
			return err
		}
	}
	account := client.ObjectKey{Namespace: d.Namespace, Name: d.Spec.Template.Spec.ServiceAccountName}
	if err := c.writeAccountKubeconfig(ctx, cl, account, managerKubeconfigFile); err != nil {
		return err
	}
	m := c.state.Manager
	m.Path, m.Forwarder, m.PreStop = o.Manager, o.Forwarder, preStopDelay(d)
	m.Args = slices.Concat(containerArgs(d), c.managerArgs(d), leaseArgs(o.Replicas), o.Args)
	m.Env = []string{"POD_NAMESPACE=" + d.Namespace}
	return c.startMounter(d, o.Forwarder)
}

func withStderr(err error) error {
	if exit := (&exec.ExitError{}); errors.As(err, &exit) {
		return fmt.Errorf("%w: %s", err, bytes.TrimSpace(exit.Stderr))
	}
	return err
}

// splitDeployment returns the manager's Deployment and all other objects.
func splitDeployment(objs []*unstructured.Unstructured) (rest []*unstructured.Unstructured, d *appsv1.Deployment, err error) {
	for _, u := range objs {
		if u.GetKind() != "Deployment" || u.GetLabels()["app.kubernetes.io/component"] == "gateway" {
			rest = append(rest, u)
			continue
		}
		if d != nil {
			return nil, nil, fmt.Errorf("there are two Deployments, %q and %q; want one", d.Name, u.GetName())
		}
		d = &appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, d); err != nil {
			return nil, nil, fmt.Errorf("decode Deployment %q: %w", u.GetName(), err)
		}
	}
	if d == nil {
		return nil, nil, errors.New("there is no Deployment of the manager")
	}
	return rest, d, nil
}

// containerArgs returns the arguments of the manager's container, with the value
// of $(POD_NAMESPACE).
func containerArgs(d *appsv1.Deployment) []string {
	var args []string
	for _, container := range d.Spec.Template.Spec.Containers {
		if container.Name != "manager" && len(d.Spec.Template.Spec.Containers) > 1 {
			continue
		}
		for _, arg := range container.Args {
			args = append(args, strings.ReplaceAll(arg, "$(POD_NAMESPACE)", d.Namespace))
		}
	}
	return args
}

// preStopDelay returns the time for which the kubelet delays SIGTERM.
func preStopDelay(d *appsv1.Deployment) time.Duration {
	for _, container := range d.Spec.Template.Spec.Containers {
		if l := container.Lifecycle; l != nil && l.PreStop != nil && l.PreStop.Sleep != nil {
			return time.Duration(l.PreStop.Sleep.Seconds) * time.Second
		}
	}
	return 0
}

// managerArgs returns the arguments that depend on this cluster.
func (c *Cluster) managerArgs(d *appsv1.Deployment) []string {
	return append(c.certificateArgs(d),
		"--kubeconfig="+filepath.Join(c.dir, managerKubeconfigFile),
		"--namespace="+d.Namespace,
	)
}

// tokenExpiration is longer than the lifetime of a local cluster.
const tokenExpiration = 365 * 24 * time.Hour

// writeAccountKubeconfig writes a kubeconfig with the permissions of a ServiceAccount to a file in the state directory.
func (c *Cluster) writeAccountKubeconfig(ctx context.Context, cl client.Client, key client.ObjectKey, file string) error {
	account := &corev1.ServiceAccount{Namespace: key.Namespace, Name: key.Name}
	token := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		ExpirationSeconds: new(int64(tokenExpiration.Seconds())),
	}}
	if err := cl.SubResource("token").Create(ctx, account, token); err != nil {
		return fmt.Errorf("create a token for ServiceAccount %s/%s: %w", account.Namespace, account.Name, err)
	}
	ca, err := os.ReadFile(filepath.Join(c.dir, caFile))
	if err != nil {
		return fmt.Errorf("read the CA of the cluster: %w", err)
	}
	return writeKubeconfig(filepath.Join(c.dir, file), c.state.Ports[apiServerName], ca,
		&clientcmdapi.AuthInfo{Token: token.Status.Token})
}
