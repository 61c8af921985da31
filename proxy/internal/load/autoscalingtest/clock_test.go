package autoscalingtest

import (
	"container/heap"
	"time"
)

// clock runs events in their order, in one goroutine. It needs the simulated time of testing/synctest.
type clock struct {
	now    time.Duration
	events events
}

func (c *clock) after(d time.Duration, run func()) { heap.Push(&c.events, &event{c.now + d, run}) }

func (c *clock) runAll() {
	for len(c.events) > 0 {
		e := heap.Pop(&c.events).(*event)
		time.Sleep(e.at - c.now)
		c.now = e.at
		e.run()
	}
}

type event struct {
	at  time.Duration
	run func()
}

// events is a heap.Interface.
type events []*event

func (e *events) Len() int           { return len(*e) }
func (e *events) Less(i, j int) bool { return (*e)[i].at < (*e)[j].at }
func (e *events) Swap(i, j int)      { (*e)[i], (*e)[j] = (*e)[j], (*e)[i] }
func (e *events) Push(x any)         { *e = append(*e, x.(*event)) }

func (e *events) Pop() any {
	last := (*e)[len(*e)-1]
	*e = (*e)[:len(*e)-1]
	return last
}
