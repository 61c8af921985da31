package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// managerState has the command of the manager, and its replicas.
type managerState struct {
	Path string   `json:"path"`
	Args []string `json:"args"`
	Env  []string `json:"env"`
	// Forwarder is the program that runs ForwardWebhooks.
	Forwarder string `json:"forwarder"`
	// PreStop is the time between the removal of a replica's endpoint and SIGTERM.
	PreStop  time.Duration `json:"preStop"`
	Replicas []replica     `json:"replicas"`
}

// replica has the ports of a replica. Each start uses new ones, because a replacement
// starts before the old process stops.
type replica struct {
	Webhook int `json:"webhook"`
	Health  int `json:"health"`
	Metrics int `json:"metrics"`
}

func (r replica) endpoint() endpoint {
	return endpoint{Address: address(r.Webhook), Readyz: fmt.Sprintf("http://%s/readyz", address(r.Health))}
}

const (
	// terminationGracePeriod is what the Deployment allows after the preStop delay.
	terminationGracePeriod = 40 * time.Second
	// replacedSuffix is added to the name of a process while its replacement starts.
	replacedSuffix = "-replaced"
)

func replicaName(i int) string { return fmt.Sprintf("%s-%d", managerName, i) }

// manager returns an error if Gangway is not installed, or if it has no replica i.
func (c *Cluster) manager(i int) (*managerState, error) {
	m := c.state.Manager
	if m == nil {
		return nil, errors.New("the cluster has no Gangway: install it with `bin/cluster install`")
	}
	if i < 0 || i >= len(m.Replicas) {
		return nil, fmt.Errorf("replica %d does not exist: the manager has the replicas 0 to %d; change their number with `bin/cluster install --replicas`", i, len(m.Replicas)-1)
	}
	return m, nil
}

// publish saves the state, and writes the endpoints of its replicas and of more.
func (c *Cluster) publish(more ...replica) error {
	if err := c.state.save(c.dir); err != nil {
		return err
	}
	var endpoints []endpoint
	for _, r := range slices.Concat(c.state.Manager.Replicas, more) {
		if r != (replica{}) {
			endpoints = append(endpoints, r.endpoint())
		}
	}
	return writeEndpoints(c.dir, endpoints)
}

// startForwarder does nothing if the forwarder is running.
func (c *Cluster) startForwarder() error {
	if p := c.state.process(forwarderName); p != nil && p.alive() {
		return nil
	}
	listen := address(c.state.Ports[forwarderName])
	_, err := c.launch(forwarderName, c.state.Manager.Forwarder, []string{"forward-webhooks", "--state-dir=" + c.dir, listen}, nil, listen)
	return err
}

// launchReplica starts replica i at new ports. old is also kept as an endpoint.
func (c *Cluster) launchReplica(ctx context.Context, i int, o GangwayOptions, old ...replica) error {
	if err := c.removeAbandonedLease(ctx); err != nil {
		return err
	}
	m := c.state.Manager
	ports, err := FreePorts(3)
	if err != nil {
		return err
	}
	r := replica{Webhook: ports[0], Health: ports[1], Metrics: ports[2]}
	m.Replicas[i] = r
	if err := c.publish(old...); err != nil {
		return err
	}
	args := slices.Concat(m.Args, []string{
		"--webhook-bind-address=" + address(r.Webhook),
		"--health-probe-bind-address=" + address(r.Health),
		"--metrics-bind-address=" + address(r.Metrics),
	}, o.Args)
	env := slices.Concat(m.Env, []string{"POD_NAME=" + replicaName(i)})
	p, err := c.launch(replicaName(i), cmp.Or(o.Manager, m.Path), args, env, address(r.Webhook))
	if err != nil {
		return err
	}
	return p.Await(ctx, Healthy(r.endpoint().Readyz))
}

// StartReplica starts a replica of the manager, and waits until it is ready. It does
// nothing if the replica is running. Manager and Args of o apply to this run only.
func (c *Cluster) StartReplica(ctx context.Context, i int, o GangwayOptions) error {
	if _, err := c.manager(i); err != nil {
		return err
	}
	if err := c.startForwarder(); err != nil {
		return err
	}
	if p := c.state.process(replicaName(i)); p != nil && p.alive() {
		return nil
	}
	return c.launchReplica(ctx, i, o)
}

// KillReplica sends a signal to a replica and waits until it exits. It does nothing if
// the replica is not running.
func (c *Cluster) KillReplica(i int, sig syscall.Signal) error {
	if _, err := c.manager(i); err != nil {
		return err
	}
	if p := c.state.process(replicaName(i)); p != nil {
		return p.kill(sig)
	}
	return nil
}

