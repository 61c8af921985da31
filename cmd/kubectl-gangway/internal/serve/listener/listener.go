// Package listener chooses the Gateway, the listener and the host of a model, and keeps it from being published by accident.
package listener

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// Gateway is a Gateway with the objects around it, as far as the user may read them.
type Gateway struct {
	*gatewayv1.Gateway
	Controller gatewayv1.GatewayController
	// Services are those of its data planes.
	Services []corev1.Service
}

// IsGangways reports whether it is Gangway's own, which alone routes by model and enforces TokenPolicies.
func (g *Gateway) IsGangways() bool { return g.Controller == names.GatewayController }

func (g *Gateway) key() string { return g.Namespace + "/" + g.Name }

// Cluster is what the choice depends on.
type Cluster struct {
	Namespace       string
	NamespaceLabels map[string]string
	Gateways        []Gateway
	// Policies are those of the namespace, and of the namespaces of the Gateways.
	Policies []gangwayv1alpha1.TokenPolicy
	// Models are the gatewayRefs of the namespace's models.
	Models []route.Input
}

// Options are the settings that the user has specified.
type Options struct {
	// Gateway is NAME or NAMESPACE/NAME.
	Gateway, Listener, Host string
	AllowUnauthenticated    bool
}

// Choice is where a model is served.
type Choice struct {
	Gateway  *Gateway
	Listener *gatewayv1.Listener
	Host     string
	// IsHostInUse says that other models of the namespace have the Host.
	IsHostInUse bool
	// AccessPolicy is the policy that asks for API keys, or nil.
	AccessPolicy *gangwayv1alpha1.TokenPolicy
}

// Choose returns the place for the model with a name.
func Choose(c Cluster, name string, wish Options) (Choice, error) {
	choices, err := c.candidates(name, wish)
	if err != nil {
		return Choice{}, err
	}
	choices, err = c.ofOneGateway(choices)
	if err != nil {
		return Choice{}, err
	}
	best := slices.MaxFunc(choices, func(a, b Choice) int { return cmp.Compare(a.rank(), b.rank()) })
	if exposure := best.Gateway.exposure(); best.AccessPolicy == nil && exposure != "" && !wish.AllowUnauthenticated {
		return Choice{}, fmt.Errorf("anyone who can reach Gateway %s could use the model, because %s, and %s: require API keys, or add --allow-unauthenticated",
			best.Gateway.key(), exposure, best.lackOfKeys())
	}
	return best, nil
}

// rank orders the listeners of a Gateway: first by keys, then by the other models, then by encryption.
func (c Choice) rank() (rank int) {
	for _, has := range []bool{c.AccessPolicy != nil, c.IsHostInUse, c.Listener.Protocol == gatewayv1.HTTPSProtocolType} {
		rank *= 2
		if has {
			rank++
		}
	}
	return rank
}

// candidates returns all listeners that would accept the route.
func (c Cluster) candidates(name string, wish Options) (choices []Choice, _ error) {
	var existing []string
	var refusal string
	for i := range c.Gateways {
		g := &c.Gateways[i]
		existing = append(existing, g.key())
		if wish.Gateway != "" && wish.Gateway != g.Name && wish.Gateway != g.key() {
			continue
		}
		sections := []string{wish.Listener}
		if wish.Listener == "" {
			sections = sectionsOf(g)
		}
		for _, section := range sections {
			ref := route.Ref{Namespace: g.Namespace, Name: g.Name, SectionName: section}
			ref.Host = cmp.Or(wish.Host, c.host(g, ref, name))
			resolved := route.Resolve(ref, g.Gateway, c.Namespace, c.NamespaceLabels)
			if resolved.Reason != route.Resolved {
				refusal = cmp.Or(refusal, resolved.Message)
				continue
			}
			isInUse := slices.ContainsFunc(c.Models, func(m route.Input) bool { return *m.Ref == ref })
			choices = append(choices, Choice{g, resolved.Listener, ref.Host, isInUse, c.guard(g, section, name)})
		}
	}
	switch {
	case len(choices) > 0:
		return choices, nil
	case refusal != "":
		return nil, fmt.Errorf("%s; change the Gateway, or set --gateway, --listener and --host", refusal)
	case len(existing) > 0:
		return nil, fmt.Errorf("there is no Gateway %q that you can read; %s", wish.Gateway, cli.Suggest(wish.Gateway, existing))
	case wish.Gateway != "":
		return nil, fmt.Errorf("there is no Gateway %q that you can read: check its namespace and name, or ask an administrator for permission to read it", wish.Gateway)
	}
	return nil, errors.New("there is no Gateway that you can read: create one as described in Gangway's quick start, or specify one with --gateway=NAMESPACE/NAME")
}

func sectionsOf(g *Gateway) (sections []string) {
	for _, l := range g.Spec.Listeners {
		sections = append(sections, string(l.Name))
	}
	return sections
}

// ofOneGateway keeps the listeners of the only Gateway, or of the only one that the namespace's models use.
func (c Cluster) ofOneGateway(choices []Choice) ([]Choice, error) {
	inUse := slices.DeleteFunc(slices.Clone(choices), func(choice Choice) bool {
		return !slices.ContainsFunc(c.Models, func(m route.Input) bool { return m.Ref.Namespace+"/"+m.Ref.Name == choice.Gateway.key() })
	})
	for _, some := range [][]Choice{choices, inUse} {
		if len(gatewaysOf(some)) == 1 {
			return some, nil
		}
	}
	all := gatewaysOf(choices)
	return nil, fmt.Errorf("several Gateways could serve the model (%s): choose one, as in --gateway=%s", cli.Shorten(all, 5), all[0])
}

func gatewaysOf(choices []Choice) (keys []string) {
	for _, choice := range choices {
		keys = append(keys, choice.Gateway.key())
	}
	return slices.Compact(keys)
}

// host returns the one that the model has, or else the one that most models of the namespace have on the listener, or else a
// new one. Behind another Gateway than Gangway's, models cannot share a host.
func (c Cluster) host(g *Gateway, listener route.Ref, name string) string {
	uses, mostUsed := map[string]int{}, ""
	for _, m := range c.Models {
		host := m.Ref.Host
		listener.Host = host
		if *m.Ref != listener {
			continue
		}
		if m.Owner.Name == name {
			return host
		}
		uses[host]++
		if g.IsGangways() && !strings.HasPrefix(host, "*") && uses[host] > uses[mostUsed] {
			mostUsed = host
		}
	}
	// The namespace is in the name, because a host belongs to the first namespace that uses it.
	label, hostname := "llm", "*."+c.Namespace+".internal"
	if !g.IsGangways() {
		label = name
	}
	for _, l := range g.Spec.Listeners {
		if string(l.Name) == listener.SectionName && l.Hostname != nil {
			hostname = string(*l.Hostname)
		}
	}
	return cmp.Or(mostUsed, strings.Replace(hostname, "*", label, 1))
}
