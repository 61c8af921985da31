// Package page renders the console's HTML from the values that it is given. It does not read anything from the cluster.
//
// Each view has a file in this package that prepares its values, and a template with the same name. In the browser,
// static/live.js fetches the view again every second, and static/morph.js updates only the parts of the page that
// changed.
package page

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/watchcache"
)

var (
	//go:embed static
	static embed.FS
	//go:embed templates
	sources embed.FS

	// templates returns the HTML templates. They are parsed on first use, so that they do not slow down the startup of
	// the plugin's other commands.
	templates = sync.OnceValue(func() *template.Template {
		return template.Must(template.New("").Funcs(functions).ParseFS(sources, "templates/*.html"))
	})
)

// Static serves the files under /static/.
var Static = http.FileServerFS(static)

// Frame holds the data that all pages of the console share.
type Frame struct {
	modellist.Listing
	// Context identifies the cluster: the name of the kubeconfig context, or else the API server's URL.
	Context string
	// Now is the time at which the data was last known to be current. If that is not the present, Outage explains why.
	// Otherwise Outage is nil.
	Now    time.Time
	Outage *watchcache.Outage
	// Token is the console's access token. It is set only if the page's script has yet to receive it.
	Token string
	// Kubectl formats a kubectl command line that targets this cluster.
	Kubectl func(namespace string, args ...string) string
}

// View is the main content of a page: a template and the values to render it with.
type View struct {
	// Tab is the navigation tab that the view belongs to, and Title is the page title.
	Tab, Title string
	// URL, if set, replaces the path in the browser's address bar. It is used when the requested path could show
	// something different on the next refresh.
	URL string

	status   int
	template string
	values   any
}

// Write renders the view inside the page frame and writes it as the HTTP response.
func Write(w http.ResponseWriter, frame Frame, v View) {
	var content, page bytes.Buffer
	err := templates().ExecuteTemplate(&content, v.template, v.values)
	if err == nil {
		err = templates().ExecuteTemplate(&page, "frame.html", struct {
			Frame
			View
			Content template.HTML
		}{frame, v, template.HTML(content.String())}) // html/template has already escaped the content.
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(cmp.Or(v.status, http.StatusOK))
	_, _ = page.WriteTo(w) // Writing fails only if the browser has disconnected.
}

// OutageCause returns a message that explains why the cluster cannot be reached and what happens next. Outage must not
// be nil.
func (f Frame) OutageCause() string {
	if apierrors.IsUnauthorized(f.Outage.Cause) || strings.Contains(f.Outage.Cause.Error(), "getting credentials") {
		return "The API server no longer accepts your credentials. Sign in again. If that changes your kubeconfig, restart the console."
	}
	cause := f.Outage.Cause
	if request, is := errors.AsType[*url.Error](cause); is {
		cause = request.Err
	}
	return fmt.Sprintf("The API server is not responding (%s). The console will keep trying.", cause)
}
