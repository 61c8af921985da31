package queue

// rank is the place of an item in a ranking.
type rank struct{ index int }

func (r *rank) setIndex(i int) { r.index = i }

// ranking implements heap.Interface for items that know their index.
type ranking[T interface {
	before(T) bool
	setIndex(int)
}] []T

func (r ranking[T]) Len() int { return len(r) }

func (r ranking[T]) Less(i, j int) bool { return r[i].before(r[j]) }

func (r ranking[T]) Swap(i, j int) {
	r[i], r[j] = r[j], r[i]
	r[i].setIndex(i)
	r[j].setIndex(j)
}

func (r *ranking[T]) Push(item any) {
	item.(T).setIndex(len(*r))
	*r = append(*r, item.(T))
}

func (r *ranking[T]) Pop() any {
	last := len(*r) - 1
	item := (*r)[last]
	clear((*r)[last:])
	*r = (*r)[:last]
	return item
}
