// Package console implements kubectl gangway console, a local web UI for monitoring models and chatting with them. This
// file connects its parts.
//
// The web page has no logic of its own: it shows the same values as the status, why, gpus, top and usage commands. Each
// browser tab requests its view once a second, and the view is built from data in memory, so ten tabs put no more load
// on the cluster than one.
//
// The subpackages are:
//
//	watchcache      the cluster's objects, kept current by watches, and outage detection
//	traffichistory  the traffic of the last few minutes
//	ttlcache        all other responses, cached for a few seconds
//	modellist       the models and their status and diagnosis, along with modeldetails
//	podlog          Pod logs, with secrets masked
//	page            the HTML, including plots, the Pod topology and code snippets
//	chat            the connection to a model, through a port-forward tunnel
//	markdown        the conversion of a model's responses to HTML
//	localauth       access control for the console
package console

import (
	"cmp"
	"context"
	"net/http"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/chat"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/localauth"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/markdown"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/page"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/watchcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
)

// start begins the watches and traffic measurements, which run until ctx is canceled, and returns the handler that
// serves the console's views. It fails if the models cannot be listed, because there would be nothing to show.
func start(ctx context.Context, o *cli.Options, connection adminclient.Connection) (http.Handler, error) {
	c, err := connect(o)
	if err != nil {
		return nil, err
	}
	objects, heartbeat, traffic := watchcache.New(ctx, c.client), &watchcache.Heartbeat{}, &traffichistory.Meter{}
	lister := modellist.Lister{Reader: objects, Namespace: *o.Config.Namespace, Fallback: c.namespace}
	if _, err := lister.List(ctx); err != nil {
		return nil, err
	}
	api := newAdminAPI(ctx, o, connection)
	go heartbeat.Run(ctx, c.ping, objects.Interruption)
	go traffic.Run(ctx, api.measure)

	inspections := modellist.NewInspector(ctx, objects.Source(observe.Cluster(c.client, c.discovery)), c.logs, heartbeat.Now)
	relay := chat.Relay{Cluster: c.config.Host, Reader: objects, Dial: c.dial}
	// The commands that the page suggests name the kubeconfig context explicitly, because the user may have switched
	// contexts since the console started.
	commands := shell.ClusterOf(o)
	commands.Context = c.context
	frame := framer{lister: lister, heartbeat: heartbeat, context: cmp.Or(c.context, c.config.Host), commands: commands}

	mux := http.NewServeMux()
	mux.Handle("GET /{$}", frame.serve(modelsView(inspections, traffic)))
	mux.Handle("GET /models/{namespace}/{kind}/{name}", frame.serve(modelView(inspections, traffic, ttlcache.New(ctx, api.load), podlog.NewFollower(ctx, c.openLog))))
	mux.Handle("GET /gpus", frame.serve(gpusView(ctx, objects, c.namespace)))
	mux.Handle("GET /usage", frame.serve(usageView(ttlcache.New(ctx, api.usage))))
	mux.Handle("GET "+page.UsersPath, frame.serve(usersView(ttlcache.New(ctx, api.users))))
	mux.Handle("GET /chat", frame.serve(chatView(relay)))
	mux.Handle("GET /chat/{namespace}/{kind}/{name}", frame.serve(chatView(relay)))
	mux.Handle("POST /chat/{namespace}/{kind}/{name}", chatHandler(lister, relay))
	mux.HandleFunc("POST /markdown", markdown.Serve)
	mux.Handle("GET /", frame.serve(func(*http.Request, page.Frame) page.View { return page.NoSuchPage() }))
	return mux, nil
}

// protect adds authentication to the views. Anyone on this machine can fetch the static scripts and style sheets, but
// the views require the token.
func protect(g *localauth.Authenticator, views http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /static/", page.Static)
	mux.Handle("/", g.RequireToken(views, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { page.Write(w, page.Frame{}, page.Locked()) })))
	return g.RequireLocalOrigin(mux)
}
