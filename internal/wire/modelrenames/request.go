package modelrenames

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// RenameOutsideBody renames a model in the request's model header and in its "model" query parameter. The from argument
// is the old name, and the to argument is the new one.
func RenameOutsideBody(r *http.Request, from, to string) {
	if r.Header.Get(modelrouting.Header) == from {
		r.Header.Set(modelrouting.Header, to)
	}
	if r.URL.RawQuery == "" {
		return
	}
	// Edit the raw query, to preserve the order and the escaping of the other parameters.
	parameters := strings.Split(r.URL.RawQuery, "&")
	for i, parameter := range parameters {
		if values, _ := url.ParseQuery(parameter); values.Get("model") == from {
			parameters[i] = "model=" + url.QueryEscape(to)
		}
	}
	r.URL.RawQuery = strings.Join(parameters, "&")
}
