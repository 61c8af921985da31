package crosscheck

import (
	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// unlimitedNote returns a status note if a policy limits each user while no policy limits the client as a whole, and ""
// otherwise. The admission webhook also warns about this, but it does not notice if the policy with the per-client
// limits is changed or deleted later.
func unlimitedNote(c *objectindex.Cluster, chains []chain, p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) string {
	if p.Spec.Scope != tokenpolicy.ScopeUser {
		return ""
	}
	var all [][]*gangwayv1alpha1.TokenPolicy
	for _, one := range chains {
		if one.gateway != gateway {
			continue
		}
		var passed []*gangwayv1alpha1.TokenPolicy
		for _, name := range one.policies() {
			if other := tokenPolicy(c, name); other != nil {
				passed = append(passed, other)
			}
		}
		all = append(all, passed)
	}
	mistakes := tokenpolicycheck.UnlimitedClients(p, all)
	if len(mistakes) == 0 {
		return ""
	}
	return "Each user gets the full limit, and " + mistakes[0].Problem + "; " + mistakes[0].Fix + "."
}
