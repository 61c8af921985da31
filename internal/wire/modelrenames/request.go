package modelrenames

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

// RenameOutsideBody replaces a name in the header and the query of a request.
func RenameOutsideBody(r *http.Request, from, to string) {
	if r.Header.Get(modelrouting.Header) == from {
		r.Header.Set(modelrouting.Header, to)
	}
	if r.URL.RawQuery == "" {
		return
	}
	// The order and the escapes of the other parameters stay.
	parameters := strings.Split(r.URL.RawQuery, "&")
	for i, parameter := range parameters {
		if values, _ := url.ParseQuery(parameter); values.Get("model") == from {
			parameters[i] = "model=" + url.QueryEscape(to)
		}
	}
	r.URL.RawQuery = strings.Join(parameters, "&")
}
