package inference

import "testing"

func TestSaltedOperationsAreKnownAndRunTheModel(t *testing.T) {
	for _, name := range saltedOperations {
		if o := Of("POST", "/v1/"+name); o.Name != name || o.Work == NoWork || !o.TakesCacheSalt() {
			t.Errorf("%s: got %+v", name, o)
		}
	}
}
