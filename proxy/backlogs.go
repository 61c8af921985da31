package proxy

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// ServeBacklogs is an admin endpoint that returns the estimates of prefix-aware load balancing for each server of the
// backend in the query parameter "backend". The parameters "model" and "alias" exclude the servers that a request with
// that name would avoid. The path /backlogs/ranks returns the open work of all data-parallel ranks instead, and
// /backlogs/load returns the open work of the backend's servers, for any type of load balancing.
//
// The endpoint does not accept a prompt. The admin port has no authentication, so the response would reveal to anyone
// what other clients have sent.
func (p *Proxy) ServeBacklogs(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == adminapi.RanksPath {
		p.serveRanks(w)
		return
	}
	name, config := r.URL.Query().Get("backend"), p.latest.Load()
	if config == nil || config.Clusters[name] == nil {
		http.Error(w, fmt.Sprintf("there is no backend %.256q; kubectl gangway gateway routes lists the names", name), http.StatusNotFound)
		return
	}
	if r.URL.Path == adminapi.LoadPath {
		writeList(w, config.Clusters[name].Loads())
		return
	}
	asked := modelrenames.Name{Model: r.URL.Query().Get("model"), Alias: r.URL.Query().Get("alias")}
	var servers []adminapi.Backlog
	for _, e := range config.Clusters[name].Picker().Explain(asked) {
		servers = append(servers, adminapi.Backlog{
			Server: e.Address, Rank: e.Rank, PromptBytes: e.Ahead, Sequences: e.Sequences, LeastBusy: e.Chosen, PassedOver: e.PassedOver,
		})
	}
	writeList(w, servers)
}

func (p *Proxy) serveRanks(w http.ResponseWriter) {
	var ranks []adminapi.Rank
	if config := p.latest.Load(); config != nil {
		for name, c := range config.Clusters {
			// The name of a model's backend begins with KIND/NAMESPACE/NAME, and the model's Service is named after the
			// model.
			parts := strings.Split(name, "/")
			for _, r := range c.Ranks() {
				r.Model = strings.Join(parts[1:min(3, len(parts))], "/")
				ranks = append(ranks, r)
			}
		}
	}
	writeList(w, ranks)
}

func writeList[T any](w http.ResponseWriter, items []T) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(append([]T{}, items...)) // Encode fails only if the client has disconnected.
}
