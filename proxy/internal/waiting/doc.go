// Package waiting answers the question: when is it a request's turn?
//
//   - queue has the order of the requests that wait. Begin there.
//   - sizing finds how many slots a server has.
//   - load has the record of each piece of work, whose sums say which slots are taken.
//   - hold wakes a model that scales to zero.
package waiting
