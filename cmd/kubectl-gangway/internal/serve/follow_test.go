package serve

import (
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestProgress(t *testing.T) {
	steps := []step{
		{stage: "Downloading", message: "1%"},
		{stage: "Downloading", message: "1%"},
		{stage: "Downloading", message: "9%"},
		{stage: "Loading", message: "a message that is too long"},
		{stage: "Loading", message: "a message that is too long"},
	}
	const last = "    3s  Loading      a message that is too long\n"
	for columns, want := range map[int]string{
		0:  "    0s  Downloading  1%\n    2s  Downloading  9%\n" + last,
		30: "    0s  Downloading  1%\r\x1b[K    1s  Downloading  1%\r\x1b[K    2s  Downloading  9%\n" + last,
	} {
		var out strings.Builder
		p := &progress{out: &out, columns: columns}
		for i, s := range steps {
			p.show(p.start.Add(time.Duration(i)*time.Second), s)
		}
		p.endLine()
		if err := gangwaytesting.Equal(want, out.String()); err != nil {
			t.Errorf("with %d columns: %v", columns, err)
		}
	}
}
