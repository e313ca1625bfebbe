// Five election timeouts (§5.2). A server stands if its own runs out before any request for its vote arrives.
import * as kit from "../chart-kit";
import { clusterOf, fiveServers, holdElection, serversWith } from "./cluster";
import { drawCard, drawChoices, drawCrown, labelSize } from "./log-marks";
import type { Settings } from "./settings";

/** In milliseconds, as are all times here. */
const range = { min: 150, max: 300 };
const requestDelay = 10;

const draws: Readonly<Record<Settings["timeouts"], readonly number[]>> = {
  equal: fiveServers.map(() => range.min),
  random: [245, 165, 290, 210, 265],
};

interface Row {
  readonly id: string;
  readonly timeout: number;
  readonly stands: boolean;
  readonly votedFor: string | null;
}

interface Data extends Pick<Settings, "timeouts"> {
  readonly rows: readonly Row[];
  /** When the first candidate's requests arrive. */
  readonly arrival: number;
  readonly winner: string | undefined;
}

export function timeoutRace({ timeouts }: Pick<Settings, "timeouts">): Data {
  const times = draws[timeouts];
  const earliest = Math.min(...times);
  const arrival = earliest + requestDelay;
  const first = fiveServers[times.indexOf(earliest)] ?? "";
  const cluster = clusterOf(fiveServers.length);
  const servers = { ...serversWith([], cluster) };
  const candidates = fiveServers.filter((_, nth) => (times[nth] ?? Infinity) < arrival);
  // The rivals stand before any request has been delivered.
  for (const id of candidates) if (id !== first) servers[id] = holdElection(cluster, {}, id).outcome.server;
  const { outcome, others } = holdElection(cluster, servers, first);
  const rows = fiveServers.map((id, nth) => ({
    id,
    timeout: times[nth] ?? 0,
    stands: candidates.includes(id),
    votedFor: (others[id] ?? outcome.server).votedFor,
  }));
  return { timeouts, rows, arrival, winner: outcome.server.role === "leader" ? first : undefined };
}

const voteOf = ({ id, votedFor }: Row): string => `votes for ${votedFor === id ? "itself" : votedFor}`;

/** In pixels. `name` is the column of the servers' names and the crown, and `inset` the gap before a text. */
const layout = { widthMax: 520, head: 24, foot: 44, pitchMax: 54, name: 50, crown: 36, bar: 22, inset: 6 };
/** The width of the column of votes, in multiples of the font size. */
const voteColumn = 7.6;

/** Returns the longest wording of a timeout that fits in a bar of this width. */
function timeoutLabel(timeout: number, width: number, size: number): string | undefined {
  const room = { x: 0, y: 0, width, height: layout.bar };
  const wordings = [`timeout ${timeout} ms`, `${timeout} ms`, `${timeout}`];
  const spots = wordings.map((text) => ({ ...room, text, width: kit.measureText(text, { size }) }));
  return kit.placeLabel(spots, kit.spaceAmong([], room))?.text;
}

function draw({ timeouts, rows, arrival, winner }: Data, view: kit.Size): kit.Marks {
  const size = labelSize(view);
  const width = Math.min(view.width - 4, layout.widthMax);
  const left = (view.width - width) / 2;
  const pitch = Math.min((view.height - layout.head - layout.foot) / rows.length, layout.pitchMax);
  const top = (view.height - layout.foot + layout.head - pitch * rows.length) / 2;
  const bottom = top + pitch * rows.length;
  const noteX = left + width - voteColumn * size;
  const xOf = kit.linearScale(0, range.max, left + layout.name, noteX - 8);
  // Every label must fit the shortest bar, so that none crosses the line of the requests.
  const labelWidth = xOf(range.min) - xOf(0) - layout.inset;
  const choices = (["equal", "random"] as const).map((id) => ({
    lines: [id === "equal" ? "equal timeouts" : `random, ${range.min}–${range.max} ms`],
    label: `${kit.upperFirst(id)} timeouts`,
    sets: { timeouts: id },
    isChosen: id === timeouts,
  }));
  return [
    rows.map((row, nth) => {
      const card = { x: left, y: top + nth * pitch, width, height: pitch * 0.88 };
      const { y } = kit.centreOf(card);
      const hue = row.stands ? "orange" : "blue";
      const bar = { x: xOf(0), y: y - layout.bar / 2, width: xOf(row.timeout) - xOf(0), height: layout.bar };
      const label = timeoutLabel(row.timeout, labelWidth, size);
      return [
        drawCard(card),
        kit.text({ x: left + layout.inset, y }, row.id, { size, bold: true }),
        row.id === winner && drawCrown({ x: left + layout.crown, y }),
        kit.rect(bar, { fill: kit.pale(hue, 0.17), stroke: hue, radius: 4 }),
        label !== undefined && kit.text({ x: bar.x + layout.inset, y }, label, { size, colour: hue }),
        kit.text({ x: noteX, y }, voteOf(row), { size, bold: row.stands }),
      ];
    }),
    kit.line({ x: xOf(arrival), y: top - 4 }, { x: xOf(arrival), y: bottom - 4 }, { stroke: "ink", dash: [4, 3] }),
    kit.text({ x: xOf(arrival), y: top - 14 }, `requests for votes arrive, at ${arrival} ms`, {
      size,
      align: "middle",
    }),
    drawChoices(choices, { x: left, y: bottom + 6, width, height: layout.foot - 10 }, size),
  ];
}

const summaryOf = ({ rows, winner }: Data): string =>
  winner === undefined
    ? `All ${rows.filter(({ stands }) => stands).length} servers stand at once, so nobody gets a majority.`
    : `${winner} times out first, and wins while the others are still waiting.`;

export const timeoutsPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: timeoutRace,
  headline: (data) => kit.rich`${summaryOf(data)}`,
  draw,
  describe: (data) =>
    `The timeouts are ${kit.joinList(data.rows.map(({ timeout }) => `${timeout}`))} ms. ${summaryOf(data)}`,
  table: ({ rows }) => ({
    columns: ["Server", "Timeout (ms)", "Votes for"],
    rows: rows.map(({ id, timeout, votedFor }) => [id, `${timeout}`, votedFor ?? "nobody"]),
  }),
});
