package prefix

// table is a hash table of prefixes that never fills up: a new prefix replaces the least recently used prefix in its
// bucket. The zero value is empty, and must be resized before a prefix is added.
type table []bucket

// bucket is a group of table entries. It has the size of a CPU cache line, because each pick reads the table of every
// server.
type bucket [8]entry

const bucketBytes = 64

// entry records when one prefix was last used. It is unused if its stamp is 0.
type entry struct {
	tag  uint32
	used stamp
}

// stamp is a logical time at which a prefix was last used. Later times are greater.
type stamp uint32

func tagOf(hash uint64) uint32 { return uint32(hash>>32) | 1 }

// bucketOf returns the bucket for a tag. It needs only the tag, not the full hash, so that resize can move entries.
func (t table) bucketOf(tag uint32) *bucket { return &t[int(tag>>1)&(len(t)-1)] }

// lastUse returns the stamp of the prefix with the given hash, or 0 if the prefix is not in the table.
func (t table) lastUse(hash uint64) stamp {
	if len(t) == 0 {
		return 0
	}
	tag := tagOf(hash)
	for _, e := range t.bucketOf(tag) {
		if e.tag == tag {
			return e.used
		}
	}
	return 0
}

// findOrInsert returns a pointer to a prefix's stamp for the caller to set. If the prefix is new, it replaces the
// bucket's oldest entry, and its stamp is 0.
func (t table) findOrInsert(tag uint32) *stamp {
	b := t.bucketOf(tag)
	oldest := &b[0]
	for i := range b {
		e := &b[i]
		if e.tag == tag {
			return &e.used
		}
		if e.used < oldest.used {
			oldest = e
		}
	}
	*oldest = entry{tag: tag}
	return &oldest.used
}

// resize returns a copy of the table with the given number of buckets, which must be a power of two.
func (t table) resize(buckets int) table {
	resized := make(table, buckets)
	for i := range t {
		for _, e := range &t[i] {
			if e.used != 0 {
				*resized.findOrInsert(e.tag) = e.used
			}
		}
	}
	return resized
}
