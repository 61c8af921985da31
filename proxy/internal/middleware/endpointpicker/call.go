package endpointpicker

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	extprocfilterv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const (
	// namespace is the ext_proc metadata namespace that contains destinationKey and servedKey.
	namespace      = "envoy.lb"
	destinationKey = "x-gateway-destination-endpoint"
	servedKey      = "x-gateway-destination-endpoint-served"
	// partSize is the size in bytes of the chunks in which a request body is sent to the picker.
	partSize = 30 << 10
)

// ErrFailed means that an endpoint picker did not return a valid response.
var ErrFailed = errors.New("the endpoint picker did not respond")

// Rejection is the error for a request that the endpoint picker declined to forward. It holds the picker's response for
// the client.
type Rejection struct {
	Status int
	Header http.Header
	Body   string
}

func (*Rejection) Error() string { return "the endpoint picker rejected the request" }

// Call is the gRPC stream to an endpoint picker for one request. It lasts as long as the request, because the picker
// counts the request as in flight until the stream ends.
type Call struct {
	// Addresses lists the servers that the picker selected, best first.
	Addresses []string

	clients *Clients
	stream  extprocv3.ExternalProcessor_ProcessClient
	cancel  context.CancelCauseFunc
	// detach lets the call outlive the request. It returns false if the request has already ended.
	detach  func() bool
	sending sync.WaitGroup
}

// Pick sends a request to the endpoint picker in the given backend cluster, and returns the Call with the picker's
// selection. The request body must already be loaded. On success, r contains the picker's changes. These can include a
// new r.Body, so the caller must close the body that r has afterward.
func (c *Clients) Pick(cluster string, r *http.Request) (*Call, error) {
	// Only the picker may select a server, not the client.
	r.Header.Del(destinationKey)
	ctx, cancel := context.WithCancelCause(context.Background())
	call := &Call{clients: c, cancel: cancel}
	call.detach = context.AfterFunc(r.Context(), call.End)
	if c.timeout > 0 {
		defer time.AfterFunc(c.timeout, func() { cancel(fmt.Errorf("no selection within %s", c.timeout)) }).Stop()
	}
	err := call.pick(ctx, cluster, r)
	if err == nil {
		return call, nil
	}
	cancel(err)
	if _, rejected := errors.AsType[*Rejection](err); rejected || r.Context().Err() != nil ||
		errors.Is(err, body.ErrTooLarge) || errors.Is(err, body.ErrNoMemory) {
		return nil, err
	}
	return nil, fmt.Errorf("%w: %w", ErrFailed, context.Cause(ctx))
}

func (c *Call) pick(ctx context.Context, cluster string, r *http.Request) error {
	conn, err := c.clients.get(ctx, cluster)
	if err != nil {
		return err
	}
	c.stream, err = extprocv3.NewExternalProcessorClient(conn).Process(ctx)
	if err != nil {
		return err
	}
	waiting, selected := context.WithCancel(ctx)
	defer selected()
	defer time.AfterFunc(probeInterval, func() { c.watch(waiting, conn) }).Stop()
	var content []byte
	if b := body.Of(r); b != nil {
		content, _ = b.Bytes()
	}
	c.send(r, content)
	reply, err := c.receive()
	if err != nil {
		return err
	}
	if reply.GetRequestHeaders() == nil {
		return errors.New("the first response is not for the request headers")
	}
	if len(content) > 0 {
		if err := c.receiveBody(r, content); err != nil {
			return err
		}
	}
	changeHeaders(r.Header, reply.GetRequestHeaders().GetResponse().GetHeaderMutation())
	destination := reply.GetDynamicMetadata().GetFields()[namespace].GetStructValue().GetFields()[destinationKey].GetStringValue()
	for address := range strings.SplitSeq(cmp.Or(destination, r.Header.Get(destinationKey)), ",") {
		c.Addresses = append(c.Addresses, strings.TrimSpace(address))
	}
	return nil
}

