// A small sample of each component of a board (a declarative diagram), for the ping-pong protocol's nodes A, B and C.
import type { Board } from "#simulator/views/diagram/board/contract";
import { draw } from "#simulator/views/diagram/board/draw";
import type { ShownFocus } from "#simulator/views/diagram/board/shown-focus";

const { board, callout, cell, column, disc, grid, label, lanes, person, pin, plot } = draw;
const { quorum, ring, row, server, space, store, stroke } = draw;

const five = ["A", "B", "C", "D", "E"];
const description = "A sample.";

const votes = (round: string, voters: string, text: string) =>
  five.map((node) => voters.includes(node) && cell(`${round} ${node}`, { text, detail: "voted", tint: text }));

const ballots = board(
  grid(
    [
      { head: label("first", "Ballot 1", { detail: "α is chosen", tint: "α" }), cells: votes("1", "ABC", "α") },
      callout({ on: ["carried"], title: "B is in both majorities", text: "So D hears of α, and must propose it." }),
      {
        head: label("promise", "promise", { badge: "1" }),
        cells: five.map(
          (node) =>
            node !== "A" && cell(`lock ${node}`, { icon: "padlock", text: "4", size: "small", faint: node === "C" }),
        ),
      },
      { head: label("propose", "propose", { badge: "2" }), cells: votes("wish", "D", "α") },
      space(),
      { head: label("second", "Ballot 4", { detail: "2 votes, 3 needed" }), cells: votes("4", "BD", "α") },
    ],
    {
      heads: five.map((node) =>
        server(node, node === "D" ? { role: "leader", leads: true, icon: "crown" } : { role: "priest" }),
      ),
      lit: ["B"],
    },
  ),
  {
    description,
    capsules: [
      { id: "quorum 1", cells: ["1 A", "1 B", "1 C"], tint: "α" },
      { id: "quorum 4", cells: ["4 B", "4 D"], tint: "α", pending: true },
    ],
    arrows: [
      { id: "carried", from: "1 B", to: "lock B", tint: "α", weight: "thick" },
      { id: "told", from: "lock B", to: "wish D", tint: "α", text: "I voted α" },
      { id: "vote", from: "wish D", to: ["4 B", "4 D"], tint: "α" },
    ],
  },
);

const cluster = board(
  column([
    row([
      ring(
        "cluster",
        five.map((node, at) =>
          disc(node, {
            tint: "α",
            timer: "again",
            ...(at === 1
              ? { role: "leader", leads: true, icon: "crown", votes: { has: 3, needs: 3 } }
              : { role: "follower, term 1" }),
          }),
        ),
        { height: 260, width: 400 },
      ),
      person("Client", { role: "waiting", nameAt: "below" }),
    ]),
    grid(
      five.map((node) => ({
        head: label(`${node} log`, node, { width: 0.3 }),
        cells: [0, 1, 2, 3].map((at) =>
          cell(`${node} ${at}`, {
            size: "small",
            ...(at > 1 ? { state: "empty" } : { text: `x = ${at}`, tint: "α", state: at ? "pending" : "final" }),
          }),
        ),
      })),
    ),
  ]),
  { description, focus: { on: ["B"], title: "B timed out first" } },
);

const identifiers = board(
  column([
    ring(
      "ring",
      [
        ...[0.02, 0.14, 0.33, 0.62, 0.8].map((turn, at) =>
          pin(turn, 1, disc(five[at] ?? "", { role: at === 1 ? "asks" : "" })),
        ),
        pin(0.86, 1.25, cell("key", { text: "key 54", tint: "β", shape: "pill", size: "small" })),
        stroke(
          "left",
          [
            [0.2, 1.2],
            [0.8, 1.2],
          ],
          { smooth: true, style: "thick", tint: "β" },
        ),
        pin(0.5, 1.33, label("to go", "46 to go", { tint: "β" })),
      ],
      { track: true, reach: 1.35, height: 400 },
    ),
    callout({ on: ["hop"], title: "Every hop halves the distance" }),
  ]),
  {
    description,
    arrows: [
      ...five.map(
        (from, at) =>
          ({ id: `next ${from}`, from, to: five[(at + 1) % 5] ?? "", route: "rim", weight: "thin" }) as const,
      ),
      { id: "hop", from: "B", to: "D", text: "hop 1", tint: "α" },
      { id: "lost hop", from: "D", to: "A", state: "lost" },
    ],
  },
);

