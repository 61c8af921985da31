package endpointpicker

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"sync"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

const (
	// A picker stops getting a copy of the response if it falls more than maxBacklog bytes behind, or accepts no data
	// for stallTimeout.
	maxBacklog   = 8 << 20
	stallTimeout = 10 * time.Second
	// maxMessage is the maximum size of one chunk of a response. It is below the message size limit of gRPC servers.
	maxMessage = 1 << 20
)

// Report tells the picker which server responded, and applies the picker's changes to the response headers. It waits
// only briefly for these changes, so that the client is not delayed for long. The picker then gets a copy of the
// response body while the client reads it, until ctx ends.
func (c *Call) Report(ctx context.Context, server string, r *http.Response) {
	defer time.AfterFunc(max(c.clients.timeout/10, time.Second), c.End).Stop()
	c.sending.Wait()
	empty := r.ContentLength == 0 || r.StatusCode == http.StatusSwitchingProtocols
	served := &corev3.Metadata{FilterMetadata: map[string]*structpb.Struct{
		namespace: {Fields: map[string]*structpb.Value{servedKey: structpb.NewStringValue(server)}},
	}}
	err := c.stream.Send(&extprocv3.ProcessingRequest{
		Request: &extprocv3.ProcessingRequest_ResponseHeaders{ResponseHeaders: &extprocv3.HttpHeaders{
			Headers: headerMap(r.Header, ":status", strconv.Itoa(r.StatusCode)), EndOfStream: empty,
		}},
		MetadataContext: served,
	})
	if err != nil {
		return
	}
	reply, err := c.receive()
	changeHeaders(r.Header, reply.GetResponseHeaders().GetResponse().GetHeaderMutation())
	// The token usage is at the end of the response, so the call must outlive the request.
	if err != nil || empty || !c.detach() {
		return
	}
	copied := &copiedBody{ReadCloser: r.Body, lines: sse.Announced(r.Header)}
	copied.changed.L = &copied.mu
	r.Body = copied
	context.AfterFunc(ctx, copied.abandon)
	go c.sendCopy(copied, served)
}

// sendCopy streams a copy of the response body to the picker and discards what the picker sends back. A picker that is
// slow or restarts therefore cannot delay or cut off the client's stream.
func (c *Call) sendCopy(b *copiedBody, served *corev3.Metadata) {
	stalled := time.AfterFunc(stallTimeout, c.End)
	defer stalled.Stop()
	var receiving sync.WaitGroup
	receiving.Go(func() {
		for c.stream.RecvMsg(&extprocv3.ProcessingResponse{}) == nil {
			continue
		}
		b.abandon()
		c.End()
	})
	for {
		stalled.Stop()
		part, last := b.next()
		stalled.Reset(stallTimeout)
		if len(part) == 0 && !last {
			break
		}
		err := c.stream.Send(&extprocv3.ProcessingRequest{
			Request:         &extprocv3.ProcessingRequest_ResponseBody{ResponseBody: &extprocv3.HttpBody{Body: part, EndOfStream: last}},
			MetadataContext: served,
		})
		if err != nil || last {
			break
		}
	}
	_ = c.stream.CloseSend() // CloseSend never fails.
	receiving.Wait()
}

// copiedBody wraps a response body, and buffers the bytes that the client has read until they are sent to the picker.
type copiedBody struct {
	io.ReadCloser
	// lines is true if chunks should end at a line break, because pickers search each chunk of a stream separately for
	// the token usage.
	lines bool

	mu      sync.Mutex
	changed sync.Cond
	backlog []byte
	// ended is true once nothing more will be added to the backlog. complete is true if the reason is that the response
	// was read to its end.
	ended, complete bool
}

func (b *copiedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended || len(b.backlog) > maxBacklog {
		b.ended = true
	} else {
		b.backlog, b.ended, b.complete = append(b.backlog, p[:n]...), err != nil, errors.Is(err, io.EOF)
	}
	b.changed.Signal()
	return n, err
}

func (b *copiedBody) Close() error {
	b.abandon()
	return b.ReadCloser.Close()
}

func (b *copiedBody) abandon() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ended = true
	b.changed.Signal()
}

// next blocks until the next chunk for the picker is available. An empty chunk with last set to false means that the
// copy was abandoned before the end of the response.
func (b *copiedBody) next() (part []byte, last bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for {
		n := min(len(b.backlog), maxMessage)
		if whole := bytes.LastIndexByte(b.backlog[:n], '\n') + 1; b.lines && (whole > 0 || n < maxMessage && !b.ended) {
			n = whole
		}
		if n > 0 || b.ended {
			part, b.backlog = b.backlog[:n], b.backlog[n:]
			return part, b.complete && len(b.backlog) == 0
		}
		b.changed.Wait()
	}
}
