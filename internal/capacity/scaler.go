package capacity

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
)

// Scaler identifies the object and the fields that determine the desired replica count of a model or one of its roles.
type Scaler struct {
	// Object names the object that sets the replica count, such as "modelautoscaler/chat". It is empty for the model's
	// own spec.
	Object string
	// Bounds lists the fields in the order in which they can be lowered, so a minimum comes before its maximum.
	Bounds []Bound
}

// Bound is the name and value of a field that sets or bounds a replica count, such as minReplicas.
type Bound struct {
	Field string
	Value int32
}

// FixedScaler returns the Scaler for an object whose replicas field alone sets the replica count.
func FixedScaler(object string, replicas int32) Scaler {
	return Scaler{object, []Bound{{"replicas", replicas}}}
}

// Lower returns instructions for the user, such as "lower replicas to 2", that reduce the replica count to at most the
// given number.
func (s Scaler) Lower(replicas int) (edits []string) {
	for _, b := range s.Bounds {
		if s.Object != "" {
			b.Field += " of " + s.Object
		}
		if int(b.Value) > replicas {
			edits = append(edits, fmt.Sprintf("lower %s to %d", b.Field, replicas))
		}
	}
	return edits
}

// ScalerLookup returns the Scalers of a workload, keyed by role, with "" for the whole model. A nil ScalerLookup finds
// nothing.
type ScalerLookup func(modelinfo.ID) map[string]Scaler

// scalerNote returns a parenthetical note that names the fields, such as an autoscaler's minReplicas, that would undo a
// manual scale-down of owner. It returns "" if there are no such fields.
func (lookup ScalerLookup) scalerNote(owner modelinfo.ID) string {
	if lookup == nil {
		return ""
	}
	scalers := lookup(owner)
	if len(scalers) == 0 {
		return ""
	}
	var parts []string
	for _, role := range slices.Sorted(maps.Keys(scalers)) {
		var fields []string
		for _, b := range scalers[role].Bounds {
			fields = append(fields, b.Field)
		}
		parts = append(parts, words.Join(fields)+" of "+scalers[role].Object)
	}
	return " (its size is set by " + strings.Join(parts, ", and by ") + ")"
}
