package meter

// These are type codes and opcodes of the WebAssembly binary format. See
// https://webassembly.github.io/spec/core/binary/.
const (
	typeEmpty     = 0x40
	typeFunction  = 0x60
	typeRefNull   = 0x63
	typeRef       = 0x64
	typeExternRef = 0x6f
	typeFuncRef   = 0x70
	typeF64       = 0x7c
	typeI32       = 0x7f

	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opEnd          = 0x0b
	opBrTable      = 0x0e
	opCall         = 0x10
	opCallIndirect = 0x11
	opTypedSelect  = 0x1c
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opConst        = 0x41
	opConstF32     = 0x43
	opConstF64     = 0x44
	opLessThan     = 0x48
	opAdd          = 0x6a
	opSubtract     = 0x6b
	opDivide       = 0x6e
	opRefNull      = 0xd0
	opRefFunc      = 0xd2
	opBulk         = 0xfc
	opVector       = 0xfd
)

// These constants number the globals that the rewriter appends to the module's own globals.
const (
	globalFuel = iota
	globalStack
	globalLength
	addedGlobals
)

// code copies a function body and adds fuel and stack accounting to it. Each call of the function, and each iteration
// of its loops, costs as much fuel as if the whole body ran.
func (w *rewriter) code() {
	body := w.take(w.takeNumber())
	rest, before := w.in, w.out
	w.in, w.out = body, make([]byte, 0, 2*len(body))
	var locals uint64
	w.vector(func() {
		locals += uint64(w.number())
		w.valueType()
	})
	if w.locals += locals; locals > maxLocals || w.locals > maxTotalLocals {
		w.fail("it has more than %d locals in a function, or more than %d in all", maxLocals, maxTotalLocals)
	}
	cost := func() { w.push(1 + uint32(len(body)/BytesPerFuel)) }
	frame := 64 + 16*uint32(locals) + uint32(len(body)/16)
	w.spend(cost)
	for len(w.in) > 0 {
		switch w.in[0] {
		case opLoop:
			w.instruction()
			w.spend(cost)
		case opCall, opCallIndirect:
			w.changeStack(opAdd, frame)
			w.instruction()
			w.changeStack(opSubtract, frame)
		default:
			w.instruction()
		}
	}
	body, w.in, w.out = w.out, rest, before
	w.emitNumber(uint32(len(body)))
	w.emit(body...)
}

// constant copies a constant expression.
func (w *rewriter) constant() {
	for len(w.in) > 0 && w.in[0] != opEnd {
		w.instruction()
	}
	w.byte()
}

func (w *rewriter) instruction() {
	if w.in[0] == opBulk {
		w.bulk()
		return
	}
	switch op := w.byte(); {
	case op == opBlock, op == opLoop, op == opIf:
		if len(w.in) > 0 && w.in[0] < 0x80 {
			w.valueType()
		} else if w.skipNumber(); w.out[len(w.out)-1]&0x40 != 0 {
			w.fail("it has a block with an invalid type")
		}
	case op == opCall, op == opRefFunc:
		w.function()
	case op == opGlobalGet, op == opGlobalSet:
		if index := w.number(); index >= w.globals {
			w.fail("it uses the global %d, which does not exist", index)
		}
	case op == opBrTable:
		w.vector(w.skipNumber)
		w.skipNumber()
	case op == opTypedSelect:
		w.vector(w.valueType)
	case op == opRefNull:
		w.valueType()
	case op == opConstF32:
		w.copy(4)
	case op == opConstF64:
		w.copy(8)
	case op == opVector:
		w.vectorInstruction()
	case op == opCallIndirect, 0x28 <= op && op <= 0x3e: // Loads and stores.
		w.number()
		w.number()
	case op == 0x0c, op == 0x0d, 0x20 <= op && op <= 0x26, op == 0x3f, op == 0x40: // Branches, locals, table access, and the memory size.
		w.number()
	case op == opConst, op == opConst+1:
		w.skipNumber()
	case op <= 0x05, op == opEnd, op == 0x0f, op == 0x1a, op == 0x1b, 0x45 <= op && op <= 0xc4, op == 0xd1: // No operands.
	default:
		w.fail("it has the instruction %#x, which is not in WebAssembly 2.0", op)
	}
}

// bulkInstructions describes the instructions with the prefix opBulk, indexed by their number. Numbers 0 to 7 are
// conversions without operands. A sized instruction takes a length from the top of the stack.
var bulkInstructions = [...]struct {
	operands int
	sized    bool
}{
	8: {2, true}, 9: {1, false}, 10: {2, true}, 11: {1, true}, // memory.init, data.drop, memory.copy, memory.fill
	12: {2, true}, 13: {1, false}, 14: {2, true}, // table.init, elem.drop, table.copy
	15: {1, true}, 16: {1, false}, 17: {1, true}, // table.grow, table.size, table.fill
}

func (w *rewriter) bulk() {
	w.take(1)
	op := w.takeNumber()
	if op >= uint32(len(bulkInstructions)) {
		w.fail("it has the instruction %#x %d, which is not in WebAssembly 2.0", opBulk, op)
		return
	}
	if bulkInstructions[op].sized {
		w.op(opGlobalSet, w.globals+globalLength)
		w.spend(func() {
			w.op(opGlobalGet, w.globals+globalLength)
			w.push(BytesPerFuel)
			w.emit(opDivide)
		})
		w.op(opGlobalGet, w.globals+globalLength)
	}
	w.op(opBulk, op)
	for range bulkInstructions[op].operands {
		w.number()
	}
}

func (w *rewriter) vectorInstruction() {
	op := w.number()
	if op <= 11 || 84 <= op && op <= 93 { // Loads and stores.
		w.number()
		w.number()
	}
	switch {
	case op == 12, op == 13: // A vector constant, or the lane indexes of a shuffle.
		w.copy(16)
	case 21 <= op && op <= 34, 84 <= op && op <= 91: // A lane index.
		w.byte()
	case op > 0xff:
		w.fail("it has the instruction %#x %d, which is not in WebAssembly 2.0", opVector, op)
	}
}

// spend emits the instructions that charge fuel: fuel -= amount; if fuel < 0 { fuel = refuel(stack) }.
func (w *rewriter) spend(amount func()) {
	fuel := w.globals + globalFuel
	w.op(opGlobalGet, fuel)
	amount()
	w.emit(opSubtract)
	w.op(opGlobalSet, fuel)
	w.op(opGlobalGet, fuel)
	w.emit(opConst, 0, opLessThan, opIf, typeEmpty)
	w.op(opGlobalGet, w.globals+globalStack)
	w.op(opCall, w.imports)
	w.op(opGlobalSet, fuel)
	w.emit(opEnd)
}

func (w *rewriter) changeStack(op byte, frame uint32) {
	w.op(opGlobalGet, w.globals+globalStack)
	w.push(frame)
	w.emit(op)
	w.op(opGlobalSet, w.globals+globalStack)
}

// push emits an i32.const instruction for a positive value. The operand is encoded as signed LEB128.
func (w *rewriter) push(v uint32) {
	for w.emit(opConst); v >= 0x40; v >>= 7 {
		w.emit(byte(v) | 0x80)
	}
	w.emit(byte(v))
}
