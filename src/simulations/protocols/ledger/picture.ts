// Each replica's entries above their hashes. A change runs along the chain to the last hash, which replicas compare.
import {
  type Board,
  type BoardArrow,
  type BoardClick,
  type BoardFocus,
  type CellMark,
  draw,
  majority,
  type NodeId,
  type Table,
  type View,
  type World,
} from "../lab-kit";
import { headHash } from "./protocol";
import { forgedEntries, isAltered, type Ledger, type Message, originalEntries } from "./state";

/** With more replicas than this, each entry shrinks to its hash and its amount. */
const FULL_ROWS_MAX = 3;
const FORGER = "Forger";

const hashId = (replica: NodeId, at: number): string => `${replica} hash ${at + 1}`;
const lastHashId = (replica: NodeId): string => hashId(replica, originalEntries.length - 1);

/** The mark of the entry that a forger changes. */
export const forgedEntryId = (replica: NodeId, nodes: readonly NodeId[]): string =>
  nodes.length <= FULL_ROWS_MAX ? `${replica} entry 2` : hashId(replica, 1);

export function picture(_: World<Ledger>["states"], view: View<Ledger>): Board<Message> {
  const { nodes, stateOf, rules, step } = view;
  const isFull = nodes.length <= FULL_ROWS_MAX;
  const entryId = (replica: NodeId): string => forgedEntryId(replica, nodes);
  const altered = nodes.filter((id) => isAltered(stateOf(id)));
  const checker = [view.focus, step?.node, step?.envelope?.from, ...nodes].find(
    (id) => id !== undefined && stateOf(id).heard,
  );
  const cards = nodes.map((id) => {
    const { entries, heard, differs } = stateOf(id);
    const blocks = hashesOf(id, view).map((hash, at) => {
      const look = entries[at] === originalEntries[at] ? ({ state: "context" } as const) : { tint: "changed" };
      const entry = draw.cell(`${id} entry ${at + 1}`, {
        ...look,
        text: entries[at],
        // Only the entry that can be forged looks touchable.
        faint: view.live && at !== 1,
        width: 1.5,
        click: at === 1 ? forge(id) : undefined,
      });
      return isFull ? draw.column([entry, hash]) : hash;
    });
    const role = differs.length > 0 ? "disagrees" : heard ? (rules.heads ? "checks" : "trusts itself") : "replica";
    return draw.server(id, { role, holds: draw.row(blocks) });
  });
  const forger = draw.person(FORGER, {
    figure: "mask",
    role: altered.length > 0 ? `3 → 300 at ${altered.length > 1 ? `${altered.length} replicas` : altered[0]}` : "waits",
    ...(altered.length > 0 ? { tint: "changed" } : { faint: true }),
  });
  const chain = nodes.flatMap((id) =>
    hashesOf(id, view)
      .slice(0, -1)
      .map((hash, at): BoardArrow => ({
        id: `${hash.id} link`,
        from: hash.id,
        to: hashId(id, at + 1),
        tint: hash.tint,
        route: "straight",
      })),
  );
  const { heard, differs } = stateOf(checker ?? nodes[0] ?? "");
  const comparisons = [...new Set(heard)].map((id): BoardArrow => {
    const look = differs.includes(id) ? { text: "≠", tint: "changed" } : { text: "=", tint: "original" };
    return { ...look, id: `comparison ${id}`, from: lastHashId(id), to: lastHashId(checker ?? id) };
  });
  const root = draw.column(
    [
      draw.row([draw.space(2.3), forger, draw.space(0.5)]),
      draw.column(cards, isFull ? {} : { gap: "tight" }),
      draw.callout(calloutOf(checker, altered, entryId, view)),
    ],
    { gap: "tight" },
  );
  return draw.board(root, {
    description: nodes.map((id) => `Entry 2 at ${id} is “${stateOf(id).entries[1]}”.`).join(" "),
    arrows: [
      ...(rules.chain ? chain : []),
      ...(rules.heads ? comparisons : []),
      ...altered
        .filter((id) => id === nodes[0])
        .map((id): BoardArrow => ({ id: "forgery", from: FORGER, to: entryId(id), tint: "changed", route: "flow" })),
    ],
    message: (message, from, to) =>
      message.type === "Head" ? { from: lastHashId(from), to: lastHashId(to) } : undefined,
  });
}

/** In a scenario, a forged last hash is revealed only when it is compared, because the user is asked to predict it. */
const isConcealed = (id: NodeId, { stateOf, steps, whole }: View<Ledger>): boolean =>
  isAltered(stateOf(id)) &&
  whole.steps.findIndex(({ message, envelope }) => message?.type === "Head" && envelope?.from === id) >= steps.length;

