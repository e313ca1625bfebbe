// The nodes of one run as a field of dots, from a divided start to the round in which they first agree.
import * as kit from "../chart-kit";
import { type Settings, setUpTrial } from "./run-protocol";
import { runSnowProtocol } from "./snow";

/** The preferences of the correct nodes after one round. */
interface Frame {
  readonly round: number;
  readonly colours: readonly number[];
}

interface Tipping {
  /** Only the first, until the reader has started the run. */
  readonly frames: readonly Frame[];
  readonly hasRun: boolean;
}

const frameCount = 6;
const orangeIn = ({ colours }: Frame): number => colours.filter((colour) => colour === 1).length;
const isUnanimous = ({ colours }: Frame): boolean => colours.every((colour) => colour === colours[0]);

/** Always runs Slush, the simplest protocol of the family, which stops as soon as the nodes agree. */
function framesOfRun(settings: Settings, seed: number): readonly Frame[] {
  const choose = kit.seededChoose(seed);
  const frames: Frame[] = [];
  runSnowProtocol(setUpTrial({ ...settings, method: "slush" }, choose), choose, (colours) =>
    frames.push({ round: frames.length, colours }),
  );
  const rounds = Array.from({ length: frameCount }, (_, at) =>
    Math.round((at * (frames.length - 1)) / (frameCount - 1)),
  );
  return frames.filter(({ round }) => rounds.includes(round));
}

function draw({ frames, hasRun }: Tipping, view: kit.PictureView<Tipping>): kit.Marks {
  const columns = !hasRun ? 1 : view.width < view.height ? 2 : 3;
  const width = view.width / columns;
  const height = hasRun ? view.height / (frameCount / columns) : view.height;
  const side = Math.min(width - 24, height - 44);
  return frames.map((frame, at) => {
    const { round, colours } = frame;
    const perRow = Math.ceil(Math.sqrt(colours.length)) || 1;
    const pitch = side / perRow;
    const centres = colours.map((_, node) => ({
      x: ((node % perRow) + 0.5) * pitch,
      y: 28 + (Math.floor(node / perRow) + 0.5) * pitch,
    }));
    const tally = kit.rich`${kit.blue(`${colours.length - orangeIn(frame)}`)} : ${kit.orange(`${orangeIn(frame)}`)}`;
    return kit.group(
      [
        kit.text({ x: side / 2, y: 13 }, kit.rich`${round === 0 ? "Start" : `Round ${round}`}, ${tally}`, {
          size: kit.fontSizes(view).small,
          align: "middle",
        }),
        (["blue", "orange"] as const).map((fill, colour) =>
          kit.dots(
            centres.filter((_, node) => colours[node] === colour),
            pitch * 0.4,
            fill,
          ),
        ),
      ],
      {
        x: (at % columns) * width + (width - side) / 2,
        y: Math.floor(at / columns) * height,
        opacity: kit.phase(view.progress, (at - 1) / frameCount, at / frameCount),
      },
    );
  });
}

export const tippingPicture = kit.definePicture<Settings, Tipping>({
  motion: { change: 2400 },
  compute: (settings, seed, { text: moves }) => ({
    frames: framesOfRun(settings, seed).slice(0, moves === "" ? 1 : frameCount),
    hasRun: moves !== "",
  }),
  next: ({ hasRun }) => (hasRun ? undefined : { label: "Start polling", move: "." }),
  draw,
  headline({ frames, hasRun }) {
    const last = frames.at(-1) ?? { round: 0, colours: [] };
    if (!hasRun)
      return kit.rich`Each of these ${kit.formatCount(last.colours.length, "node")} prefers ${kit.blue("blue")} or ${kit.orange("orange")}.`;
    const outcome = isUnanimous(last) ? `all ${last.colours.length} agree` : "they still disagree";
    return kit.rich`Each node polls a few random peers and follows a clear majority. With no leader, ${outcome} after ${kit.formatCount(last.round, "round")}.`;
  },
  describe: ({ frames }) =>
    frames
      .map((frame) => `After round ${frame.round}, ${orangeIn(frame)} of ${frame.colours.length} nodes prefer orange.`)
      .join(" "),
  table: ({ frames }) => ({
    columns: ["Round", "Blue", "Orange"],
    rows: frames.map((frame) => [frame.round, frame.colours.length - orangeIn(frame), orangeIn(frame)]),
  }),
});
