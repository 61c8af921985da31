// Package meter rewrites a WebAssembly 2.0 module so that its host can interrupt it.
//
// wazero's own deadlines are not sufficient for a proxy. They start a goroutine for each call, include the time during
// which the process is throttled, and are checked only in loops. Recursion therefore escapes them, and because Go
// cannot preempt compiled WebAssembly, the next garbage collection would block the whole process. wazero also lets
// tables and stacks grow far beyond the memory limit.
//
// A rewritten module consumes fuel in each function and loop. When the fuel runs out, the module calls the imported
// function Module.Refuel with an estimate of its stack size in bytes. The host either returns more fuel or aborts the
// call.
//
// The rewritten module also exports its mutable numeric globals, so that the host can copy the module's state.
package meter

import (
	"bytes"
	"encoding/binary"
	"errors"
	"strconv"
)

// Module and Refuel are the module name and the function name of the import that Rewrite adds. The function's type is
// (i32) -> i32.
const (
	Module = "gangway"
	Refuel = "refuel"
)

// BytesPerFuel is the number of bytes of code that a module can run, or of memory that it can copy, for one unit of
// fuel.
const BytesPerFuel = 64

const (
	header = "\x00asm\x01\x00\x00\x00"

	maxTables, maxTableSize = 4, 1 << 18
	// The number of locals is limited because they take up few bytes in a module, but a lot of memory in the compiler.
	maxLocals, maxTotalLocals = 50_000, 10_000_000
)

const (
	sectionType = iota + 1
	sectionImport
	sectionFunction
	sectionTable
	sectionMemory
	sectionGlobal
	sectionExport
	sectionStart
	sectionElement
	sectionCode
	sectionData
	sectionDataCount
)

// rewriter reads a module one section at a time, and copies each section to the output with the changes that metering
// needs.
type rewriter struct {
	reader
	// types, imports and globals count these items in the original module. Added items are appended, so each count is
	// also the index of the first added item.
	types, imports, globals uint32
	locals                  uint64
	pages                   uint32
	// variables lists the indexes of the mutable globals that have a numeric type.
	variables []uint32
}

// Metered is a WebAssembly module to which Rewrite has added fuel metering.
type Metered struct {
	Binary []byte
	// Pages is the initial size of the module's memory, in WebAssembly pages.
	Pages uint32
	// Globals lists the names under which Rewrite has exported the module's mutable globals.
	Globals []string
}

// Rewrite adds fuel metering to a module and removes its custom sections. It validates all lengths, but does not
// type-check the code.
func Rewrite(module []byte) (Metered, error) {
	rest, ok := bytes.CutPrefix(module, []byte(header))
	if !ok {
		return Metered{}, errors.New("it does not begin with the header of a WebAssembly module")
	}
	sections := map[byte][]byte{sectionType: {0}, sectionImport: {0}, sectionGlobal: {0}, sectionExport: {0}}
	all := reader{in: rest}
	for len(all.in) > 0 {
		id := all.take(1)[0]
		if id > sectionDataCount {
			all.fail("it has a section of type %d, which is not in WebAssembly 2.0", id)
		}
		sections[id] = all.take(all.takeNumber())
	}
	w := &rewriter{err: all.err}
	out := []byte(header)
	for _, s := range []struct {
		id      byte
		rewrite func()
	}{
		{sectionType, w.typeSection},
		{sectionImport, w.importSection},
		{sectionFunction, func() { w.vector(w.skipNumber) }},
		{sectionTable, w.tableSection},
		{sectionMemory, func() { w.vector(w.memory) }},
		{sectionGlobal, w.globalSection},
		{sectionExport, w.exportSection},
		{sectionStart, w.function},
		{sectionElement, func() { w.vector(w.element) }},
		{sectionDataCount, w.skipNumber},
		{sectionCode, func() { w.vector(w.code) }},
		{sectionData, func() { w.vector(w.data) }},
	} {
		if content, ok := sections[s.id]; ok && w.err == nil {
			w.in, w.out = content, nil
			if s.rewrite(); len(w.in) > 0 {
				w.fail("its section of type %d is longer than its content", s.id)
			}
			out = append(binary.AppendUvarint(append(out, s.id), uint64(len(w.out))), w.out...)
		}
	}
	result := Metered{Binary: out, Pages: w.pages}
	for _, index := range w.variables {
		result.Globals = append(result.Globals, globalName(index))
	}
	return result, w.err
}

