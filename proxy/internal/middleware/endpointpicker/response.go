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
	// A picker that is behind by maxBacklog, or takes nothing for stallTimeout, does not get the rest of a response.
	maxBacklog   = 8 << 20
	stallTimeout = 10 * time.Second
	// maxMessage is below the limit of gRPC's servers.
	maxMessage = 1 << 20
)

// Report tells the picker which server has responded, and applies its changes to the headers of the response. The client
// does not wait long for them. The picker then gets a copy of the body while that is read, until ctx ends.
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
	answer, err := c.receive()
	changeHeaders(r.Header, answer.GetResponseHeaders().GetResponse().GetHeaderMutation())
	// The usage is at the end of the response, so the call must outlast the request.
	if err != nil || empty || !c.detach() {
		return
	}
	copied := &copiedBody{ReadCloser: r.Body, lines: sse.Announced(r.Header)}
	copied.changed.L = &copied.mu
	r.Body = copied
	context.AfterFunc(ctx, copied.abandon)
	go c.sendCopy(copied, served)
}

// sendCopy sends a response and drops what the picker returns of it. So a picker that is slow or restarts neither delays
// nor cuts a stream.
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
	_ = c.stream.CloseSend() // It never fails.
	receiving.Wait()
}

// copiedBody keeps what was read of a response until the picker takes it.
type copiedBody struct {
	io.ReadCloser
	// lines says that parts end with a line: pickers look for the usage of a stream in each part alone.
	lines bool

	mu      sync.Mutex
	changed sync.Cond
	backlog []byte
	// ended says that the backlog gets no more, and complete that this is because the response has no more.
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

// next waits for a part. An empty one that is not the last says that the copy stays incomplete.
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
