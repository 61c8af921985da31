package manifest

import (
	"fmt"
	"math"
	"strconv"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

const tablesFlag = "--engram-config"

// placeTables returns how many bytes of the model's tables of n-grams stay off the GPUs, and how many take ordinary memory. If their
// size or the engine's code is not known, they count in both places.
func (c *Choices) placeTables() (offGPUs, onHost float64) {
	tables, settings := c.Model.Tables, c.written.Object(tablesFlag)
	if !tables.IsGuess && c.runsKnownCode() {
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

// isOn reads a switch in one of vLLM's objects, where "False" and 0 also mean false.
func isOn(value any, byDefault bool) bool {
	on, err := strconv.ParseBool(fmt.Sprint(value))
	if err != nil {
		return byDefault
	}
	return on
}

// reserveTables returns the GiB of ordinary memory that the fullest Pod needs for tables of that size, and notes them.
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

// copiesOfTables returns how much of the tables the fullest Pod has. The tensor-parallel GPUs divide them, and one stage of a
// pipeline can have all of them.
func (c *Choices) copiesOfTables() float64 {
	l, settings := c.Layout, c.written.Object(tablesFlag)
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
