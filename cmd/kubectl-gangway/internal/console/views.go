package console

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/chat"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/localauth"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/page"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/watchcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/plan/explain"
)

const (
	// viewTimeout is how long a view waits for data that is not in memory yet. Data that arrives later appears in the
	// next refresh, a second later.
	viewTimeout = 600 * time.Millisecond

	// These are the maximum ages of cached data: the inspection of the model that is open, the inspections of listed
	// models, server load, monthly usage, and per-user usage.
	shownModelAge  = 400 * time.Millisecond
	listedModelAge = 5 * time.Second
	loadAge        = 2 * time.Second
	usageAge       = 10 * time.Second
	usersAge       = 30 * time.Second

	// maxInspected is the maximum number of models in the list that show a diagnosis from kubectl gangway why. The
	// other models show the message from their status.
	maxInspected = 10
	// maxChatRequests limits concurrent chat requests. A browser opens at most six connections to the console across
	// all tabs, and this limit leaves two of them for page updates.
	maxChatRequests = 4
)

// view gathers the data that one page of the console shows for a request.
type view func(*http.Request, page.Frame) page.View

// framer wraps each view in the page frame, which holds the data that all pages share, such as the model list and the
// state of the cluster connection.
type framer struct {
	lister    modellist.Lister
	heartbeat *watchcache.Heartbeat
	context   string
	commands  shell.Cluster
}

func (f framer) serve(v view) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		listing, err := f.lister.List(r.Context()) // viewTimeout does not apply, because there is nothing to show without the models.
		frame := page.Frame{
			Listing: listing, Context: f.context, Kubectl: f.commands.Kubectl,
			Now: f.heartbeat.Now(), Outage: f.heartbeat.Outage(), Token: localauth.TokenForPage(r),
		}
		if err != nil {
			page.Write(w, frame, page.Unreadable(err))
			return
		}
		ctx, cancel := context.WithTimeout(r.Context(), viewTimeout)
		defer cancel()
		page.Write(w, frame, v(r.WithContext(ctx), frame))
	})
}

func idOf(r *http.Request) modelinfo.ID {
	return modelinfo.ID{Namespace: r.PathValue("namespace"), Kind: r.PathValue("kind"), Name: r.PathValue("name")}
}

func modelsView(inspections *ttlcache.Cache[modelinfo.ID, modellist.Inspection], traffic *traffichistory.Meter) view {
	return func(r *http.Request, frame page.Frame) page.View {
		v := page.Models{Traffic: traffic.Read(), Filter: r.FormValue("q"), ShowsAll: r.FormValue("all") != "", Causes: map[modelinfo.ID][]explain.Finding{}}
		var mu sync.Mutex
		var all sync.WaitGroup
		for i, m := range page.Matching(frame.Models, v.Filter) {
			// The first model is inspected even if it is healthy, because its findings show whether Gangway itself is
			// running.
			if i == maxInspected || i > 0 && m.Phase.Tone > modellist.Changing {
				break
			}
			all.Go(func() {
				found, err := inspections.Get(r.Context(), m.ID, listedModelAge)
				if err == nil && found.Phase != m.Phase {
					found, err = inspections.Get(r.Context(), m.ID, shownModelAge)
				}
				mu.Lock()
				defer mu.Unlock()
				if err == nil && found.Phase.Word == m.Phase.Word {
					v.Causes[m.ID] = found.Why.Findings
				}
			})
		}
		all.Wait()
		return v.View(frame)
	}
}

