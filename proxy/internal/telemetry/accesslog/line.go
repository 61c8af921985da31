package accesslog

import (
	"bytes"
	"encoding/json"
	"strconv"
	"time"
)

// AppendLine appends the Record to a buffer as one line of JSON. The output is identical to encoding/json's output,
// but even encoding/json/v2 takes three times as long, which is too much for a small request. A test compares the two,
// and fails if a field is missing here.
func (r *Record) AppendLine(to []byte) []byte {
	l := line(append(to, `{"time":"`...))
	l = append(r.Time.AppendFormat(l, time.RFC3339Nano), '"')
	l = l.optionalText("client", r.Client)
	l = l.optionalText("requestId", r.RequestID)
	l = l.optionalText("traceId", r.TraceID)
	l = l.optionalText("listener", r.Listener)
	l = l.optionalText("method", r.Method)
	l = l.optionalText("host", r.Host)
	l = l.optionalText("path", r.Path)
	l = l.name("protocol").text(r.Protocol)
	l = l.optionalInt("status", int64(r.Status))
	l = l.optionalText("grpcStatus", r.GRPCStatus)
	l = l.name("duration").seconds(r.Duration)
	l = l.optionalSeconds("timeToFirstByte", r.FirstByte)
	l = l.optionalSeconds("queueDuration", r.QueueDuration)
	l = l.name("bytes").int(r.Bytes)
	l = l.optionalInt("keepAlives", r.KeepAlives)
	l = l.optionalInt("received", r.Received)
	l = l.optionalText("route", r.Route)
	l = l.optionalText("cluster", r.Cluster)
	l = l.optionalText("model", r.Model)
	l = l.optionalText("answeredBy", r.RespondingModel)
	l = l.optionalText("endpoint", r.Endpoint)
	l = l.optionalText("prefillDecode", string(r.Outcome))
	l = l.optionalText("prefillEndpoint", r.Prefill)
	l = l.optionalSeconds("prefillDuration", r.PrefillDuration)
	l = l.optionalInt("attempts", int64(r.Attempts))
	l = l.optionalText("userAgent", r.UserAgent)
	l = l.optionalText("issuer", r.Issuer)
	l = l.optionalText("subject", r.Subject)
	l = l.optionalText("user", r.User)
	l = l.optionalText("key", r.Key)
	l = l.optionalText("apiClient", r.APIClient)
	l = l.optionalText("limit", r.Limit)
	l = l.optionalInt("inputTokens", r.InputTokens)
	l = l.optionalInt("outputTokens", r.OutputTokens)
	l = l.optionalInt("cachedTokens", r.CachedTokens)
	l = l.optionalInt("cacheWriteTokens", r.CacheWriteTokens)
	if r.Estimated {
		l = append(l.name("estimated"), "true"...)
	}
	l = l.optionalText("fallback", r.Fallback)
	l = l.optionalText("error", r.Error)
	return append(l, "}\n"...)
}

// line is an unfinished JSON object that already contains at least one field. Its methods append to it.
type line []byte

func (l line) optionalText(name string, value string) line {
	if value == "" {
		return l
	}
	return l.name(name).text(value)
}

func (l line) optionalInt(name string, value int64) line {
	if value == 0 {
		return l
	}
	return l.name(name).int(value)
}

func (l line) optionalSeconds(name string, value float64) line {
	if value == 0 {
		return l
	}
	return l.name(name).seconds(value)
}

func (l line) name(name string) line {
	l = append(l, `,"`...)
	l = append(l, name...)
	return append(l, `":`...)
}

func (l line) text(value string) line {
	for _, c := range []byte(value) {
		if mayNeedEscape := c < ' ' || c > '~' || c == '"' || c == '\\'; mayNeedEscape {
			return l.encoded(value)
		}
	}
	l = append(l, '"')
	l = append(l, value...)
	return append(l, '"')
}

func (l line) int(value int64) line { return strconv.AppendInt(l, value, 10) }

func (l line) seconds(value float64) line {
	if needsExponent := value < 1e-6; needsExponent {
		return l.encoded(value)
	}
	return strconv.AppendFloat(l, value, 'f', -1, 64)
}

// encoded appends a value by using encoding/json. It is the slow path for unusual strings and numbers.
func (l line) encoded(value any) line {
	buffer := bytes.NewBuffer(l)
	encoder := json.NewEncoder(buffer)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // Encoding a string or a finite number cannot fail.
	return bytes.TrimSuffix(buffer.Bytes(), []byte("\n"))
}
