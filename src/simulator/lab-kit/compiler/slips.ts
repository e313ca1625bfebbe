// Rejects slips that are valid JavaScript, but would silently weaken a check.
import { bracketDepthChange } from "./counters";
import { openingBracket } from "./outer-variables";
import type { Token, TokenizedSource } from "./tokens";

const propertyTables = ["invariants", "reachable", "eventually"];
const tables = [...propertyTables, "onMessage"];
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
  const method = testingMethodOf(tokens, arrow);
  return method && !body.includes("return") && !body.includes("throw")
    ? `The function that is given to “${method}” returns nothing. Add “return”, or remove its braces.`
    : undefined;
}

function isInProperty(tokens: readonly Token[], index: number): boolean {
  for (let open = openingBracket(tokens, index); open >= 0; open = openingBracket(tokens, open))
    if (tokens[open - 2]?.kind === "key" && propertyTables.includes(tokens[open - 2]?.text ?? "")) return true;
  return false;
}

/** Returns whether the expression that begins at `first` has a value, and certainly has no effect. */
function isPureValue(tokens: readonly Token[], first: number): boolean {
  if ([";", "}", "undefined", "null", "void"].includes(tokens[first]?.text ?? "")) return false;
  const beforePureBracket = [...testingMethods, "includes", "has", "(", "!", "&&", "||", "=>", "return"];
  for (let at = first, depth = 0; at < tokens.length; at++) {
    const { text } = tokens[at] as Token;
    depth += bracketDepthChange(text);
    if (depth < 0 || (depth === 0 && text === ";")) break;
    const isAssignment = text.endsWith("=") && !/^(?:[=!]==?|[<>]=)$/.test(text);
    if (isAssignment || ["++", "--", "delete", "new", "throw", "`"].includes(text)) return false;
    if (text === "(" && !beforePureBracket.includes(tokens[at - 1]?.text ?? "")) return false;
  }
  return true;
}

/** Finds a function that answers `forEach`: with true or false anywhere, or with any other value in a property. */
function forEachSlip({ tokens, functions }: TokenizedSource, method: number): string | undefined {
  if (tokens[method + 1]?.text !== "(") return undefined;
  const first = tokens[method + 2]?.text === "function" ? method + 3 : method + 2;
  const callback = functions.find(({ from }) => from === first);
  if (!callback) return undefined;
  const nested = functions.filter(({ from, to }) => from > first && to < callback.to);
  const afterParameters = closingBracket(tokens, first) + 1;
  const isAnswer = ({ text }: Token, offset: number): boolean => {
    const at = first + offset;
    const next = tokens[at + 1]?.text ?? "";
    const isReturn = text === "return" && !nested.some(({ from, to }) => from <= at && at < to);
    const isBody = text === "=>" && at === afterParameters && next !== "{";
    if (isReturn && ["true", "false"].includes(next)) return true;
    return (isReturn || isBody) && isPureValue(tokens, at + 1) && isInProperty(tokens, method);
  };
  return tokens.slice(first, callback.to).some(isAnswer)
    ? "“forEach” ignores what its function returns. Use “every”, “some” or a for…of loop."
    : undefined;
}

/** Finds a statement that is nothing but an object in parentheses. */
function unusedObjectSlip(tokens: readonly Token[], open: number): string | undefined {
  if (tokens[open + 1]?.text !== "{" || tokens[open]?.objectStart !== undefined) return undefined;
  const before = tokens[open - 1]?.text ?? "";
  const beginsStatement =
    [";", "{", "}", "else"].includes(before) ||
    (before === ":" && tokens[open - 3]?.text === "case") ||
    (before === ")" && tokens[openingBracket(tokens, open - 1) - 1]?.text === "if");
  if (!beginsStatement) return undefined;
  const close = closingBracket(tokens, open + 1) + 1;
  const endsStatement = [";", "}", "else", "if", "return"].includes(tokens[close + 1]?.text ?? "");
  return tokens[close]?.text === ")" && endsStatement
    ? "This object is never used. Add “return” before it."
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

/** Finds a property that takes the array of states for one state, indexes it by name, or loops over its indices. */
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
  const uses = body
    .slice(0, end < 0 ? undefined : end)
    .flatMap(({ role, text }, use) => (role === "use" && text === parameter?.text ? use : []));
  const isLoopedOver = (use: number): boolean =>
    body[use - 1]?.text === "in" && body[use - 2]?.role === "declaration" && readsFieldOf(body, body[use - 2]);
  const hasFieldRead = (use: number): boolean =>
    /^\??\.$/.test(body[use + 1]?.text ?? "") && body[use + 2]?.kind === "name" && !isArrayMember(body[use + 2]);
  const isIndexedByName = (use: number): boolean => {
    const bracket = body[use + 1]?.text === "?." ? use + 2 : use + 1;
    return body[bracket]?.text === "[" && body[bracket + 2]?.text === "]" && isNodeName(body, bracket + 1);
  };
  const advise = (advice: string): string => `“holds” receives an array of all nodes' states. ${advice}`;
  const useLoop = advise("Use “every”, “filter” or a for…of loop.");
  if (parameter?.text === "{") return at > open && !isArrayMember(tokens[at + 1]) ? useLoop : undefined;
  if (parameter?.role !== "declaration") return undefined;
  if (uses.some(isLoopedOver)) return advise("A for…in loop visits only its indices. Use for…of.");
  if (uses.some(isIndexedByName)) return advise("To find one by name, use “stateOf” of the second parameter.");
  return uses.some(hasFieldRead) ? useLoop : undefined;
}

/**
 * Returns whether an index is a word in quotation marks, or a variable that ranges over `run.nodes`. `body` begins
 * after a property's first parameter.
 */
function isNodeName(body: readonly Token[], index: number): boolean {
  const { kind, text } = body[index] as Token;
  if (kind === "string") return /^.\p{L}/u.test(text) && !(text.slice(1, -1) in Array.prototype);
  const declared = body.slice(0, index).findLastIndex((token) => token.role === "declaration" && token.text === text);
  if (declared < 0 || body[0]?.text !== ",") return false;
  const code = (part: readonly Token[]): string => part.map((token) => token.text).join(" ");
  const names = `${body[1]?.text} . nodes`;
  const before = ` ${code(body.slice(0, declared))}`;
  return (
    code(body.slice(declared + 1, declared + 6)) === `of ${names} )` ||
    [...testingMethods, "map", "flatMap", "forEach"].some((method) =>
      ["(", "( ("].some((brackets) => before.endsWith(` ${names} . ${method} ${brackets}`)),
    )
  );
}

const readsFieldOf = (tokens: readonly Token[], variable: Token | undefined): boolean =>
  tokens.some(({ role, text }, at) => role === "use" && text === variable?.text && tokens[at + 1]?.text === ".");

export function slipAt(source: TokenizedSource, index: number): string | undefined {
  const { tokens } = source;
  const { kind, text, isType } = tokens[index] as Token;
  if (isType) return undefined;
  if (isRepeatedKey(tokens, index)) return `“${text}” is given twice, so the first would be ignored.`;
  if (kind === "key" && text === "holds") return statesSlip(tokens, index);
  if (text === "=>") return arrowSlip(tokens, index);
  if (text === "(") return unusedObjectSlip(tokens, index);
  if (text === "forEach") return forEachSlip(source, index);
  return text === "filter" || text === "map" ? arraySlip(tokens, index) : undefined;
}
