package validating

import "github.com/gangway-serving/gangway/plan/names"

var (
	warnQueue = newRule(Rule{
		ID: "queue-not-open", Effect: Warns, Field: "metadata.annotations[" + names.AnnotationQueue + "]",
		Requirement: "the queue does not exist or is not open, so that no Pod is scheduled and rollouts wait",
		Example:     names.AnnotationQueue + ": team-a before that Queue is created",
		Fix:         "create or open the queue, or name another one",
	})
	warnSchedulerIgnores = newRule(Rule{
		ID: "scheduler-ignores", Effect: Warns, Field: "spec",
		Requirement: "the gang scheduler, or its configuration, ignores a field or cannot keep the Pods of a role replica together",
		Example:     "networkTopology without the plugin network-topology-aware; an entry Pod without requests",
		Fix:         "see the message",
	})
)

// schedulerWarnings reports the queue at a field with annotations, and the findings at the fields that toField returns.
func schedulerWarnings(s ClusterState, annotations string, toField fieldMapper) []Warning {
	var warnings []Warning
	if s.QueueRefusal != nil {
		warnings = append(warnings, Warning{Rule: warnQueue.ID, Field: annotations + "[" + names.AnnotationQueue + "]", Message: s.QueueRefusal.Message})
	}
	for _, f := range s.SchedulerIgnores {
		warnings = append(warnings, Warning{Rule: warnSchedulerIgnores.ID, Field: toField("", f.Field), Message: f.Message})
	}
	return warnings
}

func modelServingSchedulerWarnings(s ClusterState) []Warning {
	return schedulerWarnings(s, "metadata.annotations", func(_, field string) string { return field })
}
