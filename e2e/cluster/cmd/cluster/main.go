// Command cluster runs a Kubernetes cluster on this machine.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if err := newCommand().ExecuteContext(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		stop()
		os.Exit(1) //nolint:gocritic // stop was called.
	}
}

func newCommand() *cobra.Command {
	var o cluster.Options
	root := &cobra.Command{
		Use:   "cluster",
		Short: "Run a Kubernetes cluster on this machine",
		Long: `Runs a Kubernetes cluster on this machine: etcd, kube-apiserver,
kube-controller-manager, kube-scheduler and Volcano are processes on 127.0.0.1, and
kwok simulates the nodes. "make tools" provides the programs in bin/assets.`,
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	// By default, cobra prints to stderr.
	root.SetOut(os.Stdout)
	root.PersistentFlags().StringVar(&o.StateDir, "state-dir", "", "directory for all files of the cluster (default .cluster in the repository)")
	root.AddCommand(upCommand(&o), downCommand(&o), statusCommand(&o), installCommand(&o), managerCommand(&o), kueueCommand(&o), forwardCommand(&o), mountCommand(&o))
	return root
}

func upCommand(o *cluster.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "up",
		Short: "Start the cluster and wait until it is ready",
		Long: `Starts the cluster and waits until it is ready. If a cluster is running in the state
directory, the command only starts Volcano there, if an earlier start has left it out.`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			begin := time.Now()
			o.Out = cmd.OutOrStdout()
			c, started, err := cluster.Up(cmd.Context(), *o)
			if err != nil {
				return err
			}
			kubeconfig := relative(c.Kubeconfig())
			dir := relative(c.Dir())
			if started {
				cmd.Printf("the cluster is ready after %.1fs\n", time.Since(begin).Seconds())
			} else {
				cmd.Printf("a cluster is already running in %s\n", dir)
			}
			cmd.Printf("  kubeconfig:   %s\n", kubeconfig)
			cmd.Printf("  try it:       bin/assets/kubectl --kubeconfig %s get nodes\n", kubeconfig)
			cmd.Printf("  programs:     bin/cluster status%s\n", stateFlag(o))
			cmd.Printf("  logs:         %s\n", filepath.Join(dir, "logs"))
			cmd.Printf("  stop:         bin/cluster down%s\n", stateFlag(o))
			return nil
		},
	}
	cmd.Flags().IntVar(&o.Nodes.Count, "nodes", 4, "number of simulated nodes")
	cmd.Flags().BoolVar(&o.WithoutVolcano, "without-volcano", false, "leave Volcano's programs to a later run of this command")
	cmd.Flags().IntVar(&o.APIServerPort, "api-server-port", 0, "port of the API server on 127.0.0.1 (default a free one)")
	cmd.Flags().StringVar(&o.BinDir, "bin-dir", "", "directory of the programs (default bin/assets in the repository)")
	cmd.Flags().StringVar(&o.ManifestDir, "manifest-dir", "", "directory of the CRDs (default bin/manifests in the repository)")
	return cmd
}

func downCommand(o *cluster.Options) *cobra.Command {
	return &cobra.Command{
		Use:   "down",
		Short: "Stop the cluster, and keep its logs",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			begin := time.Now()
			n, err := cluster.Down(o.StateDir)
			if err != nil {
				return err
			}
			if n == 0 {
				cmd.Println("no cluster is running")
				return nil
			}
			cmd.Printf("stopped %d programs in %.1fs\n", n, time.Since(begin).Seconds())
			return nil
		},
	}
}

func statusCommand(o *cluster.Options) *cobra.Command {
	return &cobra.Command{
		Use:   "status",
		Short: "Show the programs of the cluster, and fail if one has exited",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			s, err := cluster.ReadStatus(o.StateDir)
			if err != nil {
				return err
			}
			if len(s.Processes) == 0 {
				return fmt.Errorf("no cluster is running in %s; start one with `bin/cluster up`", relative(s.Dir))
			}
			if err := s.Print(cmd.OutOrStdout()); err != nil {
				return err
			}
			if !s.Running() {
				return errors.New("a program has exited: see its log, then restart the cluster with `bin/cluster down` and `bin/cluster up`")
			}
			return nil
		},
	}
}

func installCommand(o *cluster.Options) *cobra.Command {
	var in cluster.GangwayOptions
	cmd := &cobra.Command{
		Use:   "install [-- MANAGER-ARGS...]",
		Short: "Install Gangway from config/default and run its manager on this machine",
		RunE: func(cmd *cobra.Command, args []string) error {
			begin := time.Now()
			c, err := cluster.Attach(cmd.Context(), o.StateDir)
			if err != nil {
				return fmt.Errorf("%w; start one with `bin/cluster up`", err)
			}
			in.Args = args
			if err := c.InstallGangway(cmd.Context(), in); err != nil {
				return err
			}
			cmd.Printf("Gangway is installed, its manager is ready after %.1fs; its log is %s\n", time.Since(begin).Seconds(), relative(c.ManagerLog()))
			return nil
		},
	}
	cmd.Flags().StringVar(&in.ConfigDir, "config-dir", "", "kustomization to install (default config/default in the repository)")
	cmd.Flags().IntVar(&in.Replicas, "replicas", 1, "number of replicas of the manager")
	cmd.Flags().StringVar(&in.Manager, "manager", "", "the manager's program (default bin/gangway in the repository)")
	return cmd
}

