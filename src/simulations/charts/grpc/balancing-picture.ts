// Where one client's calls end up, with the 13 servers of the post “gRPC on HTTP/2”. A call stays on its connection.
import * as kit from "../chart-kit";

const serverCount = 13;
const callCount = 26;

const policies = [
  { title: "pick_first, the default: one connection", connections: 1 },
  { title: "round_robin: a connection to each address", connections: serverCount },
] as const;

export interface Spread {
  readonly title: string;
  /** The number of calls that each server receives. */
  readonly calls: readonly number[];
}

export const spreads = (): readonly Spread[] =>
  policies.map(({ title, connections }) => {
    const targets = Array.from({ length: callCount }, (_, call) => call % connections);
    const calls = Array.from({ length: serverCount }, (_, server) => targets.filter((each) => each === server).length);
    return { title, calls };
  });

function drawSpread({ title, calls }: Spread, area: kit.Box, size: number): kit.Marks {
  const pitch = area.width / calls.length;
  const client = { x: area.x + area.width / 2 - size * 5, y: area.y + size * 2.2, width: size * 10, height: size * 2 };
  const top = area.y + area.height - size * 4.6;
  const servers = calls.map((count, at) => {
    const x = area.x + (at + 0.5) * pitch;
    const from = { x: area.x + area.width / 2, y: client.y + client.height };
    const box = { x: x - pitch / 2 + 2, y: top, width: pitch - 4, height: size * 2.2 };
    return [
      count > 0 && kit.line(from, { x, y: top }, { stroke: "blue", weight: Math.sqrt(count) }),
      kit.rect(box, {
        fill: kit.pale("orange", count > 0 ? 0.15 + (0.5 * count) / callCount : 0),
        stroke: "orange",
        radius: 4,
      }),
      kit.text({ x, y: top + size * 1.1 }, String(count), { size, bold: count > 0, align: "middle" }),
    ];
  });
  return [
    kit.text({ x: area.x + 2, y: area.y + size }, title, { size: size + 1, bold: true, colour: "bright" }),
    servers,
    kit.labelledBar(client, "blue", [`Client: ${callCount} calls`], size),
    kit.text({ x: area.x + area.width / 2, y: top + size * 3.1 }, "calls that each server receives", {
      size,
      colour: "muted",
      align: "middle",
    }),
  ];
}

function draw(all: readonly Spread[], view: kit.ChartView): kit.Marks {
  const size = view.width < 400 ? 12 : 14;
  const width = Math.min(view.width, 620);
  const height = Math.min(view.height / all.length, 240);
  return all.map((spread, at) =>
    drawSpread(spread, { x: (view.width - width) / 2, y: at * height, width, height }, size),
  );
}

export const balancingPicture = kit.definePicture<unknown, readonly Spread[]>({
  isFluid: true,
  ignoresSettings: true,
  compute: spreads,
  headline: () => kit.rich`Calls can spread only as widely as ${kit.blue("the connections")} do.`,
  draw,
  describe: (all) =>
    all
      .map(({ title, calls }) => `${title}. The busiest server gets ${Math.max(...calls)} of ${callCount} calls.`)
      .join(" "),
  table: (all) => ({
    columns: ["Policy", "Calls for each server"],
    rows: all.map(({ title, calls }) => [title, calls.join(", ")]),
  }),
});
