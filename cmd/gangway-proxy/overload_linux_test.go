package main

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/gangway-serving/gangway/proxy"
)

// BenchmarkCostOfOverload sends a data plane with a memory limit more large bodies than fit, beside open streams and small
// requests. It fails if the process passes the limit, or if a small request is refused.
func BenchmarkCostOfOverload(b *testing.B) {
	const limitMiB, openStreams, uploaders, uploadsEach = 256, 1200, 32, 20
	backend := httptest.NewServer(http.HandlerFunc(respond))
	b.Cleanup(backend.Close)
	c := launcher(b, backend.Listener.Addr())("limited", routeByModel, limitMemory(b, limitMiB)...)
	all := c.connect(b, 1+openStreams)
	defer disconnect(all)
	for _, client := range all[1:] {
		if _, err := client.post("?1"); err != nil {
			b.Fatal(err)
		}
	}

	var uploads, small errgroup.Group
	var refused atomic.Int64
	var done atomic.Bool
	small.Go(func() (err error) {
		for err == nil && !done.Load() {
			err = all[0].ask(1)
		}
		return err
	})
	spaces := bytes.Repeat([]byte(" "), 31<<20)
	for i := range uploaders {
		uploads.Go(func() error {
			for j := range uploadsEach {
				status, err := upload(c.address, spaces[:(1+(i+7*j)%31)<<20], j%2 == 0)
				if err != nil || status != http.StatusOK && status != http.StatusServiceUnavailable {
					return fmt.Errorf("a large body got status %d: %w", status, err)
				}
				if status != http.StatusOK {
					refused.Add(1)
				}
			}
			return nil
		})
	}
	if err := uploads.Wait(); err != nil {
		b.Error(err)
	}
	done.Store(true)
	if err := small.Wait(); err != nil {
		b.Errorf("a small request: %v", err)
	}
	peak := procMiB(b, c.pid, "status", "VmHWM")
	if peak > limitMiB || refused.Load() == 0 {
		b.Errorf("%.0f MiB were resident, and %d bodies were refused", peak, refused.Load())
	}
	b.ReportMetric(peak, "MiB-peak")
	b.ReportMetric(float64(refused.Load())/(uploaders*uploadsEach), "refused/upload")
	b.ReportMetric(0, "ns/op")
}

// limitMemory gives the next data planes the settings of a container with a limit, and returns their flags.
func limitMemory(b *testing.B, limitMiB int64) []string {
	var o proxy.Options
	resources{memory: limitMiB << 20, files: math.MaxInt32}.fit(&o)
	b.Setenv("GOMEMLIMIT", fmt.Sprint(limitMiB/4*3, "MiB"))
	return []string{fmt.Sprint("--body-buffer-budget=", o.BodyBufferBudget), fmt.Sprint("--max-connections=", o.MaxConnections)}
}

// upload sends the prompt with padding, and returns the status of the response.
func upload(address string, padding []byte, chunked bool) (int, error) {
	r, err := http.NewRequest(http.MethodPost, "http://"+address+"/v1/chat/completions", io.MultiReader(strings.NewReader(prompt), bytes.NewReader(padding)))
	if err != nil {
		return 0, err
	}
	if r.Close = true; !chunked {
		r.ContentLength = int64(len(prompt) + len(padding))
	}
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, err
	}
	return response.StatusCode, response.Body.Close()
}
