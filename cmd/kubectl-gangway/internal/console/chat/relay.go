package chat

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
)

const (
	// keyHeader carries the API key that the user entered, and recipientHeader identifies the Gateway for which the key
	// was entered (see Relay.Recipient).
	keyHeader       = "X-Gangway-Key"
	recipientHeader = "X-Gangway-Recipient"
	// setupHeader tells the page how many milliseconds it took to open the tunnel, so that this time is not counted in
	// the model's time to first token.
	setupHeader = "X-Gangway-Setup"

	maxRequestBytes   = 8 << 20
	maxErrorBodyBytes = 4 << 10
)

// Relay forwards chat requests from the browser to a proxy Pod of the model's Gateway.
type Relay struct {
	// Cluster is the URL of the API server.
	Cluster string
	Reader  client.Reader
	Dial    func(ctx context.Context, pod types.NamespacedName, port int32) (net.Conn, error)
}

// Recipient returns an identifier of the Gateway that receives the user's API key for the target. It includes the
// cluster, because a browser tab can outlive its console and reconnect to a console for another cluster.
func (r Relay) Recipient(t Target) string { return r.Cluster + "/" + t.Gateway.String() }

// Serve sends the body of in to the target as a chat completion request, and streams the response back. If the request
// fails before streaming begins, Serve responds with a plain-text explanation and a status of 400 or higher.
func (r Relay) Serve(w http.ResponseWriter, in *http.Request, t Target) {
	if in.Header.Get(recipientHeader) != r.Recipient(t) {
		http.Error(w, fmt.Sprintf("The model moved to Gateway %s, so your message was not sent. Send it again.", t.Gateway), http.StatusConflict)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, in.Body, maxRequestBytes))
	if err != nil {
		http.Error(w, fmt.Sprintf("The conversation is larger than %d MiB. Start a new one.", maxRequestBytes>>20), http.StatusRequestEntityTooLarge)
		return
	}
	start := time.Now()
	conn, err := r.connect(in.Context(), t)
	if err != nil {
		http.Error(w, describeFailure(t, err), http.StatusBadGateway)
		return
	}
	defer conn.Close()
	w.Header().Set(setupHeader, strconv.FormatInt(time.Since(start).Milliseconds(), 10))
	key := in.Header.Get(keyHeader)
	response, err := send(in.Context(), conn, t.URL, key, body)
	if err != nil {
		http.Error(w, describeFailure(t, err), http.StatusBadGateway)
		return
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		http.Error(w, describeErrorResponse(response, key != ""), http.StatusBadGateway)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	writeRespondingModel(w, response.Header)
	if _, err := io.Copy(flushWriter{w}, response.Body); err != nil {
		panic(http.ErrAbortHandler) // The page must not mistake a truncated response for a complete one.
	}
	writeRespondingModel(w, response.Trailer)
}

// writeRespondingModel tells the page which model served the request, if the Gateway reported that in h. The name is
// written as a line of the stream, because after sending keep-alives the Gateway reports it in a trailer, which
// browsers cannot read.
func writeRespondingModel(stream io.Writer, h http.Header) {
	if model := h.Get(modelrouting.RespondingModelHeader); model != "" {
		fmt.Fprintf(stream, "\nanswered-by: %s\n\n", model)
	}
}

func (r Relay) connect(ctx context.Context, t Target) (net.Conn, error) {
	pod, port, err := findProxyPod(ctx, r.Reader, t)
	if err != nil {
		return nil, err
	}
	return r.Dial(ctx, pod, port)
}

// send posts a chat completion request over conn. It builds a new request, so that neither the browser's headers nor
// anything from the kubeconfig can leak into it. It uses a Transport directly, so that redirects are not followed.
func send(ctx context.Context, conn net.Conn, address *url.URL, key string, body []byte) (*http.Response, error) {
	out, err := http.NewRequestWithContext(ctx, http.MethodPost, address.JoinPath("v1/chat/completions").String(), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	out.Header.Set("Content-Type", "application/json")
	if key != "" {
		out.Header.Set("Authorization", "Bearer "+key)
	}
	transport := &http.Transport{
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
		// The certificate is not verified, because the API server vouches for the Pod at the end of the tunnel, and the
		// certificate may come from a private CA.
		TLSClientConfig:    &tls.Config{InsecureSkipVerify: true},
		DisableKeepAlives:  true,
		DisableCompression: true,
	}
	return transport.RoundTrip(out)
}

func describeFailure(t Target, err error) string {
	text := fmt.Sprintf("Gateway %s cannot be reached: %s.", t.Gateway, err)
	if strings.Contains(err.Error(), "forbidden") { // The port-forward library keeps only the error's text.
		text += fmt.Sprintf(" To chat, you need permission to list Services and Pods and to create pods/portforward in namespace %s. "+
			`The ClusterRole "edit" grants these permissions.`, t.Gateway.Namespace)
	}
	return text
}

func describeErrorResponse(response *http.Response, hasKey bool) string {
	body, _ := io.ReadAll(io.LimitReader(response.Body, maxErrorBodyBytes)) // A partial body is better than none.
	var openAI struct{ Error struct{ Message string } }
	_ = json.Unmarshal(body, &openAI) // A body in another format is shown unchanged.
	said := strings.TrimSpace(cmp.Or(openAI.Error.Message, string(body), http.StatusText(response.StatusCode)))
	switch code := response.StatusCode; {
	case code == http.StatusUnauthorized && hasKey:
		return "The API key was rejected (status 401): " + said
	case code == http.StatusUnauthorized:
		return "This model requires an API key (status 401). Paste one into the field above and send your message again."
	case code/100 == 3:
		return fmt.Sprintf("The Gateway redirected the request to %q (status %d), but the chat does not follow redirects.", response.Header.Get("Location"), code)
	case response.Header.Get(modelrouting.RespondingModelHeader) != "":
		return fmt.Sprintf("The request failed at model %q (status %d): %s", response.Header.Get(modelrouting.RespondingModelHeader), code, said)
	default:
		return fmt.Sprintf("The request failed (status %d): %s", code, said)
	}
}

// flushWriter flushes after every write, so that each token reaches the browser immediately.
type flushWriter struct{ w http.ResponseWriter }

func (f flushWriter) Write(p []byte) (int, error) {
	n, err := f.w.Write(p)
	return n, cmp.Or(err, http.NewResponseController(f.w).Flush())
}
