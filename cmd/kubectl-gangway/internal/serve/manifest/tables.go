package manifest

import (
	"fmt"
	"math"
	"strconv"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

const tablesFlag = "--engram-config"

// placeTables returns how many bytes of the model's n-gram tables stay off the GPUs, and how many are kept in host
// memory. Offloaded tables still count against GPU memory in two cases: if their size is a guess, and if the model does
// not run on the pinned vLLM's own implementation.
func (c *Choices) placeTables() (offGPUs, onHost float64) {
	tables, settings := c.Model.Tables, c.userFlags.Object(tablesFlag)
	if !tables.IsGuess && c.runsPinnedVLLM() {
		offGPUs = tables.Bytes
	}
	switch {
	case isOn(settings["disk_offload"], false):
		return offGPUs, 0
	case c.isVLLM() && isOn(settings["cpu_offload"], true):
		return offGPUs, tables.Bytes
	}
	return 0, 0
}

// isOn reads a boolean from one of vLLM's JSON flag values, where "False" and 0 also mean false. It returns byDefault
// if the value is absent or invalid.
func isOn(value any, byDefault bool) bool {
	on, err := strconv.ParseBool(fmt.Sprint(value))
	if err != nil {
		return byDefault
	}
	return on
}

// reserveTables returns the host memory, in GiB, that a Pod needs at most for n-gram tables of the given size, and adds
// a note about it.
func (c *Choices) reserveTables(bytes float64) int {
	if bytes == 0 {
		return 0
	}
	gib := int(math.Ceil(bytes * c.copiesOfTables() / sizing.GiB))
	amount := fmt.Sprintf("%d GiB", gib)
	if c.Model.Tables.IsGuess {
		amount = "an estimated " + amount
	}
	c.note("vLLM keeps the model's n-gram tables in host memory (RAM), so each Pod needs %s for them; if the nodes have less, end the command with: "+
		"-- %s.cpu_offload=false", amount, tablesFlag)
	return gib
}

// copiesOfTables returns the largest number of copies of the n-gram tables that one Pod holds, which can be a fraction.
// The tensor-parallel GPUs divide a copy among them, and a single pipeline stage can hold all of the tables.
func (c *Choices) copiesOfTables() float64 {
	l, settings := c.Layout, c.userFlags.Object(tablesFlag)
	groups := float64(c.GPUsOfPod()) / float64(l.Tensor)
	copies := max(min(groups, 1), groups/float64(l.Pipeline))
	switch {
	case isOn(settings["embedding_across_dp"], false):
		return copies / float64(l.Data)
	case l.Nodes == 1 && isOn(settings["dp_shared_memory"], c.Model.Tables.AreShared):
		return 1
	}
	return copies
}
