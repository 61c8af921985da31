package balancing

import "slices"

// These are the values of PrefillDecode.Protocol.
const (
	VLLM   = "vLLM"
	SGLang = "SGLang"
)

// These are the values of Server.Role. They do not depend on the role names in the ModelServing.
const (
	Prefill = "prefill"
	Decode  = "decode"
)

// PrefillDecode makes the proxy send each request to both a prefill server and a decode server.
//
// It lists the servers of both roles, so that they are updated together. The backend cluster's endpoints contain only
// the decode servers, and exist for proxies that do not understand these settings.
type PrefillDecode struct {
	Protocol string `json:"protocol"`
	// MinPromptBytes is the prompt length below which a request skips prefill and goes directly to a decode server.
	MinPromptBytes int `json:"minPromptBytes,omitzero"`
	// Servers is sorted by address. A ServingGroup can be missing either role.
	Servers []Server `json:"servers,omitempty"`
}

// DecodesAlone reports whether the model's decode servers can serve requests without a prefill server. An SGLang decode
// server cannot process a prompt.
func (p *PrefillDecode) DecodesAlone() bool { return p.Protocol != SGLang }

// CanServe reports whether the model has a decode server that is not draining. Unless DecodesAlone is true, that
// server's group must also have a prefill server that is not draining.
func (p *PrefillDecode) CanServe() bool {
	hasPrefill := map[string]bool{}
	for _, s := range p.Servers {
		hasPrefill[s.Group] = hasPrefill[s.Group] || s.Role == Prefill && !s.Draining
	}
	return slices.ContainsFunc(p.Servers, func(s Server) bool {
		return s.Role == Decode && !s.Draining && (hasPrefill[s.Group] || p.DecodesAlone())
	})
}

// Server describes the entry Pod of a role replica, which is the Pod that receives the replica's requests.
type Server struct {
	// Address is the server's HOST:PORT.
	Address string `json:"address"`
	Role    string `json:"role,omitzero"`
	// Group is the name of the ServingGroup. A request's prefill and decode servers always have the same Group. If some
	// servers in a ServingGroup must not be paired, because a rollout is changing the weights, Group has a suffix that
	// keeps them apart.
	Group string `json:"group,omitzero"`
	// Revision is the same for the servers in a group whose Pod templates belong together. Servers with different
	// Revisions are paired only if the group has no pair with the same Revision.
	Revision string `json:"revision,omitzero"`
	// BootstrapPort is the port on which SGLang decode servers connect to this prefill server.
	BootstrapPort int `json:"bootstrapPort,omitzero"`
	// Draining is true if the server is being drained. It then gets requests only if no other server of its role is
	// left.
	Draining bool `json:"draining,omitzero"`
}
