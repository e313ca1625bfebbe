// An arbitrary-string generator for fuzz tests.
import * as fc from "fast-check";

const codePoint = fc
  .integer({ min: 0, max: 0x10ffff - 0x800 })
  .map((at) => String.fromCodePoint(at < 0xd800 ? at : at + 0x800));

/**
 * Generates strings of any code points except surrogates, and ASCII strings that include special JavaScript names such
 * as `__proto__`. `fc.string` does the same with the unit "binary", but first spends over a second building a table of
 * all code points.
 */
export const anyString = (maxLength = 12): fc.Arbitrary<string> =>
  fc.oneof(
    fc.array(codePoint, { maxLength }).map((all) => all.join("")),
    fc.string({ maxLength }),
  );
