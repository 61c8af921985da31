package audit

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	promptSize   = 2 << 20
	lastQuestion = "What failed?"
	// logLine has escapes and multibyte characters, so that a cut at an arbitrary byte would produce invalid JSON or UTF-8.
	logLine = "<b>\"größer\"</b> C:\\日志 🚢\n"

	shortResponse = `{"choices":[{"message":{"role":"assistant","content":"The disk."},"finish_reason":"stop"}]}`
)

func TestTheCollectorAcceptsTruncatedRecordsOfLargePrompts(t *testing.T) {
	c, model := startCollector(t), startMockModel(t, shortResponse)
	prompts := map[string][]string{
		"one message":   {"Logs:\n" + strings.Repeat(logLine, promptSize/len(logLine)) + lastQuestion},
		"many messages": manyMessages(),
	}
	// Together, the records for each protocol exceed the 4 MiB that the collector accepts in one gRPC message.
	const repeats = 3
	sent := map[string][]string{}
	for _, endpoint := range c.endpoints {
		url := "http://" + startProxy(t, model, endpoint) + "/v1/chat/completions"
		protocol, _, _ := strings.Cut(endpoint, ":")
		for name, texts := range prompts {
			body := chatWith(t, texts)
			for i := range repeats {
				id := fmt.Sprintf("%s-%s-%d", protocol, strings.ReplaceAll(name, " ", "-"), i)
				post(t, url, id, body)
				sent[id] = texts
			}
		}
	}

	records := c.await(t, len(sent))
	for id, texts := range sent {
		t.Run(id, func(t *testing.T) { wantTruncated(t, records[id], texts) })
	}
	wantValidSchemas(t, records)
}

func manyMessages() (texts []string) {
	for size := 0; size < promptSize; size += len(texts[len(texts)-1]) {
		texts = append(texts, fmt.Sprintf("Part %d:\n%s", len(texts), strings.Repeat(logLine, 100)))
	}
	return append(texts, lastQuestion)
}

func chatWith(t *testing.T, texts []string) string {
	var messages []object
	for _, text := range texts {
		messages = append(messages, object{"role": "user", "content": text})
	}
	return string(toJSON(t, object{"model": modelName, "messages": messages}))
}

// wantTruncated expects the response and the newest messages. Only the oldest of those messages may lack its middle.
func wantTruncated(t *testing.T, r record, sent []string) {
	if r[truncatedKey] != "true" {
		t.Errorf("%s is %q", truncatedKey, r[truncatedKey])
	}
	if size, limit := len(r[inputKey]), auditlog.DefaultMaxRecordSize; size < limit*9/10 || size > limit {
		t.Errorf("the recorded prompt has %d bytes, want nearly %d", size, limit)
	}
	wantAttribute(t, r, outputKey, []message{{Role: "assistant", Parts: []part{{Type: "text", Content: "The disk."}}, FinishReason: "stop"}})
	messages := decode[[]message](t, r, inputKey)
	for i, m := range messages {
		got, want := m.Parts[0].Content, sent[len(sent)-len(messages)+i]
		head, tail, isCut := strings.Cut(got, "[…truncated…]")
		keepsBothEnds := isCut && head != "" && tail != "" && strings.HasPrefix(want, head) && strings.HasSuffix(want, tail)
		if got != want && (i > 0 || !keepsBothEnds) {
			t.Fatalf("message %d of %d is %.100q, want %.100q", i, len(messages), got, want)
		}
	}
}

// collector is a running OpenTelemetry Collector that writes spans to a file.
type collector struct {
	endpoints []string
	file      string
}

func startCollector(t *testing.T) *collector {
	grpcAddress, httpAddress := gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t)
	c := &collector{endpoints: []string{"grpc://" + grpcAddress, "http://" + httpAddress}, file: filepath.Join(t.TempDir(), "audit.jsonl")}
	cmd := exec.Command(installed(t, "bin/assets/otelcol", "need-collector"), "--config=file:testdata/collector.yaml")
	cmd.Env = append(os.Environ(), "GRPC_ADDRESS="+grpcAddress, "HTTP_ADDRESS="+httpAddress, "AUDIT_FILE="+c.file)
	process.Start(t, "the collector", cmd, func(context.Context) error {
		connection, err := net.Dial("tcp", httpAddress) // The receiver opens this port last.
		if err != nil {
			return err
		}
		return connection.Close()
	})
	return c
}

// await waits until the file has a number of spans, and returns them by request ID.
func (c *collector) await(t *testing.T, count int) map[string]record {
	t.Helper()
	var spans []gjson.Result
	gangwaytesting.Eventually(t, "the collector writes all records", func(context.Context) error {
		text, err := os.ReadFile(c.file)
		if err != nil {
			return err
		}
		spans = nil
		for line := range strings.Lines(string(text)) {
			if strings.HasSuffix(line, "\n") { // The collector may still be writing the last line.
				spans = append(spans, gjson.Get(line, "resourceSpans.0.scopeSpans.0.spans").Array()...)
			}
		}
		return gangwaytesting.Equal(count, len(spans))
	})
	records := map[string]record{}
	for _, span := range spans {
		r := record{}
		for _, attribute := range span.Get("attributes").Array() {
			r[attribute.Get("key").Str] = attribute.Get("value.*").String()
		}
		records[r[requestIDKey]] = r
	}
	return records
}
