package page

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

const (
	// colours is the number of hue-N classes in gpus.css.
	colours = 6
	// maxCells is the maximum number of GPUs that are drawn as individual cells. The limit is needed because a node can
	// offer hundreds of GPU shares.
	maxCells = 16
)

// mark is the letter, colour and link that identify a workload throughout the GPUs page.
type mark struct {
	// Tag is a short label, such as A or B. It distinguishes workloads without relying on colour, and fits where their
	// names do not.
	Tag   string
	Class string
	// URL links to the model's page. It is empty unless the workload is a model that the console lists.
	URL string
}

// marksOf assigns a mark to each workload that holds or waits for GPUs. The workloads with the most GPUs get the first
// letters. A model's colour is derived from its name, so that it rarely changes when other models come and go.
// Workloads that are not models are grey.
func marksOf(c allocation.Report, frame Frame) map[modelinfo.ID]mark {
	gpus := map[modelinfo.ID]int64{}
	for _, w := range c.Waiting {
		gpus[w.ID] = 0
	}
	for _, pool := range c.Pools {
		for _, h := range pool.Holders {
			gpus[h.ID] += h.GPUs
		}
	}
	covered := map[modelinfo.ID]bool{}
	for i := range frame.Models {
		covered[frame.Models[i].ID] = true
	}
	marks, taken := map[modelinfo.ID]mark{}, map[uint32]bool{}
	for i, o := range slices.SortedFunc(maps.Keys(gpus), func(a, b modelinfo.ID) int { return cmp.Or(cmp.Compare(gpus[b], gpus[a]), a.Compare(b)) }) {
		m := mark{Tag: letters(i), Class: "tool"}
		if o.IsModel() {
			hue := crc32.ChecksumIEEE([]byte(o.Path())) % colours
			for len(taken) < colours && taken[hue] {
				hue = (hue + 1) % colours
			}
			taken[hue], m.Class = true, fmt.Sprint("hue-", hue)
		}
		if covered[o] {
			m.URL = "/models/" + o.Path()
		}
		marks[o] = m
	}
	return marks
}

// letters returns the label for index n in the style of spreadsheet columns: A to Z, then AA, and so on.
func letters(n int) string {
	last := string(rune('A' + n%26))
	if n < 26 {
		return last
	}
	return letters(n/26-1) + last
}

// block is a segment of a GPU bar: adjacent GPUs that have the same holder or the same state, such as free.
type block struct {
	Class, Tag, Label string
	// Title describes the block in words.
	Title  string
	GPUs   int64
	IsIdle bool
	// X and Width are SVG lengths. The bar uses SVG attributes because the Content-Security-Policy forbids the style
	// attribute.
	X, Width string
	// Cells has one element per GPU, for drawing the GPUs individually. It is empty if the row has too many GPUs for
	// that.
	Cells []struct{}
}

func holderBlock(h allocation.Holder, m mark) block {
	title := fmt.Sprintf("%s in %s: %d", h, h.Namespace, h.GPUs)
	if state := h.State(); state != "" {
		title += ", " + state
	}
	return block{Class: m.Class, Tag: m.Tag, Label: h.Name, Title: title, GPUs: h.GPUs, IsIdle: h.IsIdle}
}

// unheldBlocks returns the blocks for the GPUs that no known Pod holds: unavailable, free or unknown.
func unheldBlocks(c allocation.Counts) (blocks []block) {
	add := func(class, label string, gpus int64) {
		if gpus > 0 {
			words := grouped(gpus) + " " + label
			blocks = append(blocks, block{Class: class, Label: words, Title: words, GPUs: gpus})
		}
	}
	switch {
	case c.Free != nil:
		add("unavailable", "unavailable", *c.Unavailable)
		add("free", "free", *c.Free)
	case c.Total != nil:
		add("unknown", "unknown", *c.Total-c.Held)
	}
	return blocks
}

// arrange sets the position and width of the blocks, so that they lie side by side in a row whose full width represents
// total GPUs.
func arrange(blocks []block, total int64) []block {
	var used int64
	for i := range blocks {
		b := &blocks[i]
		b.X, b.Width = percentOf(float64(used), float64(total)), percentOf(float64(b.GPUs), float64(total))
		if total <= maxCells {
			b.Cells = make([]struct{}, b.GPUs)
		}
		used += b.GPUs
	}
	return blocks
}

// poolBar returns the bar for a whole pool. Each holder that is large enough to be visible gets its own block, and the
// remaining holders share one block.
func poolBar(pool allocation.Pool, marks map[modelinfo.ID]mark) []block {
	var blocks []block
	total := ptr.Deref(pool.Total, pool.Held)
	for i, h := range pool.Holders {
		if i == maxHolders || 100*h.GPUs < 4*total {
			rest := allocation.Sum(pool.Holders[i:]).GPUs
			label := countOf(len(pool.Holders)-i, "small holder")
			blocks = append(blocks, block{Class: "tool", Label: label, Title: fmt.Sprintf("%s: %d", label, rest), GPUs: rest})
			break
		}
		blocks = append(blocks, holderBlock(h, marks[h.ID]))
	}
	return arrange(append(blocks, unheldBlocks(pool.Counts)...), total)
}

type nodeRow struct {
	allocation.Node
	// Alike is the number of additional identical nodes that this row represents.
	Alike  int
	Blocks []block
	// Words is a text alternative to the blocks, for screen readers.
	Words string
}

// nodeRows returns a row for each node. All rows use the same scale, so a GPU has the same width on every node.
func nodeRows(nodes []allocation.Node, marks map[modelinfo.ID]mark) []nodeRow {
	var total int64
	for _, n := range nodes {
		total = max(total, ptr.Deref(n.Total, n.Held))
	}
	rows := make([]nodeRow, len(nodes))
	for i, n := range nodes {
		var blocks []block
		for _, h := range n.Holders {
			blocks = append(blocks, holderBlock(h, marks[h.ID]))
		}
		blocks = append(blocks, unheldBlocks(n.Counts)...)
		var titles []string
		for _, b := range blocks {
			titles = append(titles, b.Title)
		}
		rows[i] = nodeRow{Node: n, Blocks: arrange(blocks, total), Words: strings.Join(titles, "; ")}
	}
	return rows
}

// joinAlike merges the rows of nodes that look the same. Rows that represent more nodes come first, and ties are
// ordered by the most free GPUs.
func joinAlike(rows []nodeRow) (joined []nodeRow) {
	positions := map[string]int{}
	for _, row := range rows {
		look := fmt.Sprint(row.Words, row.Obstacle, row.Taints)
		if i, exists := positions[look]; exists {
			joined[i].Alike++
		} else {
			positions[look], joined = len(joined), append(joined, row)
		}
	}
	slices.SortStableFunc(joined, func(a, b nodeRow) int {
		return cmp.Or(cmp.Compare(b.Alike, a.Alike), cmp.Compare(ptr.Deref(b.Free, 0), ptr.Deref(a.Free, 0)))
	})
	return joined
}
