package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// readModel does what a data plane does on a host whose routes match the model: it puts the model into the header, and sets
// the response for the case that no route matches. It returns true if the data plane answers with its list of models.
func (e *explanation) readModel(routes *routing.Routes) (listed bool) {
	r := e.request
	models, decides := routes.Models(r.Request, r.path)
	hasDefault := routes.Match(r.Request, r.path) != nil
	if len(models) == 0 || hasDefault && !decides {
		return false
	}
	set := sets.New[string]()
	for _, m := range models {
		set.Insert(m.Name)
	}
	names := sets.List(set.Delete(""))
	notFound := func(name string) {
		e.respond(http.StatusNotFound, "the model %q does not exist; the host has %s", name, enumerate(names))
	}
	if wanted, asks := r.asksForList(); asks {
		if wanted == "" && (len(names) > 0 || !hasDefault) || slices.Contains(names, wanted) {
			e.respond(http.StatusOK, "the data plane answers from the models that the client may use, of these: %s", enumerate(names))
			return true
		}
		notFound(wanted)
		return false
	}
	hasBody, name := r.model != "" || r.Method == http.MethodPost, r.model
	if !hasBody {
		name = strings.Join(r.URL.Query()["model"], ", ")
	}
	switch name = cmp.Or(name, r.Header.Get(routing.ModelHeader)); {
	case !decides:
	case name != "":
		r.Header.Set(routing.ModelHeader, name)
		notFound(name)
	case hasBody:
		e.respond(http.StatusBadRequest, "the request names no model; the host has %s", enumerate(names))
	case routing.IsPreflight(r.Request):
		e.respond(0, "the first model whose route allows the origin answers this preflight request, or else the server of the first model")
	}
	return false
}

// asksForList reports whether the request is for the list of models, and for which entry.
func (r *request) asksForList() (entry string, asks bool) {
	rest, found := strings.CutPrefix(r.path+"/", "/v1/models/")
	entry, _ = url.PathUnescape(strings.TrimSuffix(rest, "/")) // The path is canonical.
	return entry, found && (r.Method == http.MethodGet || r.Method == http.MethodHead) && r.Header[routing.ModelHeader] == nil
}
