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
func (r *rewriter) code() {
	body := r.take(r.takeNumber())
	rest, before := r.in, r.out
	r.in, r.out = body, make([]byte, 0, 2*len(body))
	var locals uint64
	r.vector(func() {
		locals += uint64(r.number())
		r.valueType()
	})
	if r.locals += locals; locals > maxLocals || r.locals > maxTotalLocals {
		r.fail("it has more than %d locals in a function, or more than %d in all", maxLocals, maxTotalLocals)
	}
	cost := func() { r.push(1 + uint32(len(body)/BytesPerFuel)) }
	frame := 64 + 16*uint32(locals) + uint32(len(body)/16)
	r.spend(cost)
	for len(r.in) > 0 {
		switch r.in[0] {
		case opLoop:
			r.instruction()
			r.spend(cost)
		case opCall, opCallIndirect:
			r.changeStack(opAdd, frame)
			r.instruction()
			r.changeStack(opSubtract, frame)
		default:
			r.instruction()
		}
	}
	body, r.in, r.out = r.out, rest, before
	r.emitNumber(uint32(len(body)))
	r.emit(body...)
}

func (r *rewriter) constant() {
	for len(r.in) > 0 && r.in[0] != opEnd {
		r.instruction()
	}
	r.byte()
}

func (r *rewriter) instruction() {
	if r.in[0] == opBulk {
		r.bulk()
		return
	}
	switch op := r.byte(); {
	case op == opBlock, op == opLoop, op == opIf:
		if len(r.in) > 0 && r.in[0] < 0x80 {
			r.valueType()
		} else if r.skipNumber(); r.out[len(r.out)-1]&0x40 != 0 {
			r.fail("it has a block with an invalid type")
		}
	case op == opCall, op == opRefFunc:
		r.function()
	case op == opGlobalGet, op == opGlobalSet:
		if index := r.number(); index >= r.globals {
			r.fail("it uses the global %d, which does not exist", index)
		}
	case op == opBrTable:
		r.vector(r.skipNumber)
		r.skipNumber()
	case op == opTypedSelect:
		r.vector(r.valueType)
	case op == opRefNull:
		r.valueType()
	case op == opConstF32:
		r.copy(4)
	case op == opConstF64:
		r.copy(8)
	case op == opVector:
		r.vectorInstruction()
	case op == opCallIndirect, 0x28 <= op && op <= 0x3e: // Loads and stores.
		r.number()
		r.number()
	case op == 0x0c, op == 0x0d, 0x20 <= op && op <= 0x26, op == 0x3f, op == 0x40: // Branches, locals, table access, and the memory size.
		r.number()
	case op == opConst, op == opConst+1:
		r.skipNumber()
	case op <= 0x05, op == opEnd, op == 0x0f, op == 0x1a, op == 0x1b, 0x45 <= op && op <= 0xc4, op == 0xd1: // No operands.
	default:
		r.fail("it has the instruction %#x, which is not in WebAssembly 2.0", op)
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

func (r *rewriter) bulk() {
	r.take(1)
	op := r.takeNumber()
	if op >= uint32(len(bulkInstructions)) {
		r.fail("it has the instruction %#x %d, which is not in WebAssembly 2.0", opBulk, op)
		return
	}
	if bulkInstructions[op].sized {
		r.op(opGlobalSet, r.globals+globalLength)
		r.spend(func() {
			r.op(opGlobalGet, r.globals+globalLength)
			r.push(BytesPerFuel)
			r.emit(opDivide)
		})
		r.op(opGlobalGet, r.globals+globalLength)
	}
	r.op(opBulk, op)
	for range bulkInstructions[op].operands {
		r.number()
	}
}

func (r *rewriter) vectorInstruction() {
	op := r.number()
	if op <= 11 || 84 <= op && op <= 93 { // Loads and stores.
		r.number()
		r.number()
	}
	switch {
	case op == 12, op == 13: // A vector constant, or the lane indexes of a shuffle.
		r.copy(16)
	case 21 <= op && op <= 34, 84 <= op && op <= 91: // A lane index.
		r.byte()
	case op > 0xff:
		r.fail("it has the instruction %#x %d, which is not in WebAssembly 2.0", opVector, op)
	}
}

// spend emits the instructions that charge fuel: fuel -= amount; if fuel < 0 { fuel = refuel(stack) }.
func (r *rewriter) spend(amount func()) {
	fuel := r.globals + globalFuel
	r.op(opGlobalGet, fuel)
	amount()
	r.emit(opSubtract)
	r.op(opGlobalSet, fuel)
	r.op(opGlobalGet, fuel)
	r.emit(opConst, 0, opLessThan, opIf, typeEmpty)
	r.op(opGlobalGet, r.globals+globalStack)
	r.op(opCall, r.imports)
	r.op(opGlobalSet, fuel)
	r.emit(opEnd)
}

func (r *rewriter) changeStack(op byte, frame uint32) {
	r.op(opGlobalGet, r.globals+globalStack)
	r.push(frame)
	r.emit(op)
	r.op(opGlobalSet, r.globals+globalStack)
}

// push emits an i32.const instruction for a positive value. The operand is encoded as signed LEB128.
func (r *rewriter) push(v uint32) {
	for r.emit(opConst); v >= 0x40; v >>= 7 {
		r.emit(byte(v) | 0x80)
	}
	r.emit(byte(v))
}
