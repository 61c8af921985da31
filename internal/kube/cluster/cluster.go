// Package cluster connects Gangway's programs to the cluster in which they run, detects its APIs and CRDs, and stops a former
// leader's writes once its Lease has expired.
package cluster

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	"github.com/gangway-serving/gangway/internal/command"
)

const (
	// DefaultNamespace is the namespace in which the manifests install Gangway.
	DefaultNamespace = "gangway-system"
	// namespaceFile contains the namespace of the Pod's ServiceAccount.
	namespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
)

// Config returns a program's client configuration, given the value of its --kubeconfig flag. It does not connect to the
// API server. Client-side rate limiting is disabled in favor of API Priority and Fairness.
func Config(program, kubeconfig string) (*rest.Config, error) {
	var cfg *rest.Config
	var err error
	if kubeconfig != "" {
		if _, err := os.Stat(kubeconfig); err != nil {
			return nil, command.UsageError{Err: command.Invalid("kubeconfig", kubeconfig, "cannot be read ("+command.Cause(err)+"); set it to the path of a kubeconfig file")}
		}
		cfg, err = clientcmd.BuildConfigFromFlags("", kubeconfig)
		if err != nil {
			return nil, command.UsageError{Err: command.Invalid("kubeconfig", kubeconfig,
				"is not a valid kubeconfig ("+err.Error()+"); check it with `kubectl --kubeconfig=FILE cluster-info`")}
		}
	} else if cfg, err = config.GetConfig(); err != nil {
		return nil, fmt.Errorf("no API server is configured (%w): set --kubeconfig or KUBECONFIG to the path of a kubeconfig file, or run in a Pod", err)
	}
	cfg.QPS = -1
	cfg.UserAgent = program + "/" + command.BuildVersion().Module
	return cfg, nil
}

// Namespace returns the namespace of the Pod, or DefaultNamespace outside a Pod.
func Namespace() string { return namespaceIn(namespaceFile) }

func namespaceIn(file string) string {
	b, err := os.ReadFile(file)
	if err != nil {
		return DefaultNamespace
	}
	if namespace := strings.TrimSpace(string(b)); namespace != "" {
		return namespace
	}
	return DefaultNamespace
}

// WaitForResources returns the resources of an API group version. It retries failed requests, except for NotFound,
// until ctx is done. When all nodes of a cluster restart, Gangway starts before the API server. If it exited, the
// kubelet would wait up to 5 minutes before restarting the container, and the webhooks would be unavailable meanwhile.
func WaitForResources(ctx context.Context, client *discovery.DiscoveryClient, groupVersion string) (list *metav1.APIResourceList, err error) {
	_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		l, failure := client.ServerResourcesForGroupVersionWithContext(ctx, groupVersion)
		if failure == nil || apierrors.IsNotFound(failure) {
			list, err = l, failure
			return true, nil
		}
		if err == nil {
			ctrl.Log.Info("Waiting for the API server", "error", failure.Error())
		}
		if err == nil || ctx.Err() == nil { // Do not replace the real cause with the cancellation of ctx.
			err = failure
		}
		return false, nil
	})
	return list, err
}
