package prompts

import (
	"container/list"
	"slices"
)

// Cache drops the blocks that were not used for the longest time, as vLLM does: the end of a prompt first.
type Cache struct {
	size   int
	order  list.List
	blocks map[int]*list.Element
}

// NewCache returns a Cache for a number of blocks.
func NewCache(size int) *Cache { return &Cache{size: size, blocks: map[int]*list.Element{}} }

// Use returns how many blocks at the start of a prompt were in the cache.
func (c *Cache) Use(blocks []int) (hits int) {
	for hits < len(blocks) && c.blocks[blocks[hits]] != nil {
		hits++
	}
	for _, id := range slices.Backward(blocks) {
		if e := c.blocks[id]; e != nil {
			c.order.MoveToFront(e)
		} else {
			c.blocks[id] = c.order.PushFront(id)
		}
	}
	for len(c.blocks) > c.size {
		delete(c.blocks, c.order.Remove(c.order.Back()).(int))
	}
	return hits
}