const event = (time: number, lane: number) =>
  pin(time, lane, cell(`event ${time}`, { text: `${time}`, shape: "disc", tint: time < 3 ? "α" : "β" }));

const tooEarly: ShownFocus = { on: ["event 4", "event 3"], title: "Received before it was sent", violation: "fault" };

const spaceTime = board(
  column([
    callout(tooEarly),
    lanes(
      "time",
      [
        stroke(
          "cone",
          [
            [0, -0.4],
            [1.5, -0.4],
            [2.5, 1],
            [2.5, 1.4],
            [0, 1.4],
          ],
          { style: "area", tint: "α" },
        ),
        event(1, 0),
        event(2, 1),
        event(3, 2),
        event(4, 0),
        pin([4.5, 7], 1, cell("lease", { text: "lease", tint: "β", state: "context", size: "small" })),
        pin(2, 1.3, label("note", "this event", { tone: "strong" })),
      ],
      {
        heads: ["A", "B", "C"].map((node) => server(node)),
        time: [0, 8],
        now: 6,
        ticks: [0, 4, 8].map((at) => ({ at, text: `${at} ms` })),
      },
    ),
  ]),
  {
    description,
    arrows: [
      { id: "one", from: "event 1", to: "event 2", tint: "α", icon: "envelope", text: "1" },
      { id: "two", from: "event 3", to: "event 4", state: "broken" },
    ],
  },
);

const staleCache: ShownFocus = {
  on: ["cached", "new"],
  title: "The cache keeps the old value",
  text: "Nobody checks the lease.",
  violation: "conflict",
};

const sequence = board(
  lanes(
    "time",
    [
      stroke("asked", [[1, 0]]),
      stroke("set", [[5, 0]]),
      pin(1.5, 1, cell("lease", { text: "lease 1", icon: "ticket", size: "small", state: "discarded" })),
      pin([0, 4], 2, cell("old", { text: "single", tint: "α", state: "context" })),
      pin([4, 8], 2, cell("new", { text: "married", tint: "β" })),
      pin(7, 1, cell("cached", { text: "single", tint: "α" })),
    ],
    {
      heads: [person("A", { role: "reads" }), server("B", { name: "Cache" }), store("C", { name: "Database" })],
      time: [0, 8],
      now: 3,
      down: true,
      cards: true,
    },
  ),
  {
    description,
    focus: staleCache,
    arrows: [
      { id: "get", from: "asked", to: "lease", badge: "1", text: "get" },
      { id: "late", from: "set", to: "cached", state: "refused", tint: "α" },
    ],
  },
);

const icons = ["mask", "shop", "key", "ticket", "flag", "cart", "coin", "card", "parcel", "document"] as const;
const moreIcons = [
  "envelope",
  "camera",
  "bell",
  "eye",
  "sleep",
  "telephone",
  "clock",
  "broom",
  "tick",
  "cross",
] as const;

const cards = board(
  column([
    row([
      server("A", { role: "for “pay Ann”", holds: quorum("A votes", { needs: 3, votes: ["A", "B"], tint: "α" }) }),
      space(0.5),
      server("B", { role: "prepared", holds: quorum("B votes", { needs: 3, votes: ["A", "B", "C"], tint: "β" }) }),
    ]),
    store("C", {
      role: "on disk",
      nameAt: "beside",
      holds: row([
        cell("saved", { text: "saved", sign: "success", tint: "α" }),
        cell("refused", { text: "no", sign: "refusal", state: "empty" }),
        cell("block", { text: "7", shape: "cylinder", size: "narrow", tint: "β" }),
      ]),
    }),
    grid(
      [icons, moreIcons].map((names) => ({
        cells: names.map((icon) => cell(icon, { icon, size: "tiny", state: "unused" })),
      })),
    ),
    plot(
      "drift",
      [
        stroke(
          "curve",
          [
            [0, 0],
            [4, 30],
            [5, 55],
            [10, 60],
          ],
          { tint: "α" },
        ),
        pin(7, 35, label("name", "A's clock", { tint: "α" })),
      ],
      {
        x: [0, 10],
        y: [60, 0],
        height: 110,
        xTicks: [0, 5, 10].map((at) => ({ at, text: `${at} s` })),
        yTicks: [0, 30, 60].map((at) => ({ at, text: `${at}` })),
      },
    ),
  ]),
  { description },
);

export const samples: Readonly<Record<string, Board>> = { ballots, cluster, identifiers, spaceTime, sequence, cards };