func globalName(index uint32) string { return Module + ".global." + strconv.Itoa(int(index)) }

func (r *rewriter) typeSection() {
	r.types = r.extend(1, func() {
		if r.byte() != typeFunction {
			r.fail("it has a type that is not in WebAssembly 2.0")
		}
		r.vector(r.valueType)
		r.vector(r.valueType)
	})
	r.emit(typeFunction, 1, typeI32, 1, typeI32)
}

func (r *rewriter) importSection() {
	r.imports = r.extend(1, func() {
		module, name := r.bytes(), r.bytes()
		if r.byte() != 0 || string(module) == Module {
			r.fail("it imports %.64q from %.64q, which is not a function of the ABI", name, module)
		}
		r.skipNumber()
	})
	for _, name := range []string{Module, Refuel} {
		r.emitName(name)
	}
	r.op(0, r.types)
}

// tableSection copies the table section, and gives each table a maximum size of at most maxTableSize.
func (r *rewriter) tableSection() {
	tables := r.extend(0, func() {
		if t := r.byte(); t != typeFuncRef && t != typeExternRef {
			r.fail("it has a table of the type %#x, which is not in WebAssembly 2.0", t)
		}
		bounded, size, limit := r.take(1)[0] == 1, r.takeNumber(), uint32(maxTableSize)
		if bounded {
			limit = min(limit, r.takeNumber())
		}
		if size > limit {
			r.fail("it has a table of %d elements, and the limit is %d", size, limit)
		}
		r.op(1, size)
		r.emitNumber(limit)
	})
	if tables > maxTables {
		r.fail("it has %d tables, and the limit is %d", tables, maxTables)
	}
}

func (r *rewriter) memory() {
	bounded := r.byte()&1 != 0
	if r.pages = r.number(); bounded {
		r.skipNumber()
	}
}

func (r *rewriter) globalSection() {
	var index uint32
	r.globals = r.extend(addedGlobals, func() {
		isNumber := len(r.in) > 0 && r.in[0] >= typeF64
		if r.valueType(); r.byte() == 1 && isNumber {
			r.variables = append(r.variables, index)
		}
		r.constant()
		index++
	})
	for i := range uint32(addedGlobals) {
		r.emit(typeI32, 1, opConst, 0, opEnd)
		r.variables = append(r.variables, r.globals+i)
	}
}

func (r *rewriter) exportSection() {
	const global = 3
	r.extend(uint32(len(r.variables)), r.export)
	for _, index := range r.variables {
		r.emitName(globalName(index))
		r.op(global, index)
	}
}

func (r *rewriter) export() {
	if r.bytes(); r.byte() == 0 {
		r.function()
	} else {
		r.skipNumber()
	}
}

func (r *rewriter) element() {
	const inactive, hasTable, expressions = 1, 2, 4
	flags := r.number()
	if flags&inactive == 0 {
		if flags&hasTable != 0 {
			r.skipNumber()
		}
		r.constant()
	}
	if flags&(inactive|hasTable) != 0 {
		r.valueType()
	}
	if flags&expressions != 0 {
		r.vector(r.constant)
	} else {
		r.vector(r.function)
	}
}

func (r *rewriter) data() {
	const passive, hasMemory = 1, 2
	kind := r.number()
	if kind == hasMemory {
		r.skipNumber()
	}
	if kind != passive {
		r.constant()
	}
	r.bytes()
}

// function copies a function index. The indexes of the module's own functions are incremented, because the added import
// precedes them.
func (r *rewriter) function() {
	index := uint64(r.takeNumber())
	if index >= uint64(r.imports) {
		index++
	}
	r.out = binary.AppendUvarint(r.out, index)
}

// valueType copies a single-byte value type. It rejects the multi-byte types of later WebAssembly versions, because the
// runtime would then decode different instructions than the rewriter does.
func (r *rewriter) valueType() {
	if t := r.byte(); t == typeRef || t == typeRefNull || t >= 0x80 {
		r.fail("it has the type %#x, which is not in WebAssembly 2.0", t)
	}
}
