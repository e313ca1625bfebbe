// An everyday story, such as the last seat or the cold fries: what Ann's and Ben's phones say, above their servers.
import { type Board, draw, type Mark, type NodeId, type Operation, type View } from "../lab-kit";
import { faces, isTrue, screenText, truthIn, versionTint } from "./picture";
import { type Message, replicas, sceneOf, shortText, type StoreTypes, stories } from "./state";

const { board, cell, column, label, phone, pin, plot, row, server, space, stroke } = draw;

const longestQueue = (states: View<StoreTypes>["states"]): number =>
  Math.max(...Object.values(states).map((state) => (state.role === "replica" ? state.queue.length : 0)));

/** Plots the backlog of updates over time, beside the stretch in which the writes were made. */
function backlogPlot(view: View<StoreTypes>): Mark {
  const { steps, whole } = view;
  const end = whole.steps.at(-1)?.at ?? 1;
  const peak = Math.max(view.peak(longestQueue), 1);
  const curve = steps.map(({ at, states }) => [at, longestQueue(states)] as const);
  const writes = view.operations.filter(({ kind }) => kind === "write");
  const burstEnd = steps.findLast(({ node }) => node === writes[0]?.process)?.at ?? 0;
  const top = 1.5 * peak;
  const items = [
    stroke(
      "burst",
      [
        [0, 0],
        [0, top],
        [burstEnd, top],
        [burstEnd, 0],
      ],
      { style: "area", tint: "Ann" },
    ),
    stroke("backlog", [[0, 0], ...curve], { style: "strong" }),
    writes.length > 0 &&
      pin(
        burstEnd + end / 100,
        1.3 * peak,
        label("burst name", `${writes.length} changes`, { align: "start", tint: "Ann" }),
      ),
    pin(end, 0.9 * peak, label("backlog name", "backlog of updates", { align: "end" })),
  ];
  const xTicks = Array.from({ length: Math.floor(end / 2000) + 1 }, (_, at) => ({
    at: at * 2000,
    text: `${at * 2} s`,
  }));
  return plot("backlog plot", items, {
    x: [0, end],
    y: [top, 0],
    xTicks,
    yTicks: [{ at: peak, text: `${peak}` }],
    height: 130,
  });
}

/** Returns undefined if the run needs a lane for each replica, as it does once the user can act on them. */
export function phonesPicture(view: View<StoreTypes>): Board<Message> | undefined {
  const { nodes, operations, stateOf } = view;
  const story = stories[view.settings.story];
  const people = nodes.filter((id) => stateOf(id).role === "person");
  const scene = sceneOf(view);
  if (!scene || view.live) return undefined;
  const { roles, blank, harm } = scene;
  // The fries are ready when the kitchen says so, whether or not a replica has heard.
  const written = operations.findLast(({ kind }) => kind === "write");
  const truth = written ? String(written.input) : truthIn(view);
  const historyOf = (id: NodeId): readonly Operation[] => operations.filter(({ process }) => process === id);
  const mistakeOf = (id: NodeId): Operation | undefined =>
    historyOf(id)
      .filter(({ kind, returned }) => kind === (story.takes ? "cas" : "read") && returned !== undefined)
      .slice(-1)
      .find((operation) => !isTrue(operation, truth));
  const phoneOf = (id: NodeId): Mark => {
    const shown = historyOf(id).slice(-2);
    const messages = shown.map((one) =>
      one.kind === "write" && one.returned === undefined
        ? { text: String(one.input), sign: "waiting" as const }
        : { text: screenText(story, one), wrong: one === mistakeOf(id) },
    );
    const mood = mistakeOf(id) ? "sad" : "calm";
    return phone(id, { name: id, face: faces[id], mood, title: roles[id], screen: { messages }, height: 220 });
  };
  const servers = replicas.flatMap((id) => {
    const state = stateOf(id);
    if (state.role !== "replica" || !roles[id]) return [];
    const { copy, queue } = state;
    const text = copy.value === null ? blank : shortText(copy.value);
    // A sale that a later version has overwritten would otherwise leave no trace.
    const earlier = view.steps
      .map((step) => step.stateOf(id))
      .flatMap((one) => (one.role === "replica" ? one.copy.value : []));
    const undone = story.takes ? earlier.find((value) => value !== null && value !== copy.value) : undefined;
    const detail = queue.length > 0 ? `backlog of ${queue.length}` : undone ? `was ${shortText(undone)}` : undefined;
    const held = cell(`${id} value`, { text, detail, tint: versionTint(copy), state: "context", width: 1.6 });
    return server(id, { role: roles[id], holds: held });
  });
  const victim = people.find(mistakeOf);
  const verdict = victim ? victim + harm : "";
  const heading = label("verdict", verdict, { tone: victim ? "bad" : undefined, width: 4 });
  const phones = row(people.map(phoneOf), { gap: "wide" });
  const backlog = view.settings.story === "price" && backlogPlot(view);
  return board(column([heading, phones, !backlog && space(), row(servers, { gap: "wide" }), backlog]), {
    omits: replicas.filter((id) => !roles[id]),
    message: (message) => ({
      text: message.type === "Copy" || message.type === "Decide" ? "update" : "",
      hidden: message.type === "Copied",
    }),
    description: `${verdict || "No screen is wrong"}.`,
  });
}
