package queue

// rank is an item's index in a ranking heap.
type rank struct{ index int }

func (r *rank) SetIndex(i int) { r.index = i }

// ranking implements heap.Interface for items that track their own index. The items' methods are exported because the
// linter does not see calls through a type parameter.
type ranking[T interface {
	Before(T) bool
	SetIndex(int)
}] []T

func (r ranking[T]) Len() int { return len(r) }

func (r ranking[T]) Less(i, j int) bool { return r[i].Before(r[j]) }

func (r ranking[T]) Swap(i, j int) {
	r[i], r[j] = r[j], r[i]
	r[i].SetIndex(i)
	r[j].SetIndex(j)
}

func (r *ranking[T]) Push(item any) {
	item.(T).SetIndex(len(*r))
	*r = append(*r, item.(T))
}

func (r *ranking[T]) Pop() any {
	last := len(*r) - 1
	item := (*r)[last]
	clear((*r)[last:])
	*r = (*r)[:last]
	return item
}
