// Converts the state of a panel that an earlier release left open.
import { isObject } from "#base/json";

/** Returns any state that needs no conversion unchanged. */
export const migratePanelState = (state: unknown): unknown => withPane(withMarginTurns(withPapers(state)));

/** The pane has room for one run, so the turns in the papers' margins are also listed for the page to store. */
function withMarginTurns(state: unknown): unknown {
  if (!isObject(state) || !isObject(state["papers"])) return state;
  const marginTurns = Object.values(state["papers"]).flatMap(
    (paper) => fieldOf(fieldOf(paper, "playing"), "turn") ?? [],
  );
  return marginTurns.length > 0 ? { ...state, marginTurns } : state;
}

/** Earlier releases saved a simulation beside the text, which stays on screen, and one in each paper's margin. */
function withPane(state: unknown): unknown {
  if (!isObject(state) || "pane" in state) return state;
  const { simulation, papers, reading } = state;
  const saved = fieldOf(simulation, "run");
  if (saved) {
    const run = { id: 0, target: { lab: fieldOf(fieldOf(saved, "setup"), "lab") }, saved };
    return { ...state, pane: { run, isShown: true, isWide: fieldOf(simulation, "isWide") } };
  }
  const candidates = isObject(papers) ? [papers[String(reading)], ...Object.values(papers)] : [];
  const playing = candidates.map((paper) => fieldOf(paper, "playing")).find(isObject);
  if (!playing) return state;
  const { target, breaks, turn } = playing;
  const run = { id: 0, target: turn ?? (breaks && isObject(target) ? { ...target, off: [breaks] } : target) };
  return { ...state, pane: { run, isShown: false, isWide: false } };
}

const fieldOf = (value: unknown, name: string): unknown => (isObject(value) ? value[name] : undefined);

/** Earlier releases showed a paper in a tab of its own. */
function withPapers(state: unknown): unknown {
  if (!isObject(state) || "papers" in state) return state;
  const { session, reading, ...paper } = state;
  return typeof reading === "string" ? { version: 1, session, reading, papers: { [reading]: paper } } : state;
}