// StopReplica stops a replica as the deletion of its Pod does: it receives no new
// connections, and SIGTERM after the preStop delay of the Deployment.
func (c *Cluster) StopReplica(ctx context.Context, i int) error {
	m, err := c.manager(i)
	if err != nil {
		return err
	}
	m.Replicas[i] = replica{}
	return c.terminate(ctx, replicaName(i))
}

// terminate stops a process that has no endpoint in the state any more.
func (c *Cluster) terminate(ctx context.Context, name string) error {
	if err := c.publish(); err != nil {
		return err
	}
	p := c.state.process(name)
	if p == nil || !p.alive() {
		return nil
	}
	preStop := time.NewTimer(c.state.Manager.PreStop)
	defer preStop.Stop()
	select {
	case <-ctx.Done():
		return fmt.Errorf("interrupted while %s was stopping: %w", name, context.Cause(ctx))
	case <-preStop.C:
	}
	return p.stop(terminationGracePeriod)
}

// RestartManager replaces all replicas as an update of the Deployment does, with
// maxSurge 1 and maxUnavailable 0: each replica stops when its replacement is ready.
func (c *Cluster) RestartManager(ctx context.Context) error {
	m, err := c.manager(0)
	if err != nil {
		return err
	}
	for i, old := range m.Replicas {
		name := replicaName(i)
		if p := c.state.process(name); p != nil {
			p.Name += replacedSuffix
		}
		if err := c.launchReplica(ctx, i, GangwayOptions{}, old); err != nil {
			return err
		}
		if err := c.terminate(ctx, name+replacedSuffix); err != nil {
			return err
		}
		c.state.remove(func(p process) bool { return p.Name == name+replacedSuffix })
	}
	return c.state.save(c.dir)
}

// StartManager starts all replicas, see StartReplica.
func (c *Cluster) StartManager(ctx context.Context, o GangwayOptions) error {
	m, err := c.manager(0)
	if err != nil {
		return err
	}
	for i := range m.Replicas {
		if err := c.StartReplica(ctx, i, o); err != nil {
			return err
		}
	}
	return nil
}

// KillManager sends a signal to all replicas and waits until they exit.
func (c *Cluster) KillManager(sig syscall.Signal) error {
	return c.eachReplica(func(p process) error { return p.kill(sig) })
}

// StopManager stops all replicas with SIGTERM, and SIGKILL after 40 seconds.
func (c *Cluster) StopManager() error {
	return c.eachReplica(func(p process) error { return p.stop(terminationGracePeriod) })
}

// eachReplica calls f for all processes of the manager at the same time.
func (c *Cluster) eachReplica(f func(process) error) error {
	errs := make([]error, len(c.state.Processes))
	var wg sync.WaitGroup
	for i, p := range c.state.Processes {
		if isReplica(p) {
			wg.Go(func() { errs[i] = f(p) })
		}
	}
	wg.Wait()
	return errors.Join(errs...)
}

func isReplica(p process) bool { return strings.HasPrefix(p.Name, managerName+"-") }

// Leader returns the replica that runs the controllers.
func (c *Cluster) Leader(ctx context.Context) (int, error) {
	m, err := c.manager(0)
	if err != nil {
		return 0, err
	}
	for i := range m.Replicas {
		if p := c.state.process(replicaName(i)); p == nil || !p.alive() {
			continue
		}
		metrics, err := c.ReadMetrics(ctx, c.ReplicaMetrics(i))
		if err != nil {
			return 0, err
		}
		if strings.Contains(metrics, "\nleader_election_master_status{name=\"gangway\"} 1\n") {
			return i, nil
		}
	}
	return 0, errors.New("no replica is the leader")
}

// ManagerLog returns the path of the log of the first replica.
func (c *Cluster) ManagerLog() string { return c.ReplicaLog(0) }

// ReplicaLog returns the path of a replica's log. All runs append to it.
func (c *Cluster) ReplicaLog(i int) string {
	return filepath.Join(c.dir, "logs", replicaName(i)+".log")
}

// ManagerMetrics returns the URL of the metrics of the first replica, for ReadMetrics.
func (c *Cluster) ManagerMetrics() string { return c.ReplicaMetrics(0) }

// ReplicaMetrics returns the URL of a replica's metrics, for ReadMetrics. Each start of the
// replica changes it.
func (c *Cluster) ReplicaMetrics(i int) string {
	return "https://" + address(c.state.Manager.Replicas[i].Metrics) + "/metrics"
}
