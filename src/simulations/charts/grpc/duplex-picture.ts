// Three ways to use one bidirectional stream, on one time scale. They differ only in what each side waits for.
import * as kit from "../chart-kit";

const messageCount = 3;
/** In milliseconds. The numbers are ours. */
const writing = 30;
const transit = 30;

const styles = [
  { title: "Ping-pong", clientWaits: true, serverWaits: false },
  { title: "Server waits", clientWaits: false, serverWaits: true },
  { title: "Both at once", clientWaits: false, serverWaits: false },
] as const;

export interface Exchange {
  readonly title: string;
  /** The times at which the messages leave. */
  readonly requests: readonly number[];
  readonly responses: readonly number[];
  /** The time at which the last response arrives. */
  readonly total: number;
}

/** A client that waits needs each response before its next request. A server that waits needs all the requests. */
function exchangeOf({ title, clientWaits, serverWaits }: (typeof styles)[number]): Exchange {
  const period = clientWaits ? 2 * (writing + transit) : writing;
  const requests = Array.from({ length: messageCount }, (_, at) => writing + at * period);
  const responses = requests.reduce<readonly number[]>((sent, request) => {
    const needed = (serverWaits ? Math.max(...requests) : request) + transit;
    return [...sent, Math.max(needed, ...sent) + writing];
  }, []);
  return { title, requests, responses, total: Math.max(...responses) + transit };
}

export const exchanges = (): readonly Exchange[] => styles.map(exchangeOf);

function drawMessage(from: kit.Point, to: kit.Point, nth: number, hue: kit.Hue, size: number): kit.Marks {
  const rotation = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const label = { x: from.x - Math.sign(to.x - from.x) * size * 0.7, y: from.y };
  return [
    kit.line(from, kit.lerpPoint(from, to, 0.95), { stroke: hue, weight: 2 }),
    kit.path("M0 0l-9-4.5v9z", { ...to, rotation, fill: hue }),
    kit.text(label, String(nth + 1), { size, bold: true, colour: hue, align: "middle" }),
  ];
}

function draw(all: readonly Exchange[], view: kit.ChartView): kit.Marks {
  const size = view.width < 400 ? 12 : kit.isNarrow(view) ? 13 : 14;
  const width = Math.min(view.width, 720) / all.length;
  const top = size * 3.4;
  const toY = kit.linearScale(0, Math.max(...all.map(({ total }) => total)), top, view.height - size * 3.8);
  const panels = all.map(({ title, requests, responses, total }, at) => {
    const middle = view.width / 2 + (at - (all.length - 1) / 2) * width;
    const sides = [
      { name: "Client", hue: "blue", x: middle - width * 0.27, sent: requests },
      { name: "Server", hue: "orange", x: middle + width * 0.27, sent: responses },
    ] as const;
    const heading = { size: size + 1, bold: true, colour: "bright", align: "middle" } as const;
    return [
      kit.text({ x: middle, y: size * 0.8 }, title, heading),
      sides.map(({ name, hue, x, sent }) => [
        kit.text({ x, y: top - size * 0.8 }, name, { size, colour: hue, align: "middle" }),
        kit.line({ x, y: top }, { x, y: toY(total) }, { stroke: kit.pale(hue, 0.5), weight: 2 }),
        sent.map((time, nth) =>
          drawMessage({ x, y: toY(time) }, { x: 2 * middle - x, y: toY(time + transit) }, nth, hue, size),
        ),
      ]),
      kit.text({ x: middle, y: toY(total) + size * 1.1 }, `${total} ms`, heading),
    ];
  });
  const note = `A message takes ${writing} ms to write and ${transit} ms to travel.`;
  return [
    panels,
    kit.text({ x: view.width / 2, y: view.height - size * 0.8 }, note, { size, colour: "muted", align: "middle" }),
  ];
}

export const duplexPicture = kit.definePicture<unknown, readonly Exchange[]>({
  isFluid: true,
  ignoresSettings: true,
  compute: exchanges,
  headline: () =>
    kit.rich`If neither side waits, ${kit.blue("requests")} and ${kit.orange("responses")} cross in flight.`,
  draw,
  describe: (all) =>
    `${messageCount} messages go each way. ${all.map(({ title, total }) => `${title}: ${total} ms.`).join(" ")}`,
  table: (all) => ({
    columns: ["Style", "Requests leave (ms)", "Responses leave (ms)", "Finished (ms)"],
    rows: all.map(({ title, requests, responses, total }) => [title, requests.join(", "), responses.join(", "), total]),
  }),
});
