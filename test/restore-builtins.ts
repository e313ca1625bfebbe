// Undoes pdf.js's polyfills after each test file. On Node 20 they replace three built-in functions with slower ones,
// which would slow down every later file in the same process.
import { afterAll } from "vitest";

const { push } = Array.prototype;
const { parse, stringify } = JSON;

afterAll(() => {
  Object.assign(Array.prototype, { push });
  Object.assign(JSON, { parse, stringify });
});
