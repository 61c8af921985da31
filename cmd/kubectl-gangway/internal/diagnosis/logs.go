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
	// logLines is how many lines are read from the end of a log. It is enough to reach back from vLLM's exit to the
	// worker error that caused it.
	logLines = 500
	// logTimeout limits the total time spent reading logs, because they come from nodes that may be unreachable.
	logTimeout = 3 * time.Second
)

// Exit identifies one termination of a container.
type Exit struct {
	Namespace, Pod, Container string
	// IsPrevious is true if the container has since been restarted, or is waiting to restart.
	IsPrevious bool
	// Finished is the time of the exit in Unix seconds. It distinguishes the runs of the same container.
	Finished int64
}

// Logs is a function that returns the last lines that a container logged before an exit, or "" if they do not show the
// cause.
type Logs func(context.Context, Exit) (string, error)

// NewLogs returns a Logs function that reads container logs from the API server.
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

// CompleteExits reads the logs of exited containers whose status does not show why they exited, and stores each log in
// m as the termination message. The status is often insufficient because the kubelet copies only the last 2 KiB of a
// log, and copies nothing for exit code 0 or for a Pod created before Gangway 0.3.0.
func CompleteExits(ctx context.Context, logs Logs, m *evidence.Model) {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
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
				pods[i] = pods[i].DeepCopy() // The Pod may be shared with a cache.
				exitlog.Last(&containersOf(pods[i])[j]).Message = log
			}
		}
	}
}

func containersOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}
