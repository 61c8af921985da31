package why

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/exitlog"
)

const (
	// logLines reach from the exit of vLLM back to the error of a worker.
	logLines = 500
	// logTime limits the reading of all logs, which come from nodes that may be lost.
	logTime = 3 * time.Second
)

// completeExits finds in the logs of containers why they have exited, where their status does not say it. The kubelet
// copies only the last 2 KiB of a log, and nothing for exit code 0 or for a Pod from before Gangway 0.3.0.
func completeExits(ctx context.Context, o *cli.Options, m *observe.Model) error {
	config, err := o.Config.ToRESTConfig()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("create a client for logs: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, logTime)
	defer cancel()
	for _, pod := range podsOf(m) {
		for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			exit := exitlog.Last(&c)
			if c.Ready || exit == nil || !exitlog.LacksCause(exit) {
				continue
			}
			options := &corev1.PodLogOptions{Container: c.Name, Previous: c.State.Terminated == nil, TailLines: new(int64(logLines))}
			result := core.Pods(pod.Namespace).GetLogs(pod.Name, options).Do(ctx)
			log, err := result.Raw()
			switch {
			case apierrors.IsForbidden(err):
				m.Missing = append(m.Missing, result.Error().Error())
				return nil
			case err == nil && exitlog.Cause(string(log)) != "":
				exit.Message = string(log)
			}
		}
	}
	return nil
}

func podsOf(m *observe.Model) []*corev1.Pod {
	if m.ModelServing != nil {
		return m.ModelServing.Pods
	}
	return m.VLLMService.Pods
}
