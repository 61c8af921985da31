package proxy

import (
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const (
	// lineCost is the memory of a parsed header beside its text. Thousands of short ones fit into the limit of a request.
	lineCost = 128
	// usualHeaders is the memory that the headers of any request may take.
	usualHeaders = 32 << 10
)

var errHeaderBudget = request.Overloaded(request.LimitHeaderSize, "the gateway has no memory left for large headers; try again, or send smaller ones")

// headerBudget limits the memory of all unusually large headers. There is not enough for the largest on each connection.
type headerBudget struct {
	total int64
	used  atomic.Int64
}

func newHeaderBudget(connections int) *headerBudget {
	return &headerBudget{total: max(int64(connections)*usualHeaders/2, 8<<20)}
}

// charge sets the account of a request or connection to what its headers cost, and reports whether the budget allows that.
func (b *headerBudget) charge(account *atomic.Int64, cost int64) bool {
	excess := max(cost-usualHeaders, 0)
	change := excess - account.Swap(excess)
	return change == 0 || b.used.Add(change) <= b.total || change < 0
}

// headerSize returns the size of the request line and the headers in HTTP/1.1, and their cost in memory.
func headerSize(r *http.Request) (size int, cost int64) {
	size = len(r.Method) + len(r.RequestURI) + len(r.Host) + len("  HTTP/1.1\r\nHost: \r\n\r\n")
	for name, values := range r.Header {
		for _, value := range values {
			size += len(name) + len(value) + len(": \r\n")
			cost += lineCost
		}
	}
	return size, cost + int64(size)
}
