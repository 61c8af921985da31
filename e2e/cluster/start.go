package cluster

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Timeouts of a start. They are long because the machine may be under load. If a
// program exits, the start fails immediately.
const (
	programLimit = 2 * time.Minute
	objectLimit  = 2 * time.Minute
)

func (c *Cluster) start(ctx context.Context, o Options) error {
	p := NewProgress(o.Out)
	p.printf("starting a cluster in %s\n", c.dir)
	var stageFiles []string
	err := p.Phase("choose ports, sign certificates", func() (err error) {
		c.state.Ports = map[string]int{}
		if err := c.choosePorts(portNames); err != nil {
			return err
		}
		if o.APIServerPort != 0 {
			c.state.Ports[apiServerName] = o.APIServerPort
		}
		if err := writePKI(c.dir, c.state.Ports[apiServerName]); err != nil {
			return err
		}
		if err := writeConfiguration(c.dir); err != nil {
			return err
		}
		stageFiles, err = writeStages(c.dir)
		return err
	})
	if err != nil {
		return err
	}

	run := func(name string, ready func(context.Context) error) error {
		return c.run(ctx, o, name, stageFiles, ready)
	}
	if err := p.Phase("etcd", func() error { return run(etcdName, c.probe(etcdName, "http", "/health")) }); err != nil {
		return err
	}
	if err := p.Phase("kube-apiserver", func() error { return run(apiServerName, c.apiServerReady) }); err != nil {
		return err
	}
	cl, err := c.client()
	if err != nil {
		return err
	}
	if err := p.Phase("kube-controller-manager, kube-scheduler", func() error {
		if err := run(kcmName, c.probe(kcmName, "https", "/healthz")); err != nil {
			return err
		}
		return run(ksName, c.probe(ksName, "https", "/healthz"))
	}); err != nil {
		return err
	}
	for _, name := range manifestNames {
		if name == "gateway-api" && o.ExperimentalGatewayAPI {
			name = "gateway-api-experimental"
		}
		var notes []string
		err := p.Phase("CRDs of "+name, func() error {
			objs, err := readManifests(filepath.Join(o.ManifestDir, name))
			if err != nil {
				return err
			}
			return applyAll(ctx, cl, slices.DeleteFunc(objs, func(u *unstructured.Unstructured) bool {
				leftOut := isTooNew(ctx, cl, u)
				if leftOut {
					notes = append(notes, "the CRD "+u.GetName()+" is not installed: it needs Kubernetes 1.31")
				}
				return leftOut
			}))
		})
		if err != nil {
			return err
		}
		for _, note := range notes {
			p.printf("  %s\n", note)
		}
	}
	if err := c.ensureVolcano(ctx, o, p); err != nil {
		return err
	}
	if err := p.Phase(fmt.Sprintf("kwok, %d nodes", o.Nodes.Count), func() error {
		policy, err := decode(kwokDeletes)
		if err != nil {
			return err
		}
		if err := applyAll(ctx, cl, policy); err != nil {
			return err
		}
		if err := run(kwokName, c.probe(kwokName, "http", "/healthz")); err != nil {
			return err
		}
		return createNodes(ctx, cl, o.Nodes)
	}); err != nil {
		return err
	}
	if err := p.Phase("nodes ready, default account", func() error {
		return c.pollWhileRunning(ctx, func(ctx context.Context) error { return schedulable(ctx, cl, o.Nodes.Count) })
	}); err != nil {
		return err
	}
	c.state.Ready = true
	return c.state.save(c.dir)
}

// run starts a program of the cluster, and waits until it is ready. Only kwok reads the stageFiles.
func (c *Cluster) run(ctx context.Context, o Options, name string, stageFiles []string, ready func(context.Context) error, extraArgs ...string) error {
	args, port := command(name, c.dir, c.state.Ports, stageFiles)
	program, err := c.launch(name, filepath.Join(o.BinDir, name), append(args, extraArgs...), nil, address(port))
	if err != nil {
		return err
	}
	return program.Await(ctx, ready)
}

func (c *Cluster) probe(name, scheme, path string) func(context.Context) error {
	return Healthy(fmt.Sprintf("%s://%s%s", scheme, address(c.state.Ports[name]), path))
}

// pollWhileRunning polls done. It fails immediately if a program exits.
func (c *Cluster) pollWhileRunning(ctx context.Context, done func(context.Context) error) error {
	return poll(ctx, objectLimit, func(ctx context.Context) error {
		for _, p := range c.state.Processes {
			if !p.alive() {
				return stopPolling{fmt.Errorf("%s exited\n%s", p.Name, logTail(p.Log))}
			}
		}
		return done(ctx)
	})
}

// schedulable returns an error while Pods cannot be scheduled.
func schedulable(ctx context.Context, cl client.Client, nodes int) error {
	list := &corev1.NodeList{}
	if err := cl.List(ctx, list); err != nil {
		return fmt.Errorf("list the nodes: %w", err)
	}
	ready := 0
	for _, n := range list.Items {
		if slices.ContainsFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool {
			return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
		}) && len(n.Spec.Taints) == 0 {
			ready++
		}
	}
	if ready < nodes {
		return fmt.Errorf("%d of %d nodes are ready and have no taint", ready, nodes)
	}
	if err := cl.Get(ctx, client.ObjectKey{Namespace: "default", Name: "default"}, &corev1.ServiceAccount{}); err != nil {
		return fmt.Errorf("get the default ServiceAccount: %w", err)
	}
	return nil
}

func (c *Cluster) client() (client.Client, error) { return NewClient(c.Kubeconfig()) }

// NewClient returns a client with the permissions of a kubeconfig.
func NewClient(kubeconfig string) (client.Client, error) {
	cfg, err := RESTConfig(kubeconfig)
	if err != nil {
		return nil, err
	}
	cl, err := client.New(cfg, client.Options{})
	if err != nil {
		return nil, fmt.Errorf("create a client of the cluster: %w", err)
	}
	return cl, nil
}

// apiServerReady returns an error while the API server is not ready.
func (c *Cluster) apiServerReady(ctx context.Context) error {
	cfg, err := c.RESTConfig()
	if err != nil {
		return err
	}
	hc, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return fmt.Errorf("create a client of the API server: %w", err)
	}
	defer hc.CloseIdleConnections()
	return get(ctx, hc, cfg.Host+"/readyz")
}

// insecure sends requests to the programs on loopback, which have self-signed
// certificates.
var insecure = &http.Client{Transport: &http.Transport{
	TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // See above.
}}

// Healthy returns a function that returns an error unless the URL returns 200.
func Healthy(url string) func(context.Context) error {
	return func(ctx context.Context) error { return get(ctx, insecure, url) }
}

func get(ctx context.Context, hc *http.Client, url string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return fmt.Errorf("request %s: %w", url, err)
	}
	resp, err := hc.Do(req)
	if err != nil {
		return err // It contains the method and the URL.
	}
	defer resp.Body.Close() //nolint:errcheck // Read only.
	if resp.StatusCode != http.StatusOK {
		body, err := io.ReadAll(io.LimitReader(resp.Body, 512))
		if err != nil {
			return fmt.Errorf("read the response of %s: %w", url, err)
		}
		return fmt.Errorf("%s returns %s: %s", url, resp.Status, body)
	}
	return nil
}
