// Rejects slips that are valid JavaScript, but would silently weaken a check.
import { bracketDepthChange } from "./counters";
import { openingBracket } from "./outer-variables";
import type { Token } from "./tokens";

const tables = ["invariants", "reachable", "eventually", "onMessage"];
const testingMethods = ["filter", "some", "every", "find", "findIndex", "findLast", "findLastIndex"];

function closingBracket(tokens: readonly Token[], open: number): number {
  for (let at = Math.max(open, 0), depth = 0; at < tokens.length; at++) {
    depth += bracketDepthChange((tokens[at] as Token).text);
    if (depth <= 0) return at;
  }
  return tokens.length;
}

/** Returns the name of the method, such as `every`, to which an arrow function is passed as a test. */
function testingMethodOf(tokens: readonly Token[], arrow: number): string | undefined {
  const open = openingBracket(tokens, arrow);
  const name = tokens[open - 1]?.text ?? "";
  return tokens[open - 2]?.objectStart !== undefined && testingMethods.includes(name) ? name : undefined;
}

function arrowSlip(tokens: readonly Token[], arrow: number): string | undefined {
  if (tokens[arrow + 1]?.text !== "{") return undefined;
  const body = tokens.slice(arrow + 2, closingBracket(tokens, arrow + 1)).map(({ text }) => text);
  if (body[1] === ":" && !["for", "while", "do", "switch", "{"].includes(body[2] ?? ""))
    return "These braces are a block, so the function returns nothing. To return an object, write “=> ({ … })”.";
  const returnsAnswer = body.some((text, at) => text === "return" && /^(?:true|false)$/.test(body[at + 1] ?? ""));
  if (returnsAnswer && !body.includes("=>") && tokens[openingBracket(tokens, arrow) - 1]?.text === "forEach")
    return "“forEach” ignores what its function returns. Use “every”, “some” or a for…of loop.";
  const method = testingMethodOf(tokens, arrow);
  return method && !body.includes("return") && !body.includes("throw")
    ? `The function that is given to “${method}” returns nothing. Add “return”, or remove its braces.`
    : undefined;
}

function arraySlip(tokens: readonly Token[], method: number): string | undefined {
  const { text, objectStart: first } = tokens[method - 1] ?? {};
  if (text !== "." || first === undefined || tokens[method + 1]?.text !== "(") return undefined;
  if (tokens.slice(first, method).some((token) => token.text === "?.")) return undefined;
  const before = tokens[first - 1]?.text ?? "";
  const after = tokens[closingBracket(tokens, method + 1) + 1];
  const isWhole = [")", ",", ";"].includes(after?.text ?? "");
  const isTest = before === "=>" && isWhole && testingMethodOf(tokens, first - 1) !== undefined;
  const isCondition =
    before === "(" && after?.text === ")" && ["if", "Boolean"].includes(tokens[first - 2]?.text ?? "");
  const isOperand = after?.isType === false && ["&&", "<", "<=", ">", ">="].includes(after.text);
  return isTest || isCondition || isOperand || (before === "!" && isWhole)
    ? `“${tokens[method]?.text}” returns an array, which is neither a condition nor a count. Use “some”, “every” or “length”.`
    : undefined;
}

/** Returns whether a key of `invariants`, `onMessage` or a similar table has already been given. */
function isRepeatedKey(tokens: readonly Token[], index: number): boolean {
  const isField = (at: number): boolean =>
    tokens[at]?.kind === "key" && tokens[at + 1]?.text === ":" && tokens[at + 2]?.role !== "declaration";
  if (!isField(index) || !tables.includes(tokens[openingBracket(tokens, index) - 2]?.text ?? "")) return false;
  for (let at = index - 1, depth = 0; at >= 0 && depth <= 0; at--) {
    const { text, isType } = tokens[at] as Token;
    if (depth === 0 && !isType && text === tokens[index]?.text && isField(at)) return true;
    depth += bracketDepthChange(text);
  }
  return false;
}

/** Finds a property that takes the array of states for one state, or loops over its indices. */
function statesSlip(tokens: readonly Token[], key: number): string | undefined {
  const property = openingBracket(tokens, key);
  if (!tables.includes(tokens[openingBracket(tokens, property) - 2]?.text ?? "")) return undefined;
  const open = tokens[key + 1]?.text === ":" ? key + 2 : key + 1;
  const at = tokens[open]?.text === "(" ? open + 1 : open;
  const parameter = tokens[at];
  const isArrayMember = (token: Token | undefined): boolean => (token?.text ?? "") in Array.prototype;
  const body = tokens.slice(at + 1, closingBracket(tokens, property));
  // The name may be that of another function's parameter from its next declaration on.
  const end = body.findIndex(({ role, text }) => role === "declaration" && text === parameter?.text);
  const isMisused = ({ role, text }: Token, use: number): boolean =>
    role === "use" &&
    text === parameter?.text &&
    ((body[use - 1]?.text === "in" && body[use - 2]?.role === "declaration" && readsFieldOf(body, body[use - 2])) ||
      (/^\??\.$/.test(body[use + 1]?.text ?? "") && body[use + 2]?.kind === "name" && !isArrayMember(body[use + 2])));
  const isWrong =
    parameter?.text === "{"
      ? at > open && !isArrayMember(tokens[at + 1])
      : parameter?.role === "declaration" && body.slice(0, end < 0 ? undefined : end).some(isMisused);
  return isWrong
    ? "“holds” receives an array of all nodes' states. Use “every”, “filter” or a for…of loop."
    : undefined;
}

const readsFieldOf = (tokens: readonly Token[], variable: Token | undefined): boolean =>
  tokens.some(({ role, text }, at) => role === "use" && text === variable?.text && tokens[at + 1]?.text === ".");

export function slipAt(tokens: readonly Token[], index: number): string | undefined {
  const { kind, text, isType } = tokens[index] as Token;
  if (isType) return undefined;
  if (isRepeatedKey(tokens, index)) return `“${text}” is given twice, so the first would be ignored.`;
  if (kind === "key" && text === "holds") return statesSlip(tokens, index);
  if (text === "=>") return arrowSlip(tokens, index);
  return text === "filter" || text === "map" ? arraySlip(tokens, index) : undefined;
}