function hashesOf(id: NodeId, view: View<Ledger>): readonly CellMark[] {
  const { nodes, stateOf, rules } = view;
  const isFull = nodes.length <= FULL_ROWS_MAX;
  return originalEntries.map((_entry, at) => {
    const hashOver = (entries: readonly string[]): string => headHash({ entries: entries.slice(0, at + 1) }, rules);
    const { entries } = stateOf(id);
    const hash = hashOver(entries);
    const isLast = at === originalEntries.length - 1;
    const isChanged = hash !== hashOver(originalEntries);
    const look =
      isLast && isConcealed(id, view)
        ? ({ text: "?", state: "empty" } as const)
        : ({
            text: hash,
            tint: isChanged ? "changed" : "original",
            state: isLast || isChanged ? "final" : "context",
          } as const);
    const click = isLast
      ? { label: `Last hash of ${id}`, node: id, requests: [{ type: "compare" }] }
      : at === 1 && !isFull
        ? forge(id)
        : undefined;
    const detail = `pays ${entries[at]?.split(" ").at(-1)}`;
    return draw.cell(hashId(id, at), { ...look, click, ...(isFull ? { size: "small" } : { detail }), width: 1.5 });
  });
}

const forge = (node: NodeId): BoardClick => ({ label: `Entry 2 at ${node}`, node, requests: [{ type: "alter" }] });

function calloutOf(
  checker: NodeId | undefined,
  altered: readonly NodeId[],
  entryId: (replica: NodeId) => string,
  { nodes, stateOf, rules }: View<Ledger>,
): BoardFocus | undefined {
  if (checker === undefined) return undefined;
  const [forged] = altered;
  const honest = nodes.find((id) => !altered.includes(id));
  const [differing] = stateOf(checker).differs;
  if (differing !== undefined) {
    const on = [lastHashId(forged ?? differing)];
    return altered.length >= majority(nodes)
      ? { on, title: "The forgery has the majority", text: "Hashes show that copies differ, not which one is right." }
      : {
          on,
          title: "One change alters every later hash",
          text: "Each hash covers the one before it, so comparing the last ones is enough.",
        };
  }
  const isFinished = stateOf(checker).heard?.length === nodes.length - 1;
  if (!isFinished || nodes.some((id) => stateOf(id).differs.length > 0)) return undefined;
  if (forged === undefined)
    return rules.chain && rules.heads
      ? { on: [lastHashId(checker)], title: "The last hashes match", text: "So every earlier entry matches too." }
      : undefined;
  const text =
    honest === undefined
      ? "Every copy was changed in the same way."
      : !rules.heads
        ? "Each replica trusts its own copy."
        : rules.chain
          ? `${checker} compared hashes before the change.`
          : "Without the chain, the last hashes still match.";
  return { on: [entryId(forged)], title: `${checker} does not notice the forgery`, text };
}

export function tables(world: World<Ledger>): readonly Table[] {
  const all = Object.entries(world.states).map(([id, state]) => ({ id, ...state }));
  const heads = (chained: boolean) =>
    all.map((replica) => ({
      text: headHash(replica, { chain: chained }),
      tint: `head ${headHash(replica, { chain: chained })}`,
    }));
  const altered = all.filter(isAltered).length;
  const verdict = (chained: boolean): string => {
    const kinds = new Set(all.map((replica) => headHash(replica, { chain: chained }))).size;
    return altered === 0 ? "nothing was changed" : kinds > 1 ? "anyone who compares the last hashes" : "nobody";
  };
  return [
    {
      title: "The entries at each replica",
      columns: ["Entry", ...all.map(({ id }) => id)],
      says: "The last two rows show the last hash with and without chaining.",
      rows: [
        ...originalEntries.map((entry, at) => [
          at + 1,
          ...all.map(({ entries }) =>
            entries[at] === entry ? entry : ({ text: entries[at] ?? "", mark: "bad", says: "changed" } as const),
          ),
        ]),
        ["Last hash, plain log", ...heads(false)],
        ["Last hash, chained", ...heads(true)],
      ],
    },
    {
      title: "Who notices the change",
      columns: ["Stored as", "Noticed by", "Most replicas say"],
      rows: [
        ["A plain log", false],
        ["A chain of hashes", true],
      ].map(([kept, chained]) => [
        String(kept),
        verdict(chained === true),
        altered > all.length / 2 ? forgedEntries[1] : originalEntries[1],
      ]),
    },
  ];
}
