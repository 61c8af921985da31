package modelnames

import (
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Split returns the name lists for status.nameSplit: the routed names that only some of the model's revisions serve. It
// returns nil if no name depends on which revision a replica has.
func (s ServedRevisions) Split(routed []string) *workloadv1alpha1.NameSplitStatus {
	var split workloadv1alpha1.NameSplitStatus
	for _, name := range routed {
		knowsIt := func(m servedRevision) bool { return !s.anyMayLack(name, m) }
		switch {
		case !knowsIt(s.newest) && slices.ContainsFunc(s.earlier, knowsIt):
			split.Earlier = append(split.Earlier, name)
		case knowsIt(s.newest) && s.anyMayLack(name, s.earlier...):
			// An earlier canary may serve the name too, but the update revision will take over that canary's replicas.
			split.Update = append(split.Update, name)
		}
	}
	if len(split.Earlier)+len(split.Update) == 0 {
		return nil
	}
	return &split
}

// FindUnserved returns a message about the first routed name that no wanted replica serves. If there is none, the
// message is about the first routed name that no available replica serves. It returns "" if there is no such name
// either.
func (s ServedRevisions) FindUnserved(routed []string, isPaused bool) string {
	firstUnknown := func(replicas func(servedRevision) int) int {
		revisions := slices.DeleteFunc(append([]servedRevision{s.newest}, s.earlier...), func(m servedRevision) bool { return replicas(m) == 0 })
		return slices.IndexFunc(routed, func(name string) bool { return s.allLack(name, revisions...) })
	}
	if i := firstUnknown(func(m servedRevision) int { return m.wanted }); i >= 0 {
		return s.whyUnwanted(routed[i], isPaused)
	}
	// A model can be Ready while some of its replicas are unavailable, such as the surge of a paused rollout.
	if i := firstUnknown(func(m servedRevision) int { return m.available }); i >= 0 {
		return fmt.Sprintf("no available Pod serves the model name %q, so requests for it fail: check the Pods that are not ready", routed[i])
	}
	return ""
}

func (s ServedRevisions) whyUnwanted(name string, isPaused bool) string {
	remedy := "add replicas, or lower the partition"
	if isPaused {
		remedy = "resume the rollout"
	}
	switch {
	case !s.allLack(name, s.newest):
		return fmt.Sprintf("no Pod serves the new model name %q, because all replicas are kept at an earlier revision: %s", name, remedy)
	case len(s.earlier) > 0 && !s.allLack(name, s.earlier...):
		return fmt.Sprintf("no Pod serves the previous model name %q, so requests for it fail; no replica is at that revision: make the name an alias, or %s", name, remedy)
	default:
		return s.FindRefused(name)
	}
}

// FindRefused returns a message, including the fix, about the first of the model names that the spec's engine would
// reject. It returns "" if there is no such name.
func (s ServedRevisions) FindRefused(models ...string) string {
	i := slices.IndexFunc(models, s.newest.Refuses)
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("no Pod serves the name %q in gatewayRef.models, so requests for it fail; the engine serves the model as %q: "+
		"list that name first in models and move %[1]q to gatewayRef.aliases, or add the name to --served-model-name or --lora-modules", models[i], s.newest.Base[0])
}
