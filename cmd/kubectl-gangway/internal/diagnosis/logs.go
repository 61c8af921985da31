package diagnosis

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
)

const (
	// logLines reach from the exit of vLLM back to the error of a worker.
	logLines = 500
	// logTime limits the reading of all logs, which come from nodes that may be lost.
	logTime = 3 * time.Second
)

// Exit names the end of one run of a container.
type Exit struct {
	Namespace, Pod, Container string
	// IsPrevious says that the container has been restarted since, or waits for that.
	IsPrevious bool
	// Finished tells the runs apart, in seconds since 1970.
	Finished int64
}

// Logs returns the end of the log before an exit, or "" if that does not show the cause.
type Logs func(context.Context, Exit) (string, error)

// NewLogs returns Logs that ask the API server.
func NewLogs(o *cli.Options) (Logs, error) {
	config, err := o.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for logs: %w", err)
	}
	return func(ctx context.Context, e Exit) (string, error) {
		options := &corev1.PodLogOptions{Container: e.Container, Previous: e.IsPrevious, TailLines: new(int64(logLines))}
		result := core.Pods(e.Namespace).GetLogs(e.Pod, options).Do(ctx)
		log, err := result.Raw()
		if err != nil || exitlog.Cause(string(log)) == "" {
			return "", result.Error()
		}
		return string(log), nil
	}, nil
}

// CompleteExits finds in the logs of containers why they have exited, where their status does not say it. The kubelet
// copies only the last 2 KiB of a log, and nothing for exit code 0 or for a Pod from before Gangway 0.3.0.
func CompleteExits(ctx context.Context, logs Logs, m *evidence.Model) {
	ctx, cancel := context.WithTimeout(ctx, logTime)
	defer cancel()
	pods := evidence.Pods(m)
	for i, pod := range pods {
		for j, c := range containersOf(pod) {
			exit := exitlog.Last(&c)
			if c.Ready || exit == nil || !exitlog.LacksCause(exit) {
				continue
			}
			log, err := logs(ctx, Exit{pod.Namespace, pod.Name, c.Name, c.State.Terminated == nil, exit.FinishedAt.Unix()})
			switch {
			case apierrors.IsForbidden(err):
				m.Missing = append(m.Missing, err.Error())
				return
			case log != "":
				pods[i] = pods[i].DeepCopy() // The Pod may belong to a cache.
				exitlog.Last(&containersOf(pods[i])[j]).Message = log
			}
		}
	}
}

func containersOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}
