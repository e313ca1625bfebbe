// A page made from HTML, for code that finds elements by selectors. `data-box="TOP BOTTOM"` stands in for layout.
import { Parser } from "htmlparser2";
import { onTestFinished, vi } from "vitest";
import { getOrInsert } from "../../../../src/base/maps";

/** Splits at a separator that is outside any brackets. */
function split(text: string, separator: string): string[] {
  const parts = [""];
  let depth = 0;
  for (const letter of text) {
    depth += Number("([".includes(letter)) - Number(")]".includes(letter));
    if (letter === separator && depth === 0) parts.push("");
    else parts[parts.length - 1] += letter;
  }
  return parts.map((part) => part.trim()).filter(Boolean);
}

type Test = (element: PageElement) => boolean;
const tests = new Map<string, Test>();

/** A state such as `:focus-visible` is written as an attribute. */
function simpleTest(part: string): Test {
  const [, kind, inner] = /^:(not|is)\((.*)\)$/.exec(part) ?? [];
  if (inner) return (element) => element.matches(inner) === (kind === "is");
  if (/^\w/.test(part)) return ({ tag }) => tag === part;
  if (part.startsWith(".")) return ({ classList }) => classList.contains(part.slice(1));
  if (part.startsWith("#")) return (element) => element.getAttribute("id") === part.slice(1);
  const [, name, value] = /^.([\w-]+)(?:="(.*)")?/.exec(part) ?? [];
  return ({ attributes }) => !name || (name in attributes && (value === undefined || attributes[name] === value));
}

function chainTest(chain: readonly string[]): Test {
  const own = chain
    .at(-1)!
    .match(/\[.*?\]|[.#:]?[\w*-]+(?:\((?:[^()]|\([^()]*\))*\))?/g)!
    .map(simpleTest);
  const isChild = chain.at(-2) === ">";
  const outer = chain.slice(0, isChild ? -2 : -1).join(" ");
  return (element) =>
    own.every((test) => test(element)) &&
    (outer === "" || Boolean(element.parentElement?.[isChild ? "matches" : "closest"](outer)));
}

const testOf = (selector: string): Test =>
  getOrInsert(tests, selector, () => {
    const any = split(selector, ",").map((each) => chainTest(split(each, " ")));
    return (element) => any.some((test) => test(element));
  });

const attributeOf = (key: string): string => `data-${key.replaceAll(/[A-Z]/g, (each) => `-${each.toLowerCase()}`)}`;

export class PageElement extends EventTarget {
  nodes: (PageElement | string)[] = [];
  parentElement: PageElement | null = null;
  readonly style: Record<string, string> = {};
  readonly dataset = new Proxy<Record<string, string>>(
    {},
    {
      get: (_, key) => this.attributes[attributeOf(String(key))],
      has: (_, key) => attributeOf(String(key)) in this.attributes,
    },
  );
  readonly classList = {
    contains: (name: string): boolean => this.className.includes(name) && this.className.split(" ").includes(name),
    add: (name: string): void => this.classList.toggle(name, true),
    remove: (name: string): void => this.classList.toggle(name, false),
    toggle: (name: string, isOn: boolean): void => {
      const others = this.className.split(" ").filter((each) => each && each !== name);
      this.className = [...others, ...(isOn ? [name] : [])].join(" ");
    },
  };

  constructor(
    readonly tag: string,
    readonly attributes: Record<string, string> = {},
  ) {
    super();
  }

  get className(): string {
    return this.attributes["class"] ?? "";
  }
  set className(value: string) {
    this.attributes["class"] = value;
  }
  get textContent(): string {
    return this.nodes.map((node) => (typeof node === "string" ? node : node.textContent)).join("");
  }
  set textContent(text: string) {
    this.nodes = [text];
  }
  get children(): PageElement[] {
    return this.nodes.filter((node) => typeof node !== "string");
  }
  get lastElementChild(): PageElement | undefined {
    return this.children.at(-1);
  }
  get nextElementSibling(): PageElement | null {
    const around = this.parentElement?.children ?? [];
    return around[around.indexOf(this) + 1] ?? null;
  }
  matches(selector: string): boolean {
    return testOf(selector)(this);
  }
  closest(selector: string): PageElement | null {
    return this.matches(selector) ? this : (this.parentElement?.closest(selector) ?? null);
  }
  querySelectorAll(selector: string): PageElement[] {
    return this.#collect(testOf(selector), []);
  }
  #collect(test: Test, found: PageElement[]): PageElement[] {
    for (const node of this.nodes) {
      if (typeof node === "string") continue;
      if (test(node)) found.push(node);
      node.#collect(test, found);
    }
    return found;
  }
  querySelector(selector: string): PageElement | null {
    return this.querySelectorAll(selector)[0] ?? null;
  }
  contains(other: PageElement | null | undefined): boolean {
    return other === this || (other ? this.contains(other.parentElement) : false);
  }
  /** Its index among its siblings, after those of its ancestors. */
  get #path(): string {
    const parent = this.parentElement;
    return parent ? parent.#path + String.fromCodePoint(65 + parent.nodes.indexOf(this)) : "";
  }
  compareDocumentPosition(other: PageElement): number {
    return other.#path < this.#path ? 2 : 0;
  }
  #measured: readonly number[] | undefined;
  get #box(): readonly number[] {
    return (this.#measured ??= this.closest("[data-box]")?.getAttribute("data-box")?.split(" ").map(Number) ?? []);
  }
  getBoundingClientRect() {
    const [top = 0, bottom = 0, left = 0] = this.#box;
    return { top: top - scrollY, bottom: bottom - scrollY, height: bottom - top, left, width: 600 };
  }
  getClientRects() {
    return [this.getBoundingClientRect()];
  }
  getAttribute(name: string): string | null {
    return this.attributes[name] ?? null;
  }
  setAttribute(name: string, value: string): void {
    this.attributes[name] = value;
  }
  toggleAttribute(name: string, isOn: boolean): void {
    if (isOn) this.attributes[name] = "";
    else delete this.attributes[name];
  }
  append(...nodes: (PageElement | string)[]): void {
    for (const node of nodes) if (typeof node !== "string") node.parentElement = this;
    this.nodes.push(...nodes);
  }
  appendChild(node: PageElement): PageElement {
    this.append(node);
    return node;
  }
  prepend(node: PageElement): void {
    node.parentElement = this;
    this.nodes.unshift(node);
  }
  replaceChildren(text: string): void {
    this.textContent = text;
  }
  remove(): void {
    this.parentElement?.nodes.splice(this.parentElement.nodes.indexOf(this), 1);
  }
}

