// Works around a memory leak in Preact by unlinking each replaced vnode tree. When a component is not re-rendered,
// Preact moves its children to the next tree but the old tree still references them, so every later tree is reachable
// from an old one. One dead tree in the old generation would retain every diagram rendered since, and collecting them
// would repeatedly drop frames during scrubbing.
//
// The closest upstream report is https://github.com/preactjs/preact/issues/4909.
import { options, type VNode } from "preact";

/** Preact's mangled names for a vnode's parent, children and component. Its devtools rely on them too. */
interface InternalVNode {
  __: unknown;
  __k: unknown;
  readonly __c: { drawn?: InternalVNode } | null;
}

/** Installs the workaround for the whole page. */
export function unlinkReplacedTrees(): void {
  const { diffed } = options;
  options.diffed = (vnode: VNode): void => {
    diffed?.(vnode);
    if (typeof vnode.type !== "function") return;
    const now = vnode as unknown as InternalVNode;
    const component = now.__c;
    const last = component?.drawn;
    if (component) component.drawn = now;
    if (!last || last === now) return;
    last.__ = null;
    last.__k = null;
  };
}
