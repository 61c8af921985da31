package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/gguf"
)

// Options of a Node.
type Options struct {
	// StateDir is the state directory of the cluster. Required.
	StateDir string
	// Kubeconfig is the path of the administrator's kubeconfig. Required.
	Kubeconfig string
	// Programs is the directory of Gangway's programs. Default: bin in the root of the repository.
	Programs string
	// Model is the GGUF file that llama.cpp serves in all Pods. Default: a generated one, whose answers are random.
	Model string
	// Traefik also starts traefik, with two free ports for listeners of Gateways.
	Traefik bool
	// Out receives errors about single Pods. Default: none.
	Out io.Writer
}

func (o *Options) complete() error {
	if o.Out == nil {
		o.Out = io.Discard
	}
	if o.Programs == "" {
		root, err := cluster.RepositoryRoot()
		if err != nil {
			return err
		}
		o.Programs = filepath.Join(root, "bin")
	}
	return nil
}

// Check returns an error if this machine does not meet the requirements. Call it before starting a cluster.
func Check(o Options) error {
	if err := o.complete(); err != nil {
		return err
	}
	if o.Model != "" {
		if err := gguf.Check(o.Model); err != nil {
			return fmt.Errorf("the model cannot be served: %w; name a GGUF file, or none for a generated model", err)
		}
	}
	if os.Geteuid() != 0 {
		return errors.New("adding the Pod addresses to this machine requires root: run the command as root, or in a container with CAP_NET_ADMIN and CAP_SYS_ADMIN")
	}
	if _, err := exec.LookPath("ip"); err != nil {
		return errors.New("ip is missing: install iproute2 (Debian: apt-get install iproute2)")
	}
	if _, err := os.Stat(o.traefik()); o.Traefik && err != nil {
		return fmt.Errorf("%s is missing: build it with `make traefik` (about five minutes, once)", o.traefik())
	}
	return nil
}

func (o *Options) traefik() string { return filepath.Join(o.Programs, "assets/traefik") }

// Node runs the containers and Services of a cluster.
type Node struct {
	// TraefikPorts are the ports for listeners of traefik's Gateways.
	TraefikPorts []int

	network  *network
	services *services
	dns      io.Closer
	storage  *storage
	pods     *pods
	server   *server
	traefik  *cluster.Program
}

// Start starts a Node. If it fails, it stops all parts.
func Start(ctx context.Context, o Options) (n *Node, err error) {
	if err := errors.Join(o.complete(), Check(o)); err != nil {
		return nil, err
	}
	n = &Node{}
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Stop())
			n = nil
		}
	}()
	cfg, err := clientcmd.BuildConfigFromFlags("", o.Kubeconfig)
	if err != nil {
		return n, fmt.Errorf("read the kubeconfig: %w", err)
	}
	cfg.QPS, cfg.Burst = 500, 1000
	k8s, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return n, fmt.Errorf("create a client of the cluster: %w", err)
	}
	if n.network, err = openNetwork(ctx, cluster.NetworkOf(o.StateDir)); err != nil {
		return n, err
	}
	if n.services, err = serveServices(ctx, k8s, n.network.Network, cfg.Host, filepath.Join(o.StateDir, hostsFile), o.Out); err != nil {
		return n, err
	}
	// Only engines on several nodes need it, so a machine whose own DNS server has the port can run all else.
	if n.dns, err = n.services.serveDNS(); err != nil {
		n.services.log("real engines cannot resolve names: %v", err)
	}
	if o.Model == "" {
		o.Model = filepath.Join(o.StateDir, "random.gguf")
		if err := os.WriteFile(o.Model, gguf.RandomModel(), 0o600); err != nil {
			return n, fmt.Errorf("write the generated model: %w", err)
		}
	}
	n.storage, err = provideStorage(ctx, k8s, o)
	if err != nil {
		return n, fmt.Errorf("provide volumes: %w", err)
	}
	n.pods, err = runPods(ctx, k8s, n.network, n.storage, o)
	if err != nil {
		return n, err
	}
	if n.server, err = serve(ctx, n.pods); err != nil {
		return n, fmt.Errorf("serve the requests of the API server: %w", err)
	}
	if o.Traefik {
		n.traefik, n.TraefikPorts, err = startTraefik(ctx, o)
	}
	return n, err
}

// Kill sends SIGKILL to the program of a Pod, which then starts again, and waits until it has exited.
func (n *Node) Kill(pod *corev1.Pod) error {
	p, err := n.pods.process(pod)
	if err != nil {
		return err
	}
	p.signal(syscall.SIGKILL)
	<-p.exited.Done()
	return nil
}

// Freeze sends SIGSTOP to the program of a Pod. Its connections stay open.
func (n *Node) Freeze(pod *corev1.Pod) error {
	p, err := n.pods.process(pod)
	if err == nil {
		p.signal(syscall.SIGSTOP)
	}
	return err
}

// FailProbes makes the readiness probes of a Pod fail for as long as its program runs.
func (n *Node) FailProbes(pod *corev1.Pod) error {
	p, err := n.pods.process(pod)
	if err != nil {
		return err
	}
	p.failProbes.Store(true)
	return nil
}

// Stop stops all parts.
func (n *Node) Stop() error {
	var errs []error
	if n.traefik != nil {
		errs = append(errs, n.traefik.Stop(10*time.Second))
	}
	if n.server != nil {
		errs = append(errs, n.server.close())
	}
	if n.pods != nil {
		n.pods.close()
	}
	if n.storage != nil {
		errs = append(errs, n.storage.close())
	}
	if n.dns != nil {
		errs = append(errs, n.dns.Close())
	}
	if n.services != nil {
		n.services.close()
	}
	if n.network != nil {
		errs = append(errs, n.network.close())
	}
	return errors.Join(errs...)
}
