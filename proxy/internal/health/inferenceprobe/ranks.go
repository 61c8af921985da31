package inferenceprobe

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
)

// One data-parallel rank can freeze while the others behind its port work. So its check names it, and reads only its counters.

// Rank is one of several behind a port.
type Rank struct {
	// Engine is that of balancing.PortRanks.
	Engine string
	// Local is its number in a request, and Global that in the engine's counters.
	Local, Global int
}

// ownMetrics returns all of vLLM's metrics if they do not show the rank apart. The Rank can be nil.
func (r *Rank) ownMetrics(all []byte) []byte {
	if r == nil {
		return all
	}
	if own := loadmetrics.VLLM.ByRank(all)[r.Global]; own != nil {
		return own
	}
	return all
}

// sglangRankCheck has the host by which SGLang's own checks tell a prefill or decode server to expect no partner.
const sglangRankCheck = `{"input_ids":[0],"sampling_params":{"max_new_tokens":1,"temperature":0},"log_metrics":false,` +
	`"routed_dp_rank":%[1]d,"bootstrap_host":"2.2.2.2","bootstrap_room":%[1]d}`

// askSGLangRank takes the place of /health_generate, which passes if any rank has output. It cannot tell for a model that does not
// generate, nor for a version without counters, in which a full rank would seem frozen.
func (c *Check) askSGLangRank(ctx context.Context) (v ResultWithStatus, canTell bool) {
	counters, err := c.sglangCounters(ctx)
	if err != nil {
		return ResultWithStatus{Result: Unavailable}, true
	}
	if counters == "" {
		return ResultWithStatus{}, false
	}
	v = c.judge(c.exchange(ctx, "/generate", fmt.Appendf(nil, sglangRankCheck, c.Rank.Local)))
	return v, v.Result != Refused
}

// sglangCounters returns a text that changes while the engine or its rank works, or "".
func (c *Check) sglangCounters(ctx context.Context) (string, error) {
	_, loads, err := c.exchange(ctx, loadmetrics.SGLang.Path, nil)
	if c.Rank != nil {
		loads = loadmetrics.SGLang.ByRank(loads)[c.Rank.Global]
	}
	r := loadmetrics.SGLang.Read(loads)
	if !r.CountsOutput {
		return "", err
	}
	return fmt.Sprint(r.Input, r.Output, r.Cache), err
}

// IgnoresRanks reports whether an engine with a number of ranks answers a request for one more. One that reads the rank refuses
// that, without any work. model can be empty.
func IgnoresRanks(ctx context.Context, server Server, model string, ranks int) bool {
	c := &Check{Server: server, Rank: &Rank{Local: ranks}, Proven: new(atomic.Bool)}
	_, models, _ := c.exchange(ctx, "/v1/models", nil) // The next request fails too.
	model = cmp.Or(model, gjson.GetBytes(models, "data.0.id").Str)
	for index := range forms {
		if v := c.tryForm(ctx, index, model); v.Status != http.StatusNotFound {
			return v.Result == Working
		}
	}
	return false
}
