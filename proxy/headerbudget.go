package proxy

import (
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const (
	// lineCost is the memory in bytes that a parsed header needs in addition to its text. It matters because thousands
	// of short headers fit within one request's size limit.
	lineCost = 128
	// headerAllowance is the header memory that every request may use without drawing on the headerBudget.
	headerAllowance = 32 << 10
)

var errHeaderBudget = request.Overloaded(request.LimitHeaderSize, "the gateway has no memory left for large headers; try again, or send smaller ones")

// headerBudget limits the total memory of unusually large request headers. There is not enough memory for maximum-size
// headers on every connection.
type headerBudget struct {
	total int64
	used  atomic.Int64
}

func newHeaderBudget(connections int) *headerBudget {
	return &headerBudget{total: max(int64(connections)*headerAllowance/2, 8<<20)}
}

// charge records that the headers of a request or connection now take cost bytes, and reports whether the budget allows
// that. Only the excess over headerAllowance counts. The account argument holds the excess that was charged so far, and
// a cost of 0 releases that amount.
func (b *headerBudget) charge(account *atomic.Int64, cost int64) bool {
	excess := max(cost-headerAllowance, 0)
	change := excess - account.Swap(excess)
	return change == 0 || b.used.Add(change) <= b.total || change < 0
}

// headerSize returns the size of the request line and headers in HTTP/1.1 format, and an estimate of the memory that
// they use.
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