/** Makes the HTML the body of the document, for the length of one test. The text is legible from 46 to 1046. */
export function openPage(html = "", globals: Readonly<Record<string, unknown>> = {}) {
  const body = new PageElement("body");
  let open = body;
  new Parser({
    onopentag: (tag, attributes) => void (open = open.appendChild(new PageElement(tag, attributes))),
    ontext: (text) => open.append(text),
    onclosetag: () => void (open = open.parentElement!),
  }).end(html);
  const document = Object.assign(new PageElement("html"), {
    body,
    createElement: (tag: string) => new PageElement(tag),
    getElementById: (id: string) => body.querySelector(`[id="${id}"]`),
  });
  document.append(body);
  const window = new EventTarget();
  const all = {
    document,
    window: globalThis,
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
    Element: PageElement,
    HTMLElement: PageElement,
    Text: String,
    Node: { DOCUMENT_POSITION_PRECEDING: 2 },
    CSS: { escape: String },
    scrollY: 0,
    innerHeight: 1092,
    ...globals,
  };
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "performance"] });
  for (const [name, value] of Object.entries(all)) vi.stubGlobal(name, value);
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const find = (selector: string) => body.querySelector(selector) as unknown as HTMLElement;
  /** Sends an event that bubbles. Returns whether it was cancelled. */
  const fire = (type: string, selector: string, fields: object = {}): boolean => {
    const target = document.querySelector(selector)!;
    const event = Object.assign(new Event(type, { cancelable: true }), fields);
    Object.defineProperty(event, "target", { value: target });
    // A listener on the window for a click captures it.
    if (type === "click") window.dispatchEvent(event);
    for (let at: PageElement | null = target; at; at = at.parentElement) at.dispatchEvent(event);
    if (type !== "click") window.dispatchEvent(event);
    return event.defaultPrevented;
  };
  return { page: body as unknown as HTMLElement, find, fire };
}
