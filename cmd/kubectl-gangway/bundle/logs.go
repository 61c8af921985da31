package bundle

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

const (
	// maxLogLines and maxLogSize (in bytes) limit each container log in the bundle. The last lines are kept.
	maxLogLines = 5000
	maxLogSize  = 1 << 20
	// maxLogs is the maximum number of Pods whose logs are read. The limit applies separately to the model's Pods and
	// to the Pods of the Gangway installation.
	maxLogs = 50
)

// containerLog identifies a log to collect: the log of a container or, if previous is true, of its previous instance.
type containerLog struct {
	folder, namespace, pod, container string
	previous                          bool
}

func (l containerLog) name() string {
	name := l.folder + "/logs/" + l.pod + "/" + l.container
	if l.previous {
		name += ".previous"
	}
	return name + ".log"
}

// addLogs selects the container logs of the given Pods for the bundle. Pods that are not Ready come first, followed by
// Pods that have restarted. The logs are read later, by writeLogs.
func (b *bundle) addLogs(folder string, objects []unstructured.Unstructured) {
	pods := make([]corev1.Pod, 0, len(objects))
	for i := range objects {
		var pod corev1.Pod
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(objects[i].Object, &pod); err != nil {
			b.addUnreadable("logs of Pod "+objects[i].GetName(), err)
			continue
		}
		pods = append(pods, pod)
	}
	slices.SortStableFunc(pods, func(x, y corev1.Pod) int { return cmp.Compare(rank(&x), rank(&y)) })
	if len(pods) > maxLogs {
		b.shortened = append(b.shortened, fmt.Sprintf("%s/logs: logs are included for %d of %d Pods, starting with Pods that are not Ready or have restarted",
			folder, maxLogs, len(pods)))
		pods = pods[:maxLogs]
	}
	for i := range pods {
		pod := &pods[i]
		for _, statuses := range [][]corev1.ContainerStatus{pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses} {
			for _, c := range statuses {
				l := containerLog{folder: folder, namespace: pod.Namespace, pod: pod.Name, container: c.Name}
				if c.State.Waiting == nil || c.RestartCount > 0 {
					b.logs = append(b.logs, l)
				}
				if l.previous = true; c.RestartCount > 0 {
					b.logs = append(b.logs, l)
				}
			}
		}
	}
}

// rank returns a sort key that is lower for Pods whose logs are more likely to explain a problem.
func rank(pod *corev1.Pod) int {
	switch {
	case !podstate.IsReady(pod):
		return 0
	case slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 }):
		return 1
	default:
		return 2
	}
}

// writeLogs reads the selected logs one at a time and passes each to write.
func (b *bundle) writeLogs(ctx context.Context, write func(name, text string) error) error {
	for _, l := range b.logs {
		text, shortened, err := b.read(ctx, l)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			b.addUnreadable(l.name(), err)
			continue
		}
		if shortened {
			b.shortened = append(b.shortened, l.name()+": the last lines")
		}
		if err := write(l.name(), text); err != nil {
			return err
		}
	}
	return nil
}

func (b *bundle) read(ctx context.Context, l containerLog) (text string, shortened bool, err error) {
	stream, err := b.pods.CoreV1().Pods(l.namespace).GetLogs(l.pod, &corev1.PodLogOptions{
		Container: l.container, Previous: l.previous, Timestamps: true, TailLines: ptr.To[int64](maxLogLines),
	}).Stream(ctx)
	if err != nil {
		return "", false, err
	}
	defer stream.Close() //nolint:errcheck // Read only.
	text, shortened, err = readEnd(stream, maxLogSize)
	// The kubelet does not report whether TailLines has dropped anything, so assume that it has if the limit is reached.
	return text, shortened || strings.Count(text, "\n") >= maxLogLines, err
}

// readEnd reads the whole stream and returns at most its last limit bytes. If it truncates the text, it also drops the
// first line, because a partial line could contain part of a secret.
func readEnd(stream io.Reader, limit int) (text string, shortened bool, err error) {
	var end []byte
	buffer := make([]byte, 64<<10)
	for {
		n, err := stream.Read(buffer)
		end = append(end, buffer[:n]...)
		if len(end) > 2*limit {
			end, shortened = append([]byte(nil), end[len(end)-limit:]...), true
		}
		if err == io.EOF {
			break
		}
		if err != nil {
			return "", false, err
		}
	}
	if len(end) > limit {
		end, shortened = end[len(end)-limit:], true
	}
	if shortened {
		end = end[bytes.IndexByte(end, '\n')+1:]
	}
	return string(end), shortened, nil
}
