// The few browser globals that the code for notes, meetings and the planner touches. They last for one test.
import { onTestFinished, vi } from "vitest";
import { MemoryStorage } from "../../drafts/memory-storage";

/** Like a DOMRect, it may have a negative size. */
export class Rect {
  constructor(
    readonly x = 0,
    readonly y = 0,
    readonly width = 0,
    readonly height = 0,
  ) {}
  get left(): number {
    return Math.min(this.x, this.x + this.width);
  }
  get top(): number {
    return Math.min(this.y, this.y + this.height);
  }
  get right(): number {
    return this.left + Math.abs(this.width);
  }
  get bottom(): number {
    return this.top + Math.abs(this.height);
  }
}

type Listener = (event: object) => void;

export class StubElement {
  readonly #listeners: { type: string; listener: Listener; signal: AbortSignal | undefined }[] = [];
  readonly #attributes = new Map<string, string>();
  readonly classes = new Set<string>();
  readonly classList = {
    add: (name: string) => this.classes.add(name),
    remove: (name: string) => this.classes.delete(name),
  };
  readonly style: Record<string, string> = {};
  readonly dataset: Record<string, string> = {};
  children: StubElement[] = [];
  parent: StubElement | undefined;
  textContent = "";
  role: string | null = null;

  /** It matches any selector that contains `selector`. */
  constructor(readonly selector?: string) {}

  addEventListener(type: string, listener: Listener, options?: { signal?: AbortSignal }): void {
    this.#listeners.push({ type, listener, signal: options?.signal });
  }
  removeEventListener(): void {}
  /** Calls this element's listeners only. Returns whether one of them prevented the default. */
  fire(type: string, fields: object = {}): boolean {
    let isPrevented = false;
    const event = { target: this, preventDefault: () => (isPrevented = true), stopPropagation() {}, ...fields };
    for (const each of this.#listeners) if (each.type === type && !each.signal?.aborted) each.listener(event);
    return isPrevented;
  }
  append(...children: readonly StubElement[]): void {
    for (const child of children) this.appendChild(child);
  }
  appendChild(child: StubElement): StubElement {
    this.children.push(child);
    return Object.assign(child, { parent: this });
  }
  remove(): void {
    if (this.parent) this.parent.children = this.parent.children.filter((each) => each !== this);
  }
  contains(other: unknown): boolean {
    return other === this || this.children.some((child) => child.contains(other));
  }
  closest(selector: string): StubElement | null {
    return this.selector !== undefined && selector.includes(this.selector) ? this : null;
  }
  getAttribute(name: string): string | null {
    return this.#attributes.get(name) ?? this.dataset[name.replace("data-", "")] ?? null;
  }
  setAttribute(name: string, value: string): void {
    this.#attributes.set(name, value);
  }
  removeAttribute(name: string): void {
    this.#attributes.delete(name);
  }
  focus(): void {
    Object.assign(document, { activeElement: this });
  }
}

/** `others` are further globals. Timeouts run only when the test advances them. */
export function stubPage(others: Readonly<Record<string, unknown>> = {}) {
  const status = new StubElement();
  const storage = new MemoryStorage();
  const page = Object.assign(new StubElement(), {
    body: new StubElement(),
    activeElement: undefined as StubElement | undefined,
    createElement: () => new StubElement(),
    querySelector: (selector: string): StubElement | null => (selector === ".status" ? status : null),
  });
  const window = Object.assign(new StubElement(), { localStorage: storage });
  const globals = { document: page, window, Element: StubElement, Node: StubElement, DOMRect: Rect, ...others };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  return { page, window, status, storage };
}
