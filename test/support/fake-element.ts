// The minimal DOM that Preact needs to render without a browser. Counts the nodes created.
class FakeDocument {
  made = 0;
  createElementNS(_namespace: string, tag: string): FakeElement {
    return Object.assign(this.#make(), { tag });
  }
  createTextNode(data: string): FakeElement {
    return Object.assign(this.#make(), { data });
  }
  #make(): FakeElement {
    this.made++;
    return new FakeElement(this);
  }
}

export class FakeElement {
  readonly childNodes: FakeElement[] = [];
  readonly attributes = [];
  readonly namespaceURI = "http://www.w3.org/1999/xhtml";
  readonly style = { setProperty: (): void => {} };
  readonly given = new Map<string, unknown>();
  readonly listeners = new Map<string, (event: object) => void>();
  tag = "";
  data = "";
  parentNode: FakeElement | null = null;

  constructor(readonly ownerDocument = new FakeDocument()) {}

  get firstChild(): FakeElement | null {
    return this.childNodes[0] ?? null;
  }
  get nextSibling(): FakeElement | null {
    const around = this.parentNode?.childNodes ?? [];
    return around[around.indexOf(this) + 1] ?? null;
  }
  get textContent(): string {
    return this.data + this.childNodes.map(({ textContent }) => textContent).join("");
  }
  get descendants(): readonly FakeElement[] {
    return this.childNodes.flatMap((child) => [child, ...child.descendants]);
  }
  contains(other: FakeElement): boolean {
    return this.descendants.includes(other);
  }
  insertBefore(child: FakeElement, before: FakeElement | null): void {
    child.remove();
    this.childNodes.splice(before ? this.childNodes.indexOf(before) : this.childNodes.length, 0, child);
    child.parentNode = this;
  }
  remove(): void {
    this.parentNode?.childNodes.splice(this.parentNode.childNodes.indexOf(this), 1);
    this.parentNode = null;
  }
  setAttribute(name: string, value: unknown): void {
    this.given.set(name, value);
  }
  removeAttribute(name: string): void {
    this.given.delete(name);
  }
  addEventListener(type: string, listener: (event: object) => void): void {
    this.listeners.set(type, listener);
  }
  focus(): void {}
  querySelector(): void {}
  scrollIntoView(): void {}
  removeEventListener(): void {}
}