// send sends the request's headers and body in the background, because a picker can respond before it has received
// everything. Any error surfaces in the next call of receive.
func (c *Call) send(r *http.Request, content []byte) {
	scheme := "http"
	if r.Header.Get("X-Forwarded-Proto") == "https" {
		scheme = "https"
	}
	message := &extprocv3.ProcessingRequest{
		Request: &extprocv3.ProcessingRequest_RequestHeaders{RequestHeaders: &extprocv3.HttpHeaders{
			Headers:     headerMap(r.Header, ":method", r.Method, ":scheme", scheme, ":authority", r.Host, ":path", r.URL.RequestURI()),
			EndOfStream: len(content) == 0,
		}},
		ProtocolConfig: &extprocv3.ProtocolConfiguration{
			RequestBodyMode:  extprocfilterv3.ProcessingMode_FULL_DUPLEX_STREAMED,
			ResponseBodyMode: extprocfilterv3.ProcessingMode_FULL_DUPLEX_STREAMED,
		},
	}
	c.sending.Go(func() {
		for c.stream.Send(message) == nil && len(content) > 0 {
			n := min(len(content), partSize)
			message = &extprocv3.ProcessingRequest{Request: &extprocv3.ProcessingRequest_RequestBody{
				RequestBody: &extprocv3.HttpBody{Body: content[:n], EndOfStream: n == len(content)},
			}}
			content = content[n:]
		}
	})
}

// receive returns the picker's next message. If that is an immediate response for the client, receive returns it as a
// *Rejection error.
func (c *Call) receive() (*extprocv3.ProcessingResponse, error) {
	reply, err := c.stream.Recv()
	if errors.Is(err, io.EOF) {
		return nil, errors.New("it ended the call")
	}
	immediate := reply.GetImmediateResponse()
	if immediate == nil {
		return reply, err
	}
	r := &Rejection{Status: int(immediate.GetStatus().GetCode()), Header: http.Header{}, Body: string(immediate.GetBody())}
	if r.Status < http.StatusOK || r.Status > 599 {
		r.Status = http.StatusInternalServerError
	}
	changeHeaders(r.Header, immediate.GetHeaders())
	return nil, r
}

// receiveBody reads the body that the picker returns, and makes it the request's body. A new buffer is needed only if
// it differs from the body that was sent.
func (c *Call) receiveBody(r *http.Request, sent []byte) error {
	returned, equal := &returnedBody{call: c}, 0
	for !returned.complete && len(returned.rest) == 0 {
		if err := returned.next(); err != nil {
			return err
		}
		if bytes.HasPrefix(sent[equal:], returned.rest) {
			equal, returned.rest = equal+len(returned.rest), nil
		}
	}
	if equal == len(sent) && len(returned.rest) == 0 {
		return nil
	}
	changed := body.New(io.MultiReader(bytes.NewReader(sent[:equal]), returned), -1, body.Of(r).Budget())
	if err := changed.Load(); err != nil {
		_ = changed.Close()
		return err
	}
	_ = r.Body.Close()
	content, _ := changed.Bytes()
	r.Body, r.ContentLength, r.TransferEncoding = changed, int64(len(content)), nil
	return nil
}

// End cancels the call without waiting for the request to end.
func (c *Call) End() { c.cancel(nil) }

// returnedBody reads the request body that the picker streams back.
type returnedBody struct {
	call *Call
	rest []byte
	// complete is true once the last chunk has arrived.
	complete bool
}

func (b *returnedBody) next() error {
	reply, err := b.call.receive()
	if err != nil {
		return err
	}
	part := reply.GetRequestBody().GetResponse().GetBodyMutation().GetStreamedResponse()
	if part == nil {
		return errors.New("it did not return the request body as a streamed response")
	}
	b.rest, b.complete = part.GetBody(), part.GetEndOfStream()
	return nil
}

func (b *returnedBody) Read(p []byte) (int, error) {
	for len(b.rest) == 0 {
		if b.complete {
			return 0, io.EOF
		}
		if err := b.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, b.rest)
	b.rest = b.rest[n:]
	return n, nil
}
