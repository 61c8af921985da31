package route

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// gateway/teams follows shared aliases through their changes. These tests have what it does not see.

// sharer returns a model with the alias chat and a weight, which has no HTTPRoute yet.
func sharer(name string) Input {
	in := readyInput()
	in.Owner.Name, in.Models, in.weight, in.HTTPRoute = name, []string{name}, new(int32(1)), nil
	in.addAliases(&[]string{"chat"})
	return in
}

func TestAControllerOfAnotherNameSharesOnlyIfItIsGangways(t *testing.T) {
	for reports, want := range map[string]string{"Other": "new", podreport.ConditionType: "new chat"} {
		old, canary := sharer("old"), sharer("new")
		parent := parentOf("example.com/a", 0, true, true)
		parent.Conditions = append(parent.Conditions, metav1.Condition{Type: reports})
		old.HTTPRoute = HTTPRoute(old)
		old.HTTPRoute.Status.Parents = append(old.HTTPRoute.Status.Parents, parent)
		canary.ControllerName, canary.Claims = parent.ControllerName, []Claim{old.Claim()}
		if got := strings.Join(Decide(canary).Host.Models, " "); got != want {
			t.Errorf("with the condition %s, the canary gets %q, want %q", reports, got, want)
		}
	}
}

// It gets no event when the HTTPRoute of another model changes.
func TestAModelThatIsAboutToShareLooksAgain(t *testing.T) {
	old, canary := sharer("old"), sharer("new")
	old.HTTPRoute = HTTPRoute(old)
	old.HTTPRoute.Annotations = nil
	canary.Claims = []Claim{old.Claim()}
	if out := Decide(canary); out.RequeueAfter != handoverCheck || len(out.Host.Standby) != 1 {
		t.Errorf("it looks again after %v, and has %+v", out.RequeueAfter, out.Host)
	}
}
