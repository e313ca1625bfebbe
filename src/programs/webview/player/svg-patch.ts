// Creates SVG elements and updates them in place.
import type { SvgNode } from "#simulator/views/draw/marks-svg";

type Content = SvgNode | string;

export function createSvg(node: Content): ChildNode {
  if (typeof node === "string") return document.createTextNode(node);
  const element = document.createElementNS("http://www.w3.org/2000/svg", node.tag);
  for (const name in node.attributes) element.setAttribute(name, String(node.attributes[name]));
  for (const child of node.children ?? []) element.append(createSvg(child));
  return element;
}

/** Changes `dom`, which shows `old`, to show `node`. Returns `dom`, or its replacement if the structure differs. */
export function patchSvg(dom: ChildNode, old: Content | undefined, node: Content): ChildNode {
  if (old === node) return dom;
  if (
    typeof old !== "object" ||
    typeof node !== "object" ||
    old.tag !== node.tag ||
    old.children?.length !== node.children?.length
  ) {
    const replacement = createSvg(node);
    dom.replaceWith(replacement);
    return replacement;
  }
  const element = dom as Element;
  const before = old.attributes;
  const after = node.attributes;
  for (const name in before) if (!(name in after)) element.removeAttribute(name);
  for (const name in after) if (after[name] !== before[name]) element.setAttribute(name, String(after[name]));
  if (node.children !== old.children)
    node.children?.forEach((child, at) => patchSvg(dom.childNodes[at] as ChildNode, old.children?.[at], child));
  return dom;
}

/** Makes `children` the only children of `parent`, without touching those that are already in order. */
export function arrangeChildren(parent: Element, children: readonly ChildNode[]): void {
  const wanted = new Set(children);
  for (const child of Array.from(parent.childNodes)) if (!wanted.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
}
