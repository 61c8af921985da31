package readahead

import "github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"

const blockSize = 16 << 10

// backlog buffers the response bytes that a slow client has not read yet. It stores them in blocks, so that memory is
// freed as the client reads.
type backlog struct {
	reservation fairshare.Reservation
	limit       int64

	// blocks are all full, except for the last block. offset is where the unread bytes begin in the first block.
	blocks         [][]byte
	offset, unread int
}

// space returns the buffer for the next bytes, or nil if no memory is available. The buffer stays valid while the
// backlog is being read.
func (b *backlog) space() []byte {
	if len(b.blocks) == 0 || len(b.last()) == blockSize {
		granted := b.memory()+blockSize <= b.limit && b.reservation.TryGrow(blockSize)
		if !granted {
			return nil
		}
		b.blocks = append(b.blocks, make([]byte, 0, blockSize))
	}
	last := b.last()
	return last[len(last):blockSize]
}

// commit adds to the backlog the first n bytes of the buffer that space returned.
func (b *backlog) commit(n int) {
	last := b.last()
	b.blocks[len(b.blocks)-1] = last[:len(last)+n]
	b.unread += n
}

// read moves buffered bytes to p and returns their number. The backlog must not be empty.
func (b *backlog) read(p []byte) int {
	n := copy(p, b.blocks[0][b.offset:])
	b.offset += n
	b.unread -= n
	if b.offset == blockSize {
		b.blocks[0] = nil
		b.blocks, b.offset = b.blocks[1:], 0
		b.reservation.Shrink(blockSize)
	}
	return n
}

// release discards the buffered bytes and returns their memory to the pool.
func (b *backlog) release() {
	b.reservation.Shrink(b.memory())
	b.blocks, b.offset, b.unread = nil, 0, 0
}

func (b *backlog) last() []byte { return b.blocks[len(b.blocks)-1] }

func (b *backlog) memory() int64 { return int64(len(b.blocks)) * blockSize }
