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
	// colours is the number of classes hue-N in gpus.css.
	colours = 6
	// maxCells is the most GPUs that are drawn one by one. A node can offer hundreds of shares.
	maxCells = 16
)

// mark is how an owner appears in all parts of the view.
type mark struct {
	// Tag tells owners apart without their colours, and where their names do not fit.
	Tag   string
	Class string
	// URL is that of a model which the console covers.
	URL string
}

// marksOf gives the first letters to the largest holders. A model's colour follows from its name, so that it seldom changes
// when others come and go. The Pods of other tools are grey.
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

// letters counts as the columns of a spreadsheet do: A, B and later AA.
func letters(n int) string {
	last := string(rune('A' + n%26))
	if n < 26 {
		return last
	}
	return letters(n/26-1) + last
}

// block is some GPUs side by side that have one holder, or one state.
type block struct {
	Class, Tag, Label string
	// Title says in words what the block shows.
	Title  string
	GPUs   int64
	IsIdle bool
	// X and Width are lengths of an SVG, since the Content-Security-Policy allows no attribute style.
	X, Width string
	// Cells has an element for each GPU, or none if the row has too many.
	Cells []struct{}
}

func holderBlock(h allocation.Holder, m mark) block {
	title := fmt.Sprintf("%s in %s: %d", h, h.Namespace, h.GPUs)
	if state := h.State(); state != "" {
		title += ", " + state
	}
	return block{Class: m.Class, Tag: m.Tag, Label: h.Name, Title: title, GPUs: h.GPUs, IsIdle: h.IsIdle}
}

// unheldBlocks returns those for the GPUs that no known Pod holds.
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

// arrange puts blocks side by side, in a row that has room for some GPUs.
func arrange(blocks []block, room int64) []block {
	var used int64
	for i := range blocks {
		b := &blocks[i]
		b.X, b.Width = percentOf(float64(used), float64(room)), percentOf(float64(b.GPUs), float64(room))
		if room <= maxCells {
			b.Cells = make([]struct{}, b.GPUs)
		}
		used += b.GPUs
	}
	return blocks
}

// poolBar has a block for each holder that is large enough to be seen, and one for all others.
func poolBar(pool allocation.Pool, marks map[modelinfo.ID]mark) []block {
	var blocks []block
	room := ptr.Deref(pool.Total, pool.Held)
	for i, h := range pool.Holders {
		if i == maxHolders || 100*h.GPUs < 4*room {
			rest := allocation.Sum(pool.Holders[i:]).GPUs
			label := countOf(len(pool.Holders)-i, "small holder")
			blocks = append(blocks, block{Class: "tool", Label: label, Title: fmt.Sprintf("%s: %d", label, rest), GPUs: rest})
			break
		}
		blocks = append(blocks, holderBlock(h, marks[h.ID]))
	}
	return arrange(append(blocks, unheldBlocks(pool.Counts)...), room)
}

// nodeRow shows the GPUs of a node.
type nodeRow struct {
	allocation.Node
	// Alike is the number of further nodes for which the row stands.
	Alike  int
	Blocks []block
	// Words describe the blocks to those who do not see them.
	Words string
}

// nodeRows draws the GPUs of all nodes at the same size.
func nodeRows(nodes []allocation.Node, marks map[modelinfo.ID]mark) []nodeRow {
	var room int64
	for _, n := range nodes {
		room = max(room, ptr.Deref(n.Total, n.Held))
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
		rows[i] = nodeRow{Node: n, Blocks: arrange(blocks, room), Words: strings.Join(titles, "; ")}
	}
	return rows
}

// joinAlike returns one row for all nodes that look the same. The rows that stand for the most nodes come first, and then
// those with the most free GPUs.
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
