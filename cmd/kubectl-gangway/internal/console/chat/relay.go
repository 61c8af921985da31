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
	// keyHeader has the API key that the user has typed, and recipientHeader the Recipient for which it was typed.
	keyHeader       = "X-Gangway-Key"
	recipientHeader = "X-Gangway-Recipient"
	// setupHeader has the milliseconds until the tunnel was open. They are no part of the model's time to the first token.
	setupHeader = "X-Gangway-Setup"

	maxQuestionBytes = 8 << 20
	maxRefusalBytes  = 4 << 10
)

// Relay sends questions to data planes.
type Relay struct {
	// Cluster is the URL of the API server.
	Cluster string
	Reader  client.Reader
	Dial    func(ctx context.Context, pod types.NamespacedName, port int32) (net.Conn, error)
}

// Recipient names the Gateway that gets the key for a target. It has the cluster, because a tab can outlive its console.
func (r Relay) Recipient(t Target) string { return r.Cluster + "/" + t.Gateway.String() }

// Serve sends the body of a request as a chat completion, and streams the answer back. Any other outcome is a sentence, with a
// status of 400 or more.
func (r Relay) Serve(w http.ResponseWriter, in *http.Request, t Target) {
	if in.Header.Get(recipientHeader) != r.Recipient(t) {
		http.Error(w, fmt.Sprintf("The model moved to Gateway %s, so your message was not sent. Send it again.", t.Gateway), http.StatusConflict)
		return
	}
	question, err := io.ReadAll(http.MaxBytesReader(w, in.Body, maxQuestionBytes))
	if err != nil {
		http.Error(w, fmt.Sprintf("The conversation is larger than %d MiB. Start a new one.", maxQuestionBytes>>20), http.StatusRequestEntityTooLarge)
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
	answer, err := send(in.Context(), conn, t.URL, key, question)
	if err != nil {
		http.Error(w, describeFailure(t, err), http.StatusBadGateway)
		return
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		http.Error(w, describeRefusal(answer, key != ""), http.StatusBadGateway)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	writeAnsweredBy(w, answer.Header)
	if _, err := io.Copy(flushing{w}, answer.Body); err != nil {
		panic(http.ErrAbortHandler) // The page must not take a part for the whole.
	}
	writeAnsweredBy(w, answer.Trailer)
}

// writeAnsweredBy tells the page which model has answered, if the Gateway says so. The name is a line of the stream, because
// after keep-alives the Gateway sends it as a trailer, which browsers cannot read.
func writeAnsweredBy(stream io.Writer, h http.Header) {
	if model := h.Get(modelrouting.RespondingModelHeader); model != "" {
		fmt.Fprintf(stream, "\nanswered-by: %s\n\n", model)
	}
}

func (r Relay) connect(ctx context.Context, t Target) (net.Conn, error) {
	pod, port, err := findDataPlane(ctx, r.Reader, t)
	if err != nil {
		return nil, err
	}
	return r.Dial(ctx, pod, port)
}

// send makes a request of its own, so that no header of the browser and nothing of the kubeconfig can get into it. A Transport
// follows no redirect.
func send(ctx context.Context, conn net.Conn, address *url.URL, key string, question []byte) (*http.Response, error) {
	out, err := http.NewRequestWithContext(ctx, http.MethodPost, address.JoinPath("v1/chat/completions").String(), bytes.NewReader(question))
	if err != nil {
		return nil, err
	}
	out.Header.Set("Content-Type", "application/json")
	if key != "" {
		out.Header.Set("Authorization", "Bearer "+key)
	}
	transport := &http.Transport{
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
		// The API server vouches for the Pod at the end of the tunnel, and the certificate may be from a private CA.
		TLSClientConfig:    &tls.Config{InsecureSkipVerify: true},
		DisableKeepAlives:  true,
		DisableCompression: true,
	}
	return transport.RoundTrip(out)
}

func describeFailure(t Target, err error) string {
	text := fmt.Sprintf("Gateway %s cannot be reached: %s.", t.Gateway, err)
	if strings.Contains(err.Error(), "forbidden") { // The library for port-forward keeps only the text.
		text += fmt.Sprintf(" To chat, you need permission to list Services and Pods and to create pods/portforward in namespace %s. "+
			`The ClusterRole "edit" grants these permissions.`, t.Gateway.Namespace)
	}
	return text
}

func describeRefusal(answer *http.Response, hasKey bool) string {
	body, _ := io.ReadAll(io.LimitReader(answer.Body, maxRefusalBytes)) // A part is better than nothing.
	var openAI struct{ Error struct{ Message string } }
	_ = json.Unmarshal(body, &openAI) // Other bodies are shown as they are.
	said := strings.TrimSpace(cmp.Or(openAI.Error.Message, string(body), http.StatusText(answer.StatusCode)))
	switch code := answer.StatusCode; {
	case code == http.StatusUnauthorized && hasKey:
		return "The API key was rejected (status 401): " + said
	case code == http.StatusUnauthorized:
		return "This model requires an API key (status 401). Paste one into the field above and send your message again."
	case code/100 == 3:
		return fmt.Sprintf("The Gateway redirected the request to %q (status %d), but the chat does not follow redirects.", answer.Header.Get("Location"), code)
	case answer.Header.Get(modelrouting.RespondingModelHeader) != "":
		return fmt.Sprintf("The request failed at model %q (status %d): %s", answer.Header.Get(modelrouting.RespondingModelHeader), code, said)
	default:
		return fmt.Sprintf("The request failed (status %d): %s", code, said)
	}
}

// flushing sends each token at once.
type flushing struct{ w http.ResponseWriter }

func (f flushing) Write(p []byte) (int, error) {
	n, err := f.w.Write(p)
	return n, cmp.Or(err, http.NewResponseController(f.w).Flush())
}
