package cluster

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// Options of a start. By default, the cluster is in .cluster of the repository
// and uses the programs in bin/assets.
type Options struct {
	// StateDir is the directory for all files of the cluster. Default: .cluster
	// in the root of the repository.
	StateDir string
	// BinDir is the directory of the programs. Default: bin/assets in the root of
	// the repository.
	BinDir string
	// ManifestDir has a directory of CRDs for each of Volcano, the Gateway API and
	// cert-manager. Default: bin/manifests in the root of the repository.
	ManifestDir string
	// ExperimentalGatewayAPI installs the CRDs of the Gateway API's experimental channel instead of the standard one.
	ExperimentalGatewayAPI bool
	// WithoutVolcano leaves Volcano's programs to a later Up, so that the demo can begin before they are built. The cluster
	// has Volcano's CRDs all the same.
	WithoutVolcano bool
	// APIServerPort is the port of the API server. Default: a free one.
	APIServerPort int
	Nodes         NodeOptions
	// Out receives the progress. Default: none.
	Out io.Writer
}

// Cluster is a running cluster.
type Cluster struct {
	dir   string
	state *state
	out   io.Writer
	// launching allows tests to start programs while InstallGangway waits for the manager.
	launching sync.Mutex
	// crds has the crdVersion of each CRD that applyGangway has applied, by a hash of its manifest.
	crds map[[sha256.Size]byte]crdVersion
	// scraper is the token of ReadMetrics.
	scraper cachedToken
}

// ErrNotRunning is returned by Attach.
var ErrNotRunning = errors.New("no cluster is running")

const defaultStateDir = ".cluster"

// minFree is the free disk space that a cluster requires.
const minFree = 1 << 30

func (o *Options) complete() error {
	if o.Out == nil {
		o.Out = io.Discard
	}
	if o.StateDir == "" || o.BinDir == "" || o.ManifestDir == "" {
		root, err := RepositoryRoot()
		if err != nil {
			return err
		}
		for dir, fallback := range map[*string]string{
			&o.StateDir: defaultStateDir, &o.BinDir: "bin/assets", &o.ManifestDir: "bin/manifests",
		} {
			if *dir == "" {
				*dir = filepath.Join(root, fallback)
			}
		}
	}
	for _, dir := range []*string{&o.StateDir, &o.BinDir, &o.ManifestDir} {
		abs, err := filepath.Abs(*dir)
		if err != nil {
			return fmt.Errorf("find the directory %s: %w", *dir, err)
		}
		*dir = abs
	}
	return o.Nodes.complete()
}

// RepositoryRoot returns the root of the Gangway repository that contains the
// working directory.
func RepositoryRoot() (string, error) {
	wd, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("find the working directory: %w", err)
	}
	for dir := wd; ; dir = filepath.Dir(dir) {
		b, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		if err == nil && strings.HasPrefix(string(b), "module github.com/gangway-serving/gangway\n") {
			return dir, nil
		}
		if dir == filepath.Dir(dir) {
			return "", fmt.Errorf("%s is not in the Gangway repository; change to a directory of the repository", wd)
		}
	}
}

// Up starts a cluster and waits until it is ready. If a cluster is running in the
// state directory, Up returns it, and started is false. It first stops programs
// that remain from an interrupted command. If the start fails, Up stops all
// programs and keeps the logs.
func Up(ctx context.Context, o Options) (c *Cluster, started bool, err error) {
	if err := o.complete(); err != nil {
		return nil, false, err
	}
	unlock, err := lock(o.StateDir)
	if err != nil {
		return nil, false, err
	}
	defer unlock()

	c, err = Attach(ctx, o.StateDir)
	if err == nil {
		c.out = o.Out
		if err := c.ensureVolcano(ctx, o, NewProgress(o.Out)); err != nil {
			return nil, false, err
		}
		return c, false, nil
	}
	if !errors.Is(err, ErrNotRunning) {
		return nil, false, err
	}
	c = &Cluster{dir: o.StateDir, state: &state{}, out: o.Out}
	if err := c.preflight(o); err != nil {
		return nil, false, err
	}
	if err := c.start(ctx, o); err != nil {
		// This also applies when ctx was cancelled.
		if stopErr := c.stopAll(); stopErr != nil {
			return nil, false, errors.Join(err, stopErr)
		}
		if ctx.Err() != nil {
			return nil, false, errors.New("interrupted; all programs are stopped")
		}
		return nil, false, err
	}
	return c, true, nil
}

// Attach returns the cluster that is running in a state directory. It returns
// ErrNotRunning if there is none, or if one of its programs has exited.
func Attach(ctx context.Context, stateDir string) (*Cluster, error) {
	o := Options{StateDir: stateDir}
	if err := o.complete(); err != nil {
		return nil, err
	}
	s, err := loadState(o.StateDir)
	if err != nil {
		return nil, err
	}
	c := &Cluster{dir: o.StateDir, state: s, out: io.Discard}
	if s == nil || !s.Ready {
		return nil, fmt.Errorf("%w in %s", ErrNotRunning, o.StateDir)
	}
	for _, name := range requiredPrograms(c.hasVolcano()) {
		if p := s.process(name); p == nil || !p.alive() {
			return nil, fmt.Errorf("%w in %s: %s has exited", ErrNotRunning, o.StateDir, name)
		}
	}
	if err := c.apiServerReady(ctx); err != nil {
		return nil, fmt.Errorf("%w in %s: the API server is not ready: %w", ErrNotRunning, o.StateDir, err)
	}
	return c, nil
}

