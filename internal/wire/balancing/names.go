package balancing

// Names says which names the servers of a model take. A backend has it only while the revisions of its model differ in that.
//
// It lists servers from the moment at which they have an address, so it reaches a data plane before their endpoints do.
type Names struct {
	// Revisions are those that have Pods, and the newest one. Revisions with the same names are one entry.
	Revisions []Revision `json:"revisions"`
}

// Revision has the names of some servers.
type Revision struct {
	// Models are the names of the model itself. The first one takes the place of an alias.
	Models   []string `json:"models,omitempty"`
	Adapters []string `json:"adapters,omitempty"`
	// StandIns has the adapter that an alias used to stand for, by the name that it stands for now. It takes the place of such
	// an alias, since the model itself would answer differently.
	StandIns map[string]string `json:"standIns,omitempty"`
	// Others says what the servers do with any other name.
	Others OtherNames `json:"others,omitzero"`
	// Servers are sorted, and have the form HOST:PORT.
	Servers []string `json:"servers,omitempty"`
}

// OtherNames is what a server does with a name that its flags do not list. A data plane takes a value that it does not know
// for AcceptsOthers.
type OtherNames string

const (
	// AcceptsOthers is for an engine that ignores the name, and for a server of which nothing is known.
	AcceptsOthers OtherNames = ""
	// RefusesOthers is for an engine that answers them with status 404.
	RefusesOthers OtherNames = "refuses"
	// MayHaveOthers is for such an engine that can have further names, for example because it loads adapters while it runs.
	MayHaveOthers OtherNames = "mayHave"
)
