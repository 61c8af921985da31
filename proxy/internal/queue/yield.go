package queue

// Yield gives back the slot of an admitted request that cannot use it yet. With Wait, it returns to the queue.
func (t *Ticket) Yield() {
	t.locked(func() {
		if t.slot != nil {
			t.queue.finish(t)
		}
		t.state, t.atOnce, t.waking, t.server, t.home = outside, false, false, 0, nil
	})
}
