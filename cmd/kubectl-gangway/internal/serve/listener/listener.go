// Package listener chooses the Gateway, listener and hostname for a model. It also keeps the model from being exposed
// outside the cluster without authentication by accident.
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

// Gateway is a Gateway together with its controller name and Services, as far as the user may read them.
type Gateway struct {
	*gatewayv1.Gateway
	Controller gatewayv1.GatewayController
	// Services are the Services that expose the Gateway's proxy Pods.
	Services []corev1.Service
}

// IsGangways reports whether Gangway implements the Gateway. Only such a Gateway routes by model name and enforces
// TokenPolicies.
func (g *Gateway) IsGangways() bool { return g.Controller == names.GatewayController }

func (g *Gateway) key() string { return g.Namespace + "/" + g.Name }

// Cluster holds the cluster state that the choice of a listener depends on.
type Cluster struct {
	Namespace       string
	NamespaceLabels map[string]string
	Gateways        []Gateway
	// Policies are the TokenPolicies in the model's namespace and in the Gateways' namespaces.
	Policies []gangwayv1alpha1.TokenPolicy
	// Models describes the models in the namespace that have a gatewayRef.
	Models []route.Input
}

// Options holds the routing flags that the user has specified.
type Options struct {
	// Gateway is NAME or NAMESPACE/NAME.
	Gateway, Listener, Host string
	AllowUnauthenticated    bool
}

// Choice is a Gateway, listener and hostname at which a model can be served.
type Choice struct {
	Gateway  *Gateway
	Listener *gatewayv1.Listener
	Host     string
	// IsHostInUse is true if a model in the namespace already uses Host on this listener.
	IsHostInUse bool
	// AccessPolicy is the TokenPolicy that requires an API key or token for the model, or nil if there is none.
	AccessPolicy *gangwayv1alpha1.TokenPolicy
}

// Choose returns the Gateway, listener and hostname for the named model. It returns an error if the model might be
// reachable from outside the cluster without authentication, unless the options allow that.
func Choose(c Cluster, name string, desired Options) (Choice, error) {
	choices, err := c.candidates(name, desired)
	if err != nil {
		return Choice{}, err
	}
	choices, err = c.ofOneGateway(choices)
	if err != nil {
		return Choice{}, err
	}
	best := slices.MaxFunc(choices, func(a, b Choice) int { return cmp.Compare(a.rank(), b.rank()) })
	if exposure := best.Gateway.exposure(); best.AccessPolicy == nil && exposure != "" && !desired.AllowUnauthenticated {
		return Choice{}, fmt.Errorf("anyone who can reach Gateway %s could use the model, because %s, and %s: require API keys, or add --allow-unauthenticated",
			best.Gateway.key(), exposure, best.lackOfKeys())
	}
	return best, nil
}

// rank scores a listener, where higher is better. Requiring authentication matters most, then a hostname that the
// namespace's models already use, and then HTTPS.
func (c Choice) rank() (rank int) {
	for _, has := range []bool{c.AccessPolicy != nil, c.IsHostInUse, c.Listener.Protocol == gatewayv1.HTTPSProtocolType} {
		rank *= 2
		if has {
			rank++
		}
	}
	return rank
}

// candidates returns a Choice for each listener that matches the options and would accept the model's route. It returns
// an error if there is none.
func (c Cluster) candidates(name string, desired Options) (choices []Choice, _ error) {
	var existing []string
	var rejection string
	for i := range c.Gateways {
		g := &c.Gateways[i]
		existing = append(existing, g.key())
		if desired.Gateway != "" && desired.Gateway != g.Name && desired.Gateway != g.key() {
			continue
		}
		sections := []string{desired.Listener}
		if desired.Listener == "" {
			sections = sectionsOf(g)
		}
		for _, section := range sections {
			ref := route.Ref{Namespace: g.Namespace, Name: g.Name, SectionName: section}
			ref.Host = cmp.Or(desired.Host, c.host(g, ref, name))
			resolved := route.Resolve(ref, g.Gateway, c.Namespace, c.NamespaceLabels)
			if resolved.Reason != route.Resolved {
				rejection = cmp.Or(rejection, resolved.Message)
				continue
			}
			isInUse := slices.ContainsFunc(c.Models, func(m route.Input) bool { return *m.Ref == ref })
			choices = append(choices, Choice{g, resolved.Listener, ref.Host, isInUse, c.accessPolicy(g, section, name)})
		}
	}
	switch {
	case len(choices) > 0:
		return choices, nil
	case rejection != "":
		return nil, fmt.Errorf("%s; change the Gateway, or set --gateway, --listener and --host", rejection)
	case len(existing) > 0:
		return nil, fmt.Errorf("there is no Gateway %q that you can read; %s", desired.Gateway, cli.Suggest(desired.Gateway, existing))
	case desired.Gateway != "":
		return nil, fmt.Errorf("there is no Gateway %q that you can read: check its namespace and name, or ask an administrator for permission to read it", desired.Gateway)
	}
	return nil, errors.New("there is no Gateway that you can read: create one as described in Gangway's quick start, or specify one with --gateway=NAMESPACE/NAME")
}

func sectionsOf(g *Gateway) (sections []string) {
	for _, l := range g.Spec.Listeners {
		sections = append(sections, string(l.Name))
	}
	return sections
}

// ofOneGateway narrows the choices to a single Gateway: the only Gateway among them, or else the only one that the
// namespace's models already use. It returns an error if that leaves the Gateway ambiguous.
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

// host returns the hostname for the named model on a listener. It prefers the model's current hostname, then the
// hostname that most of the namespace's models use on that listener, and otherwise makes up a new one. Models can share
// a hostname only behind Gangway's own Gateway.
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
	// The default hostname includes the namespace, because a hostname belongs to the first namespace that uses it.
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