func modelView(inspections *ttlcache.Cache[modelinfo.ID, modellist.Inspection], traffic *traffichistory.Meter, loads *ttlcache.Cache[string, []adminapi.Backend], logs *podlog.Follower) view {
	return func(r *http.Request, frame page.Frame) page.View {
		m, exists := frame.Find(idOf(r))
		if !exists {
			return page.NoSuchModel(idOf(r))
		}
		v := page.Model{Model: m, Traffic: traffic.Read()}
		var both sync.WaitGroup
		both.Go(func() {
			v.Inspection, v.InspectionErr = inspections.Get(r.Context(), m.ID, shownModelAge)
			v.Log.Choice = podlog.Choose(v.Inspection.PodsWithLogs, page.LogRequestOf(r.URL.Query()))
			v.Log.Tail = logs.Read(r.Context(), v.Log.Choice)
		})
		if v.Traffic.Latest().Models[m.Meter] != nil {
			both.Go(func() { v.Backends, v.BackendsErr = loads.Get(r.Context(), m.Meter, loadAge) })
		}
		both.Wait()
		return v.View(frame)
	}
}

// monthOf returns the first day of the month that a request asks for, by default the current month.
func monthOf(r *http.Request) (time.Time, error) {
	current := spending.Month.Start(time.Now()).Format(page.MonthLayout)
	text := cmp.Or(r.FormValue("month"), current)
	month, err := time.Parse(page.MonthLayout, text)
	if err != nil {
		return month, fmt.Errorf("month=%.20q is not a month; use the format %s", text, current)
	}
	return month, nil
}

func usageView(months *ttlcache.Cache[time.Time, page.Sums]) view {
	return func(r *http.Request, frame page.Frame) page.View {
		month, err := monthOf(r)
		if err != nil {
			return page.Invalid(err.Error() + ".")
		}
		v := page.Usage{Month: month}
		v.Sums, v.Err = months.Get(r.Context(), month, usageAge)
		return v.View(frame)
	}
}

func usersView(months *ttlcache.Cache[gatewayMonth, page.Sums]) view {
	return func(r *http.Request, frame page.Frame) page.View {
		month, err := monthOf(r)
		if err != nil {
			return page.Invalid(err.Error() + ".")
		}
		v := page.Users{Month: month, Client: page.ClientOf(r.URL.Query()), Filter: r.FormValue("q")}
		v.Sums, v.Err = months.Get(r.Context(), gatewayMonth{v.Client.Gateway, month}, usersAge)
		return v.View(frame)
	}
}

func chatView(relay chat.Relay) view {
	return func(r *http.Request, frame page.Frame) page.View {
		m, exists := frame.Find(idOf(r))
		if r.PathValue("name") == "" {
			m, exists = page.DefaultChatModel(frame.Models)
		} else if !exists {
			return page.NoSuchModel(idOf(r))
		}
		if !exists {
			return page.NoChat()
		}
		v := page.Chat{Model: m}
		v.Target, v.Err = chat.TargetOf(m)
		if v.Err == nil {
			v.Recipient = relay.Recipient(v.Target)
			// The error is ignored: without the Service, the view only lacks the port-forward snippet, and sending a
			// chat message reports the error.
			v.Service, _, _ = chat.FindService(r.Context(), relay.Reader, v.Target)
		}
		return v.View(frame)
	}
}

// chatHandler returns the handler that relays a chat request from the browser to the model in the URL path.
func chatHandler(lister modellist.Lister, relay chat.Relay) http.Handler {
	running := make(chan struct{}, maxChatRequests)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case running <- struct{}{}:
			defer func() { <-running }()
		default:
			http.Error(w, fmt.Sprintf("%d responses are already in progress. Wait for one to finish, or stop it.", maxChatRequests), http.StatusTooManyRequests)
			return
		}
		listing, err := lister.List(r.Context())
		if err != nil {
			http.Error(w, "Cannot read the model: "+err.Error(), http.StatusBadGateway)
			return
		}
		m, exists := listing.Find(idOf(r))
		if !exists {
			http.Error(w, "The model no longer exists.", http.StatusNotFound)
			return
		}
		target, err := chat.TargetOf(m)
		if err != nil {
			http.Error(w, "You cannot chat with this model because "+err.Error(), http.StatusConflict)
			return
		}
		relay.Serve(w, r, target)
	})
}
