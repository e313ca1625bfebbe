// f4, §5.
import type { F4Types } from "#simulations/protocols/f4/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same, sentOfType } from "../../referees/relations";

type Fields = "role" | "memory" | "disk";
type Run = RunOf<F4Types, Fields>;

/** Returns the reads that returned something, each with the index of the step that requested it. */
const successfulReads = ({ steps }: Run) =>
  steps.flatMap(({ index, kind, before, after }) => {
    if (after.role !== "router" || kind === "crash" || !before.memory || after.memory) return [];
    const asked = steps.findLast((one) => one.index < index && one.request?.type === "read")!;
    const text = after.disk.last?.text ?? null;
    return text !== null && asked.request?.type === "read"
      ? [{ asked: asked.index, blob: asked.request.blob, text }]
      : [];
  });

/** Whether reads have left Haystack, although the XOR stripe is as it was before volume A arrived. */
function hasMovedWithoutXor(states: Run["initial"], initial: Run["initial"]): boolean {
  const xorIn = (all: Run["initial"]) =>
    Object.values(all).flatMap((state) => (state.role === "cell" ? (state.disk.volumes["A⊕B"] ?? []) : []));
  return (
    Object.values(states).some((state) => state.role === "router" && state.disk.home !== "Haystack") &&
    Object.values(states).some((state) => state.role === "cell" && "A" in state.disk.volumes) &&
    same(xorIn(states), xorIn(initial))
  );
}

export const f4: Referees<F4Types, Fields> = {
  // Ten different blocks determine a stripe.
  local: {
    only: { settings: { data: 10, parity: 4 } },
    objects: ({ everHeld }) =>
      everHeld.some(({ state }) => {
        if (state.role !== "cell") return false;
        const { away, volumes } = state.disk;
        return Object.values(volumes).some((blocks) => {
          const readable = blocks.filter((bytes, at) => bytes !== null && !away.some((one) => one.blocks.includes(at)));
          return away.length + blocks.filter((bytes) => bytes === null).length <= 4 && new Set(readable).size < 10;
        });
      }),
  },
  // Any two of the volumes and their XOR determine the third.
  remote: ({ nodes, moments, initial }) =>
    moments.some(({ up, states }) => {
      if (nodes.includes("Haystack")) return !up.includes("Cell A") && hasMovedWithoutXor(states, initial);
      const cells = Object.entries(initial).flatMap(([node, state]) =>
        state.role === "cell" ? [{ node, state }] : [],
      );
      const left = cells.filter(({ node }) => up.includes(node));
      return (
        cells.length - left.length === 1 && left.flatMap(({ state }) => Object.keys(state.disk.volumes)).length < 2
      );
    }),
  keys: ({ steps, moments }) =>
    moments.some(({ states }, index) => {
      const requests = steps.flatMap((step) => (step.index < index && step.request ? [step.request] : []));
      const held = Object.values(states).flatMap((state) =>
        state.role === "keys" ? Object.keys(state.disk.keys) : [],
      );
      const isLost = (blob: string) =>
        !held.includes(blob) && !requests.some((one) => same(one, { type: "delete", blob }));
      return ["moon", "bird"].some(isLost) && requests.filter(({ type }) => type === "lose").length <= 1;
    }),
  lean: ({ steps }) =>
    sentOfType(steps, "Read").some(
      ({ step: { received }, message }) => received?.type === "Decode" && message.range.length > received.range.length,
    ),
  deleted: (run) =>
    run.steps.some(({ index, before, after }) => {
      const blob =
        before.role === "router" && after.role === "router" && !after.disk.deleting && before.disk.deleting?.blob;
      return Boolean(blob) && successfulReads(run).some((read) => read.blob === blob && read.asked > index);
    }),
  // Each photo contains its own name.
  right: (run) => successfulReads(run).some(({ blob, text }) => text !== blob),
};