func managerCommand(o *cluster.Options) *cobra.Command {
	cmd := &cobra.Command{Use: "manager", Short: "Start or stop the manager of `cluster install`"}
	run := func(use, short string, all func(context.Context, *cluster.Cluster) error, one func(context.Context, *cluster.Cluster, int) error) {
		sub := &cobra.Command{Use: use, Short: short, Args: cobra.NoArgs}
		replica := -1
		if one != nil {
			sub.Flags().IntVar(&replica, "replica", replica, "number of one replica, from 0 (default all)")
		}
		sub.RunE = func(cmd *cobra.Command, _ []string) error {
			c, err := cluster.Attach(cmd.Context(), o.StateDir)
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("replica") {
				return one(cmd.Context(), c, replica)
			}
			return all(cmd.Context(), c)
		}
		cmd.AddCommand(sub)
	}
	run("start", "Start the manager and wait until it is ready",
		func(ctx context.Context, c *cluster.Cluster) error {
			return c.StartManager(ctx, cluster.GangwayOptions{})
		},
		func(ctx context.Context, c *cluster.Cluster, i int) error {
			return c.StartReplica(ctx, i, cluster.GangwayOptions{})
		})
	run("stop", "Stop the manager with SIGTERM",
		func(_ context.Context, c *cluster.Cluster) error { return c.StopManager() },
		func(ctx context.Context, c *cluster.Cluster, i int) error { return c.StopReplica(ctx, i) })
	run("kill", "Stop the manager with SIGKILL",
		func(_ context.Context, c *cluster.Cluster) error { return c.KillManager(syscall.SIGKILL) },
		func(_ context.Context, c *cluster.Cluster, i int) error { return c.KillReplica(i, syscall.SIGKILL) })
	run("restart", "Replace the replicas one at a time, as an update of the Deployment does",
		func(ctx context.Context, c *cluster.Cluster) error { return c.RestartManager(ctx) }, nil)
	return cmd
}

func kueueCommand(o *cluster.Options) *cobra.Command {
	var in cluster.KueueOptions
	start := &cobra.Command{
		Use:   "start",
		Short: "Install and start Kueue, or restart it with another configuration",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			begin := time.Now()
			c, err := cluster.Attach(cmd.Context(), o.StateDir)
			if err != nil {
				return fmt.Errorf("%w; start one with `bin/cluster up`", err)
			}
			if err := c.StartKueue(cmd.Context(), in); err != nil {
				return err
			}
			cmd.Printf("Kueue is ready after %.1fs; its log is in %s\n", time.Since(begin).Seconds(), relative(filepath.Join(c.Dir(), "logs")))
			return nil
		},
	}
	start.Flags().StringVar(&in.Configuration, "configuration", "", "fields of Kueue's configuration file as YAML, such as 'waitForPodsReady: {timeout: 1m}'")
	stop := &cobra.Command{
		Use:   "stop",
		Short: "Stop Kueue; its webhooks then reject new Pods, as during an outage",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := cluster.Attach(cmd.Context(), o.StateDir)
			if err != nil {
				return err
			}
			return c.StopKueue()
		},
	}
	cmd := &cobra.Command{Use: "kueue", Short: "Start or stop Kueue"}
	cmd.AddCommand(start, stop)
	return cmd
}

func forwardCommand(o *cluster.Options) *cobra.Command {
	return &cobra.Command{
		Use:    "forward-webhooks ADDRESS",
		Short:  "Forward webhook requests to the replicas that are ready; started by `cluster install`",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return cluster.ForwardWebhooks(cmd.Context(), o.StateDir, args[0], cmd.ErrOrStderr())
		},
	}
}

func mountCommand(o *cluster.Options) *cobra.Command {
	return &cobra.Command{
		Use:    "mount-secret NAMESPACE NAME DIR",
		Short:  "Write a Secret to a directory, as the kubelet does; started by `cluster install`",
		Hidden: true,
		Args:   cobra.ExactArgs(3),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := cluster.Attach(cmd.Context(), o.StateDir)
			if err != nil {
				return err
			}
			return c.MountSecret(cmd.Context(), client.ObjectKey{Namespace: args[0], Name: args[1]}, args[2], cmd.ErrOrStderr())
		},
	}
}

// stateFlag returns the flag for commands in hints, if it was set.
func stateFlag(o *cluster.Options) string {
	if o.StateDir == "" {
		return ""
	}
	return " --state-dir " + o.StateDir
}

// relative returns a path below the working directory as a relative path.
func relative(path string) string {
	wd, err := os.Getwd()
	if err != nil {
		return path
	}
	rel, err := filepath.Rel(wd, path)
	if err != nil || !filepath.IsLocal(rel) {
		return path
	}
	return rel
}
