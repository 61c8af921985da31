package hubdownload

import (
	"fmt"
	"io"
)

const megabyte = 1_000_000

// progress reports the bytes that are written to it. It prints whole lines, because a build writes to the same terminal.
type progress struct {
	out         io.Writer
	name, dir   string
	done, total int64
}

// Write announces the download with its first bytes, so that a machine without the hub prints nothing here.
func (p *progress) Write(data []byte) (int, error) {
	if p.done == 0 {
		fmt.Fprintf(p.out, "downloading %s (%d MB) to %s; HF_HUB_OFFLINE=1 leaves that out\n", p.name, p.total/megabyte, p.dir)
	}
	before := p.fifths()
	p.done += int64(len(data))
	if p.fifths() > before {
		fmt.Fprintf(p.out, "  %d of %d MB of the model\n", p.done/megabyte, p.total/megabyte)
	}
	return len(data), nil
}

func (p *progress) fifths() int64 { return 5 * p.done / max(p.total, 1) }
