// Package page turns values into the HTML of the console. It reads nothing itself.
//
// Each view has a file here that arranges its values, and a template of the same name. In the browser, static/live.js fetches the
// view again each second, and static/morph.js changes only what differs.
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

	// templates are parsed at their first use, so that the other commands of the plugin do not pay for it.
	templates = sync.OnceValue(func() *template.Template {
		return template.Must(template.New("").Funcs(functions).ParseFS(sources, "templates/*.html"))
	})
)

// Static serves the files under /static/.
var Static = http.FileServerFS(static)

// Frame is what all views have.
type Frame struct {
	modellist.Listing
	// Context names the cluster.
	Context string
	// Now is the time that the values are from, and Outage why that is not the present.
	Now    time.Time
	Outage *watchcache.Outage
	// Token is set if the script has yet to learn it.
	Token string
	// Kubectl returns a command for this cluster.
	Kubectl func(namespace string, args ...string) string
}

// View is the main part of a page.
type View struct {
	// Tab is the part of the navigation that it belongs to.
	Tab, Title string
	// URL replaces one that can show something else the next time.
	URL string

	status   int
	template string
	values   any
}

// Write sends a page.
func Write(w http.ResponseWriter, frame Frame, v View) {
	var content, page bytes.Buffer
	err := templates().ExecuteTemplate(&content, v.template, v.values)
	if err == nil {
		err = templates().ExecuteTemplate(&page, "frame.html", struct {
			Frame
			View
			Content template.HTML
		}{frame, v, template.HTML(content.String())}) // A template has escaped it.
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(cmp.Or(v.status, http.StatusOK))
	_, _ = page.WriteTo(w) // It fails only if the tab is gone.
}

// OutageCause says what has happened, and what to do.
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
