package page

import (
	"errors"
	"fmt"
	"net/url"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
)

// Log holds the data for the section of a model's page that follows a Pod's log.
type Log struct {
	podlog.Choice
	podlog.Tail
}

type logValues struct {
	Log
	Notes                        []string
	PodOptions, ContainerOptions []option
	// Command is the kubectl command that prints the whole log.
	Command string
}

// option is an entry in the list for selecting a Pod or container log. Query is the URL query that selects that log.
type option struct {
	Label, Query string
	IsChosen     bool
}

// LogRequestOf returns the log selection that a URL query contains.
func LogRequestOf(query url.Values) podlog.Request {
	return podlog.Request{Pod: query.Get("pod"), Container: query.Get("container"), IsPrevious: query.Has("previous")}
}

func queryOf(request podlog.Request) string {
	query := url.Values{"pod": {request.Pod}}
	if request.Container != "" {
		query.Set("container", request.Container)
	}
	if request.IsPrevious {
		query.Set("previous", "1")
	}
	return "?" + query.Encode()
}

// values returns the template values for the log section, or nil if the model has no Pods.
func (l Log) values(frame Frame) *logValues {
	if len(l.Pods) == 0 {
		return nil
	}
	out := &logValues{Log: l, Notes: slices.Concat(l.Notes, l.gaps())}
	for _, pod := range l.Pods {
		out.PodOptions = append(out.PodOptions, option{pod, queryOf(podlog.Request{Pod: pod}), pod == l.Pod})
	}
	for _, c := range l.Containers {
		label, request := c.Name, podlog.Request{Pod: l.Pod, Container: c.Name}
		if c.IsInit {
			label += " (init)"
		}
		out.ContainerOptions = append(out.ContainerOptions, option{label, queryOf(request), c.Name == l.Container && !l.IsPrevious})
		if c.HasPrevious {
			request.IsPrevious = true
			out.ContainerOptions = append(out.ContainerOptions, option{label + ", previous run", queryOf(request), c.Name == l.Container && l.IsPrevious})
		}
	}
	args := []string{"logs", l.Pod, "-c", l.Container}
	if l.IsPrevious {
		args = append(args, "--previous")
	}
	out.Command = frame.Kubectl(l.Namespace, args...)
	return out
}

func (l Log) gaps() []string {
	switch {
	case errors.Is(l.Err, ttlcache.ErrPending):
		return []string{"Loading the log."}
	case apierrors.IsForbidden(l.Err):
		// The denial may also come from the node instead of the user's RBAC rules, so the original error is included.
		return []string{fmt.Sprintf("You do not have permission to read this log. "+
			`You need get access to pods/log in namespace %s, which the ClusterRole "view" grants. The API server returned: %s`, l.Namespace, l.Err)}
	case l.Err != nil:
		return []string{fmt.Sprintf("Cannot read the log (%s). The console will keep trying.", l.Err)}
	case l.HasStarted && len(l.Lines) == 0:
		return []string{"The container has not written any output."}
	default:
		return nil
	}
}
