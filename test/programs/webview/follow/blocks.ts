// Stands in for a run of sibling elements, with the few members that blurring and underlining use.
import { type Scene, sceneOfRun } from "#reading/model/scene";
import type { ScenePassage } from "#programs/webview/scenes/passages";

/** Each block is 100 pixels high, and has answers numbered 0 and 1. */
export function blocksOf(tags: string): readonly HTMLElement[] {
  const blocks: HTMLElement[] = tags.split(" ").map((tag, at) => {
    const classes = new Set<string>();
    const add = (name: string) => classes.add(name);
    const remove = (name: string) => classes.delete(name);
    return {
      get className() {
        return [...classes].join(" ");
      },
      get nextElementSibling() {
        return blocks[at + 1] ?? null;
      },
      classList: { add, remove, toggle: (name: string, isOn: boolean) => (isOn ? add : remove)(name) },
      matches: (selector: string) => selector.split(", ").includes(tag),
      contains: (node: unknown) => node === blocks[at],
      querySelectorAll: () => ["0", "1"].map((choice) => ({ dataset: { choice } })),
      getBoundingClientRect: () => ({ top: 100 * at, bottom: 100 * at + 100 }),
    } as unknown as HTMLElement;
  });
  return blocks;
}

export const passageFrom = (start: HTMLElement, id: string, scene: Partial<Scene> = {}): ScenePassage => ({
  start,
  phrases: [],
  scene: { ...sceneOfRun({ target: { lab: "paxos" } }), id, ...scene },
});
