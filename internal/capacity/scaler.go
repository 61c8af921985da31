package capacity

import "fmt"

// Scaler has the fields that decide how many replicas a model or one of its roles asks room for.
type Scaler struct {
	// Object is a name such as "modelautoscaler/chat". It is empty for the model's own spec.
	Object string
	// Bounds are in the order in which they can be lowered, so a minimum comes before its maximum.
	Bounds []Bound
}

// Bound is a field of a Scaler.
type Bound struct {
	Field string
	Value int32
}

// FixedScaler returns the Scaler of an object whose field replicas decides.
func FixedScaler(object string, replicas int32) Scaler {
	return Scaler{object, []Bound{{"replicas", replicas}}}
}

// Lower returns the edits after which there are at most so many replicas.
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
