package tokenpolicycheck

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
	"github.com/gangway-serving/gangway/internal/suggest"
)

// Model describes a ModelServing, VLLMService or AIService that serves requests to which a TokenPolicy applies.
type Model struct {
	// ID is the name under which the model's usage is recorded, as returned by spending.ModelOf.
	ID   string
	Kind string
	// Names are the names that a user could mistake for the object's name: the model names in requests, and the names
	// of the model's routes.
	Names []string
}

func (m Model) String() string { return m.Kind + " " + strings.TrimPrefix(m.ID, m.Kind+"/") }

// ServedNames returns the model and adapter names that the servers of a ModelServing, VLLMService or AIService serve,
// along with the name of their weights.
func ServedNames(model metav1.Object) (names []string) {
	add := func(s *engine.Server) {
		served := s.Names()
		names = slices.Concat(names, served.Base, served.Adapters, []string{s.WrittenModel()})
	}
	switch m := model.(type) {
	case *gangwayv1alpha1.AIService:
		return []string{m.Spec.Model}
	case *aiinfrav1alpha1.VLLMService:
		add(vllmspec.ServerForNames(&m.Spec))
		names = append(names, m.Spec.ModelName)
	case *workloadv1alpha1.ModelServing:
		for i := range m.Spec.Template.Roles {
			add(engine.ModelOf(m).Entry(&m.Spec.Template.Roles[i]))
		}
		if m.Spec.Weights != nil {
			names = append(names, m.Spec.Weights.Model)
		}
	}
	return names
}

// UnmatchedPrices returns a Mistake for each price that does not apply to any request, up to maxMistakes. The matches
// function reports whether a name is one of the spending.PriceNames of a backend behind the policy. The models function
// is called only to explain a mistake, and may return the same model several times.
func UnmatchedPrices(spec *gangwayv1alpha1.TokenPolicySpec, matches func(name string) bool, models func() []Model) (found []Mistake) {
	var known *catalog
	for i, price := range spec.Prices {
		if matches(price.Model) || len(found) == maxMistakes {
			continue
		}
		if known == nil {
			known = newCatalog(spec, models())
		}
		problem, fix := known.explain(price.Model)
		found = append(found, Mistake{fmt.Sprintf("spec.prices[%d].model", i), problem, fix})
	}
	return found
}

// catalog holds the models that a TokenPolicy applies to, deduplicated and sorted by ID. It is used to suggest
// corrections for unmatched prices.
type catalog struct {
	models   []Model
	hasPrice func(id string) bool
	// ambiguous holds the object names that several of the models share.
	ambiguous sets.Set[string]
}

func newCatalog(spec *gangwayv1alpha1.TokenPolicySpec, models []Model) *catalog {
	byID := map[string]Model{}
	for _, m := range models {
		byID[m.ID] = Model{m.ID, m.Kind, append(byID[m.ID].Names, m.Names...)}
	}
	c, seen := &catalog{hasPrice: policies.Spending(spec).HasPrice, ambiguous: sets.New[string]()}, sets.New[string]()
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		c.models = append(c.models, byID[id])
		if seen.Has(path.Base(id)) {
			c.ambiguous.Insert(path.Base(id))
		}
		seen.Insert(path.Base(id))
	}
	return c
}

func (c *catalog) explain(written string) (problem, fix string) {
	isWritten := func(name string) bool { return strings.EqualFold(name, written) }
	hasObjectName := func(m Model) bool { return strings.EqualFold(path.Base(m.ID), path.Base(written)) }
	if meant := c.where(func(m Model) bool { return slices.ContainsFunc(m.Names, isWritten) }); len(meant) > 0 {
		return fmt.Sprintf("%q refers to %s, but a price requires the exact name of the object", written, describe(meant)), c.fix(meant)
	}
	if meant := c.where(hasObjectName); len(meant) > 0 {
		return fmt.Sprintf("%q differs from %s in letter case or namespace", written, describe(meant)), c.fix(meant)
	}
	problem = fmt.Sprintf("the policy does not apply to any model named %q", written)
	unpriced := c.unpriced(c.models)
	if len(unpriced) == 0 {
		return problem, "remove the price, or create the model"
	}
	if best, isSimilar := suggest.Name(written, unpriced); isSimilar {
		unpriced = []string{best}
	}
	return problem, "remove the price, or specify an object that has no price, such as " + quotedList(unpriced)
}

func (c *catalog) where(matches func(Model) bool) (found []Model) {
	for _, m := range c.models {
		if matches(m) {
			found = append(found, m)
		}
	}
	return found
}

// fix returns the advice for a price entry that was probably intended for the given models. It never advises a second
// entry for a model that already has a price, because the API server would reject it.
func (c *catalog) fix(meant []Model) string {
	switch unpriced := c.unpriced(meant); len(unpriced) {
	case 0:
		return "remove this entry, because an object's price applies to all of its names"
	case 1:
		return "write " + quotedList(unpriced)
	default:
		return "write an entry for each of " + quotedList(unpriced)
	}
}

// unpriced returns the value to write in prices[].model for each of the models that does not have a price.
func (c *catalog) unpriced(models []Model) (names []string) {
	for _, m := range models {
		switch name := path.Base(m.ID); {
		case c.hasPrice(m.ID):
		case c.ambiguous.Has(name):
			names = append(names, m.ID)
		default:
			names = append(names, name)
		}
	}
	return names
}

func describe(models []Model) string {
	var all []string
	for _, m := range models {
		all = append(all, m.String())
	}
	return list(all)
}

func quotedList(names []string) string {
	var all []string
	for _, name := range names {
		all = append(all, strconv.Quote(name))
	}
	return list(all)
}
