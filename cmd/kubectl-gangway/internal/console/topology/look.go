package topology

import (
	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

// Look is the state that a square in the diagram shows. Each Look has its own symbol as well as its own colour.
type Look int

// These are the values of Look, ordered from the state that needs the least attention to the state that needs the most.
const (
	Ready Look = iota
	Earlier
	Leaving
	Starting
	Waiting
	Failing
)

// String returns the look's CSS class.
func (l Look) String() string {
	return [...]string{"ready", "earlier", "leaving", "starting", "waiting", "failing"}[l]
}

// Label returns the text that describes the look in a legend.
func (l Look) Label() string {
	return [...]string{"ready", "ready, earlier revision", "stopping", "starting", "not scheduled", "failing"}[l]
}

func lookOfPod(pod modelstatus.Part, isEarlier bool) Look {
	switch {
	case pod.Healthy && isEarlier:
		return Earlier
	case pod.State == modelstatus.Pending || pod.State == modelstatus.Missing:
		return Waiting
	default:
		return lookOfGroup(pod)
	}
}

func lookOfGroup(part modelstatus.Part) Look {
	switch {
	case part.State == modelstatus.Outdated:
		return Earlier
	case part.Healthy:
		return Ready
	case part.State == modelstatus.Deleting || part.State == modelstatus.Terminating:
		return Leaving
	case modelstatus.IsTransient(part.State) || part.State == aiinfrav1alpha1.ReasonDeploymentProgressing:
		return Starting
	default:
		return Failing
	}
}
