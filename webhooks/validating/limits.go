package validating

import (
	"iter"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// maxErrors limits the number of errors reported for one object, which also bounds the time to validate a large object.
const maxErrors = 100

// limited yields the indexes 0 to n-1, but stops early once errs contains maxErrors errors.
func limited(n int, errs *field.ErrorList) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := range n {
			if len(*errs) >= maxErrors || !yield(i) {
				return
			}
		}
	}
}
