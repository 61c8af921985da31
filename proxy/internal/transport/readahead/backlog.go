package readahead

import "github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"

const blockSize = 16 << 10

// backlog has the bytes that a client has not taken yet. They are in blocks, so that the memory is freed as the client reads.
type backlog struct {
	claim fairshare.Reservation
	limit int64

	// blocks are full, except for the last one. offset is where the unread bytes begin in the first one.
	blocks         [][]byte
	offset, unread int
}

// space returns where the next bytes go, or nil if there is no memory for them. It stays valid while the backlog is read.
func (b *backlog) space() []byte {
	if len(b.blocks) == 0 || len(b.last()) == blockSize {
		granted := b.memory()+blockSize <= b.limit && b.claim.TryGrow(blockSize)
		if !granted {
			return nil
		}
		b.blocks = append(b.blocks, make([]byte, 0, blockSize))
	}
	last := b.last()
	return last[len(last):blockSize]
}

// commit adds the first n bytes of the space.
func (b *backlog) commit(n int) {
	last := b.last()
	b.blocks[len(b.blocks)-1] = last[:len(last)+n]
	b.unread += n
}

// read moves bytes to p. The backlog must not be empty.
func (b *backlog) read(p []byte) int {
	n := copy(p, b.blocks[0][b.offset:])
	b.offset += n
	b.unread -= n
	if b.offset == blockSize {
		b.blocks[0] = nil
		b.blocks, b.offset = b.blocks[1:], 0
		b.claim.Shrink(blockSize)
	}
	return n
}

// release gives all memory back.
func (b *backlog) release() {
	b.claim.Shrink(b.memory())
	b.blocks, b.offset, b.unread = nil, 0, 0
}

func (b *backlog) last() []byte { return b.blocks[len(b.blocks)-1] }

func (b *backlog) memory() int64 { return int64(len(b.blocks)) * blockSize }
