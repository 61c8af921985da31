package balancing

// Names lists the model names that each of a model's servers accepts. A backend has Names only while the revisions of
// its model accept different names.
//
// A server is listed as soon as it has an address, so a proxy Pod knows the server's names before it receives the
// endpoint.
type Names struct {
	// Revisions lists the revisions that have Pods, and the newest revision. Revisions that serve the same model names
	// are merged into one entry.
	Revisions []Revision `json:"revisions"`
}

// Revision lists the model and adapter names that the servers of one revision accept.
type Revision struct {
	// Models lists the names of the base model. A request for an alias is sent with the first name if these servers do
	// not serve the alias's target.
	Models   []string `json:"models,omitempty"`
	Adapters []string `json:"adapters,omitempty"`
	// StandIns handles an alias that resolved to an adapter in this revision, but resolves to another name in the
	// current spec. It maps the new name to that adapter. Requests for the alias are sent to these servers with the
	// adapter's name, because the base model would respond differently.
	StandIns map[string]string `json:"standIns,omitempty"`
	// Others describes how the servers handle a name that is in neither Models nor Adapters.
	Others OtherNames `json:"others,omitzero"`
	// Servers is a sorted list of the HOST:PORT addresses of the revision's servers.
	Servers []string `json:"servers,omitempty"`
}

// OtherNames describes how a server handles a model name that its flags do not list. The proxy treats an unknown value
// as AcceptsOthers.
type OtherNames string

const (
	// AcceptsOthers means that the engine ignores the model name, or that nothing is known about the server.
	AcceptsOthers OtherNames = ""
	// RefusesOthers means that the engine responds to unlisted model names with status 404.
	RefusesOthers OtherNames = "refuses"
	// MayHaveOthers means that the engine rejects unknown model names, but may serve more names than its flags list,
	// for example because it loads adapters at run time.
	MayHaveOthers OtherNames = "mayHave"
)
