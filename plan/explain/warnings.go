package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/words"
)

// maxWarnings limits the warnings that one finding quotes. The latest warning alone is not enough, because the kubelet repeats
// harmless ones, such as a warning about DNS, with each attempt.
const maxWarnings = 4

// repeatsStatus matches the warnings that only repeat the reason in a container's status, such as "Error: ImagePullBackOff".
var repeatsStatus = regexp.MustCompile(`^Error: \w+$`)

func runsEngine(pod *corev1.Pod) bool {
	name := engine.Read(&pod.Spec).Container().Name
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Name == name && c.State.Running != nil })
}

// startupWarnings returns the warning Events of the Pods whose engine is not running, newest first.
func startupWarnings(pods []*corev1.Pod, events map[string][]*corev1.Event) (warnings []podstate.Warning) {
	for _, pod := range pods {
		if len(events[pod.Name]) > 0 && pod.DeletionTimestamp == nil && !runsEngine(pod) {
			warnings = append(warnings, podstate.Warnings(pod, events[pod.Name])...)
		}
	}
	slices.SortStableFunc(warnings, func(a, b podstate.Warning) int { return podstate.LastSeen(b.Event).Compare(podstate.LastSeen(a.Event)) })
	return slices.DeleteFunc(warnings, func(e podstate.Warning) bool { return repeatsStatus.MatchString(e.Message) })
}

// quoteWarnings adds the latest warning for each Event reason to a finding, whether or not Gangway recognizes the warning.
func (x *explanation) quoteWarnings(f *Finding, warnings []podstate.Warning) {
	reasons := sets.New[string]()
	for _, e := range warnings {
		if reasons.Has(e.Reason) || reasons.Len() == maxWarnings {
			continue
		}
		reasons.Insert(e.Reason)
		message := words.Printable(e.Message)
		if slices.ContainsFunc(f.Why, func(why string) bool { return strings.Contains(words.Printable(why), message) }) {
			continue
		}
		when := duration.HumanDuration(x.Now.Sub(podstate.LastSeen(e.Event))) + " ago"
		if e.IsOutdated {
			when += ", and has made progress since"
		}
		f.Why = append(slices.Clip(f.Why), fmt.Sprintf("Pod %s had the warning %s %s: %s", e.InvolvedObject.Name, e.Reason, when, message))
		if f.Advice == "" && !e.IsOutdated {
			f.Advice = fmt.Sprintf("fix the cause of the Pod's %s warning; to see all of its Events, run kubectl describe pod -n %s %s",
				e.Reason, e.Namespace, e.InvolvedObject.Name)
		}
	}
}