// preflight checks the requirements of a start. It also stops the programs and
// removes the files of an earlier cluster.
func (c *Cluster) preflight(o Options) error {
	if err := checkPrograms(o.BinDir, requiredPrograms(!o.WithoutVolcano)); err != nil {
		return err
	}
	for _, name := range manifestNames {
		if _, err := os.Stat(filepath.Join(o.ManifestDir, name)); err != nil {
			return fmt.Errorf("%s is missing the CRDs of %s: copy them with `make tools`", o.ManifestDir, name)
		}
	}
	if o.APIServerPort != 0 {
		if err := checkFree("--api-server-port", o.APIServerPort); err != nil {
			return err
		}
	}
	old, err := loadState(c.dir)
	if err != nil {
		return err
	}
	if old != nil {
		c.state = old
	}
	if left := c.running(); len(left) > 0 {
		_, _ = fmt.Fprintf(c.out, "%s has a cluster of an interrupted command: stopping its %d programs\n", c.dir, len(left))
		if err := c.stopAll(); err != nil {
			return err
		}
	}
	if err := c.removeFiles(); err != nil {
		return err
	}
	c.state = &state{}
	var fs syscall.Statfs_t
	if err := syscall.Statfs(c.dir, &fs); err != nil {
		return fmt.Errorf("get the free disk space of %s: %w", c.dir, err)
	}
	if free := fs.Bavail * uint64(fs.Bsize); free < minFree {
		return fmt.Errorf("%d MiB of disk space are free for %s, a cluster requires %d MiB: free some space, or choose another directory with --state-dir", free>>20, c.dir, minFree>>20)
	}
	return nil
}

// removeFiles removes all files except the lock from the state directory.
func (c *Cluster) removeFiles() error {
	for _, name := range []string{stateFile, stateFile + ".tmp", endpointsFile, "etcd", "logs", "pki", "stages", kubeconfigFile, managerKubeconfigFile, schedulerConfFile, auditPolicyFile} {
		if err := os.RemoveAll(filepath.Join(c.dir, name)); err != nil {
			return fmt.Errorf("remove the files of an earlier cluster: %w", err)
		}
	}
	return nil
}

// Down stops all programs of the cluster in a state directory, and keeps the
// logs. stopped is the number of programs.
func Down(stateDir string) (stopped int, err error) {
	o := Options{StateDir: stateDir}
	if err := o.complete(); err != nil {
		return 0, err
	}
	if _, err := os.Stat(o.StateDir); err != nil {
		// The directory may have been removed while the programs were running.
		c := &Cluster{dir: o.StateDir, state: &state{}}
		return len(c.running()), c.stopProcesses()
	}
	unlock, err := lock(o.StateDir)
	if err != nil {
		return 0, err
	}
	defer unlock()
	s, err := loadState(o.StateDir)
	if err != nil {
		return 0, err
	}
	if s == nil {
		s = &state{}
	}
	c := &Cluster{dir: o.StateDir, state: s}
	stopped = len(c.running())
	return stopped, c.stopAll()
}

// running returns the running processes of this cluster: those in the state, and
// those with its marker.
func (c *Cluster) running() []identity {
	var ids []identity
	for _, p := range c.state.Processes {
		if p.alive() {
			ids = append(ids, p.identity)
		}
	}
	for _, id := range marked(c.dir) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// stopAll stops all processes of the cluster, and removes its state and data.
func (c *Cluster) stopAll() error {
	if err := c.stopProcesses(); err != nil {
		return err
	}
	if err := os.Remove(filepath.Join(c.dir, stateFile)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("remove the state of the cluster: %w", err)
	}
	return os.RemoveAll(filepath.Join(c.dir, "etcd"))
}

// stopProcesses stops the clients first, then the API server, then etcd.
func (c *Cluster) stopProcesses() error {
	last := []identity{}
	for _, name := range []string{apiServerName, etcdName} {
		if p := c.state.process(name); p != nil && p.alive() {
			last = append(last, p.identity)
		}
	}
	var first []identity
	for _, id := range c.running() {
		if !slices.Contains(last, id) {
			first = append(first, id)
		}
	}
	errs := make([]error, len(first))
	var wg sync.WaitGroup
	for i, id := range first {
		wg.Go(func() { errs[i] = id.stop(10 * time.Second) })
	}
	wg.Wait()
	for _, id := range last {
		errs = append(errs, id.stop(15*time.Second))
	}
	return errors.Join(errs...)
}

// Kubeconfig returns the path of the administrator's kubeconfig.
func (c *Cluster) Kubeconfig() string { return filepath.Join(c.dir, kubeconfigFile) }

// Dir returns the state directory.
func (c *Cluster) Dir() string { return c.dir }

// RESTConfig returns the administrator's client configuration.
func (c *Cluster) RESTConfig() (*rest.Config, error) { return RESTConfig(c.Kubeconfig()) }

// RESTConfig returns the client configuration of a kubeconfig, without a low limit for the rate of requests.
func RESTConfig(kubeconfig string) (*rest.Config, error) {
	cfg, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig of the cluster: %w", err)
	}
	cfg.QPS, cfg.Burst = 500, 1000
	return cfg, nil
}
