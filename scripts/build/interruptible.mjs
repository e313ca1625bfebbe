// Makes every loop in QuickJS's WebAssembly call the interrupt handler. QuickJS itself polls only between the steps of a
// script, so a built-in function such as `[].reverse.call({ length: 2 ** 50 })` would otherwise freeze a page for good.
// The encoding is that of https://webassembly.github.io/spec/core/binary/.

/** The loop iterations between two polls. Copying or filling 16 bytes counts as one. */
const fuelPerPoll = 100_000;
const sections = { global: 6, code: 10 };
const op = {
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  call: 0x10,
  drop: 0x1a,
  get: 0x23,
  set: 0x24,
  const: 0x41,
  less: 0x48,
  add: 0x6a,
  subtract: 0x6b,
  shiftRight: 0x76,
  prefix: 0xfc,
};
const prefixed = { copy: 10, fill: 11 };

/** Encodes a number that is not negative, in a LEB128 form that is valid both signed and unsigned. */
const leb = (value) => (value < 64 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)]);
const sized = (bytes) => Buffer.concat([Buffer.from(leb(bytes.length)), bytes]);

class Reader {
  at = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  get isDone() {
    return this.at >= this.bytes.length;
  }

  byte() {
    return this.bytes[this.at++];
  }

  number() {
    const byte = this.byte();
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  skipNumbers(count) {
    for (let left = count; left > 0; left--) this.number();
  }

  /** Reads a length, and that many bytes. */
  sized() {
    const length = this.number();
    return this.bytes.subarray(this.at, (this.at += length));
  }
}

/** Ranges of opcodes, with the number of LEB128 immediates that each has. */
const immediates = [
  [0x00, 0x01, 0],
  [0x02, 0x04, 1],
  [0x05, 0x05, 0],
  [0x0b, 0x0b, 0],
  [0x0c, 0x0d, 1],
  [0x0f, 0x0f, 0],
  [0x10, 0x10, 1],
  [0x11, 0x11, 2],
  [0x1a, 0x1b, 0],
  [0x20, 0x26, 1],
  [0x28, 0x3e, 2],
  [0x3f, 0x42, 1],
  [0x45, 0xc4, 0],
];
/** The same for the instructions that follow `op.prefix`, by their number. */
const prefixedImmediates = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1];
const floatSizes = { 0x43: 4, 0x44: 8 };

/** Skips an instruction. Throws on any that a later QuickJS may add, such as a tail call, which could loop unpolled. */
function skipInstruction(reader) {
  const code = reader.byte();
  if (code in floatSizes) return void (reader.at += floatSizes[code]);
  if (code === op.brTable) return reader.skipNumbers(reader.number() + 1);
  const count =
    code === op.prefix
      ? prefixedImmediates[reader.number()]
      : immediates.find(([first, last]) => first <= code && code <= last)?.[2];
  if (count === undefined) throw new Error(`QuickJS has an unknown opcode, ${code}. Update build/interruptible.mjs.`);
  reader.skipNumbers(count);
}

/** Returns the code to insert. `fuel` and `scratch` are indexes of globals, and `handler` is that of a function. */
function insertions(fuel, scratch, handler) {
  const spend = (...amount) => [op.get, fuel, ...amount, op.subtract, op.set, fuel];
  const refuel = [op.get, fuel, op.const, ...leb(fuelPerPoll), op.add, op.set, fuel];
  const ifEmpty = [op.get, fuel, op.const, 0, op.less, op.if, 0x40];
  return {
    inLoop: Buffer.from([...spend(op.const, 1), ...ifEmpty, ...refuel, op.call, handler, op.drop, op.end]),
    // The length is on top of the stack.
    beforeCopy: Buffer.from([op.set, scratch, ...spend(op.get, scratch, op.const, 4, op.shiftRight), op.get, scratch]),
  };
}

function instrumentFunction(body, { inLoop, beforeCopy }) {
  const reader = new Reader(body);
  // Each group of locals has a count and a type.
  reader.skipNumbers(2 * reader.number());
  const parts = [];
  let copied = 0;
  const insert = (at, code) => parts.push(body.subarray(copied, (copied = at)), code);
  while (!reader.isDone) {
    const { at } = reader;
    skipInstruction(reader);
    if (body[at] === op.loop) insert(reader.at, inLoop);
    if (body[at] === op.prefix && Object.values(prefixed).includes(body[at + 1])) insert(at, beforeCopy);
  }
  return Buffer.concat([...parts, body.subarray(copied)]);
}

export function withInterruptibleLoops(wasm) {
  // QuickJS imports only functions, so an import's position is its function's index.
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(wasm));
  const handler = imports.findIndex(({ name }) => name === "host_interrupt");
  const mutableInteger = [0x7f, 1, op.const, 0, op.end];
  const header = wasm.subarray(0, 8);
  const parts = [header];
  let inserted;
  for (const module = new Reader(wasm.subarray(header.length)); !module.isDone;) {
    const id = module.byte();
    let content = module.sized();
    const section = new Reader(content);
    const count = section.number();
    if (id === sections.global) {
      inserted = insertions(count, count + 1, handler);
      content = Buffer.from([...leb(count + 2), ...content.subarray(section.at), ...mutableInteger, ...mutableInteger]);
    } else if (id === sections.code) {
      const bodies = Array.from({ length: count }, () => sized(instrumentFunction(section.sized(), inserted)));
      content = Buffer.concat([Buffer.from(leb(count)), ...bodies]);
    }
    parts.push(Buffer.from([id]), sized(content));
  }
  return Buffer.concat(parts);
}
