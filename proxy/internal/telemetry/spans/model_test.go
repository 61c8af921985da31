package spans

import (
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
)

func TestNamesFollowTheTableOfOperations(t *testing.T) {
	for name := range conventional {
		if got := inference.Of(http.MethodPost, "/"+name).Name; got != name {
			t.Errorf("%s is the operation %q", name, got)
		}
	}
	for _, o := range inference.Operations() {
		if providers[o.Dialect] == "" {
			t.Errorf("the dialect of %s has no name", o.Name)
		}
	}
}
