package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// switchProtocols handles a 101 response, such as a WebSocket upgrade. It copies data between the client and the server
// until either closes its connection.
func (e *exchange) switchProtocols(r *http.Response) error {
	server, ok := r.Body.(io.ReadWriteCloser)
	if !ok || e.upload.incomplete() {
		return errors.New("the server switched protocols on a connection that is still in use")
	}
	client, buffered, err := e.out.control.Hijack()
	if err != nil {
		return fmt.Errorf("switch protocols: %w", err)
	}
	e.conn.linger.Store(true)
	defer client.Close()
	defer context.AfterFunc(e.req.Context, func() { _ = client.Close() })()
	e.server.firstByte(&e.req.Log)
	e.server.webSocketOpened(&e.req)
	// Flush reports any error from these writes.
	_, _ = buffered.WriteString("HTTP/1.1 101 Switching Protocols\r\n")
	_ = r.Header.Write(buffered)
	_, _ = buffered.WriteString("\r\n")
	if buffered.Flush() != nil {
		return request.ErrDisconnected
	}
	// Copy errors are ignored, because WebSockets commonly end with an error.
	go func() {
		_, _ = io.Copy(server, buffered.Reader)
		_ = server.Close()
	}()
	e.req.Log.Bytes, _ = io.Copy(client, server)
	return nil
}
