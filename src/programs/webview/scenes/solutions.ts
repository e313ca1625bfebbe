// The passage after a turn usually gives its solution away. It is blurred until the reader has won, read on to it, or
// focused or selected something in it.
import type { ScenePassage } from "./passages";
import { ENTRY, SECTION_END } from "./questions";

/** Returns the blocks of the passage after a turn, if it is in the same section. */
function solutionOf(turn: ScenePassage, passages: readonly ScenePassage[]): readonly Element[] {
  const [next, after] = passages.slice(passages.indexOf(turn) + 1);
  const blocks: Element[] = [];
  for (let block: Element | null = turn.start; block && block !== after?.start; block = block.nextElementSibling) {
    if (block !== turn.start && block.matches(SECTION_END)) break;
    if (block === next?.start || blocks.length > 0) blocks.push(block);
  }
  return blocks.filter((block) => !block.matches(ENTRY));
}

export class Solutions {
  /** The blurred blocks, by the id of their turn's scene. */
  #veiled = new Map<string, readonly Element[]>();
  readonly #revealed = new Set<string>();

  locate(passages: readonly ScenePassage[]): void {
    const turns = passages.filter(({ scene }) => scene.cue.kind === "turn" && !this.#revealed.has(scene.id));
    this.#veiled = new Map(turns.map((turn) => [turn.scene.id, solutionOf(turn, passages)]));
    for (const block of [...this.#veiled.values()].flat()) block.classList.add("solution");
  }

  /** Whether a block belongs to a solution that is still blurred. */
  hides(block: Element): boolean {
    return [...this.#veiled.values()].some((blocks) => blocks.includes(block));
  }

  reveal(turn: string): void {
    for (const block of this.#veiled.get(turn) ?? []) block.classList.remove("solution");
    if (this.#veiled.delete(turn)) this.#revealed.add(turn);
  }

  revealAt(node: Node | null | undefined): void {
    for (const [turn, blocks] of this.#veiled)
      if (blocks.some((block) => block.contains(node ?? null))) this.reveal(turn);
  }
}
