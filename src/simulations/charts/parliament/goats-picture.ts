// The merchant's inquiry of §3.3.4, put to a legislator whose ledger the reader fills by dragging.
import * as kit from "../chart-kit";
import type { Settings } from "./settings";

type Inquiry = Pick<Settings, "inquiry" | "through">;

/** `law` permits the sale, `needs` is how far a ledger must reach to answer, and `shown` are the decrees drawn. */
const stories = {
  plain: { goats: "black", law: 77, needs: 0, shown: [75, 76, 77, 78], asks: "May I buy black goats?" },
  decree: { goats: "black", law: 77, needs: 86, shown: [76, 77, 86, 87], asks: "My inquiry is decree 87. May I buy?" },
  number: { goats: "brown", law: 277, needs: 277, shown: [275, 276, 277, 298], asks: "As of 277 or later, may I buy?" },
  unnumbered: { goats: "brown", law: 277, needs: 0, shown: [275, 276, 277, 298], asks: "May I buy brown goats?" },
} as const;

export function answerTo({ inquiry, through }: Inquiry): "waits" | "stale" | "legal" {
  const { law, needs } = stories[inquiry];
  if (through < needs) return "waits";
  return through < law ? "stale" : "legal";
}

function replyTo(data: Inquiry): string {
  const legal = data.inquiry === "number" ? `Yes, as of decree ${data.through}.` : "Yes, that is legal.";
  return { waits: "Wait, or ask someone else.", stale: "No, that is illegal.", legal }[answerTo(data)];
}

function drawLedger({ inquiry, through }: Inquiry, area: kit.Box): kit.Marks {
  const { goats, law, shown } = stories[inquiry];
  const pitch = area.width / shown.length;
  const top = area.y + 20;
  const height = area.height - 44;
  const stops = shown.map((value, nth) => ({ value, x: area.x + pitch * (nth + 0.5), text: `decree ${value}` }));
  return [
    kit.text({ x: area.x + 3, y: area.y + 8 }, `Στωκμεῐρ’s ledger, complete through ${through}`, { bold: true }),
    stops.map(({ value, x }, nth) => {
      const isKnown = value <= through;
      const hue = value === law ? "teal" : "slate";
      const words = value === law ? `${goats} goats` : inquiry === "decree" && value === 87 ? "inquiry" : "";
      const font = { colour: isKnown ? hue : "muted", align: "middle" } as const;
      const follows = value === (shown[nth - 1] ?? value - 1) + 1;
      const isFollowed = (shown[nth + 1] ?? value + 1) === value + 1;
      const before = follows ? 3 : 9;
      const after = isFollowed ? 3 : 9;
      const middle = x + (before - after) / 2;
      return [
        !follows && kit.text({ x: x - pitch / 2, y: top + height / 2 }, "…", { colour: "muted", align: "middle" }),
        kit.rect(
          { x: x - pitch / 2 + before, y: top, width: pitch - before - after, height },
          isKnown ? { fill: kit.pale(hue, 0.18), stroke: hue, radius: 6 } : { stroke: "grey", dash: [4, 3], radius: 6 },
        ),
        kit.text({ x: middle, y: top + height / 2 - (words ? 8 : 0) }, `${value}`, { ...font, size: 15, bold: true }),
        words !== "" && kit.text({ x: middle, y: top + height / 2 + 9 }, words, { ...font }),
      ];
    }),
    kit.slider(area, {
      label: "The legislator’s ledger",
      parameter: "through",
      stops,
      value: through,
      track: top + height + 13,
    }),
  ];
}

function draw(data: Inquiry, view: kit.Size): kit.Marks {
  const { goats, law, asks } = stories[data.inquiry];
  const width = Math.min(view.width, 480);
  const height = Math.min(view.height, 360);
  const page = { x: (view.width - width) / 2, y: (view.height - height) / 2, width, height };
  const rows = kit.board.bands(page, { farmer: 1, merchant: 1, ledger: 1.8, legislator: 1 }, 4);
  const answer = answerTo(data);
  const news = data.inquiry === "number" ? `legal as of decree ${law}` : "legal now";
  const { message } = kit.board;
  return [
    kit.propMarks(
      message("farmer", { name: "Δωλεφ", face: "curls", text: `${kit.upperFirst(goats)} goats are ${news}.` }),
      rows.farmer,
      {},
    ),
    kit.propMarks(message("merchant", { name: "Σκεεν", face: "short hair", text: asks }), rows.merchant, {}),
    drawLedger(data, rows.ledger),
    kit.propMarks(
      message("legislator", {
        name: "Στωκμεῐρ",
        face: "glasses",
        text: replyTo(data),
        wrong: answer === "stale",
        sign: ({ waits: "waiting", stale: "failure", legal: "success" } as const)[answer],
      }),
      rows.legislator,
      {},
    ),
  ];
}

export const goatsPicture = kit.definePicture<Settings, Inquiry>({
  isFluid: true,
  compute({ inquiry, through }) {
    const shown: readonly number[] = stories[inquiry].shown;
    return { inquiry, through: shown.reduce((nearest, each) => (each <= through ? each : nearest)) };
  },
  headline(data) {
    const { law, needs } = stories[data.inquiry];
    const answer = answerTo(data);
    if (answer === "stale")
      return kit.red(`Decree ${law} has passed, but Σκεεν is told the law as of ${data.through}.`);
    return answer === "waits"
      ? kit.rich`The ledger does not reach ${`${needs}`} yet, so Σκεεν gets no answer instead of a wrong one.`
      : kit.rich`The ledger includes decree ${`${law}`}, so Σκεεν buys the goats.`;
  },
  draw,
  describe: (data) =>
    `Σκεεν asks: “${stories[data.inquiry].asks}” Στωκμεῐρ, whose ledger ends at ${data.through}, replies: “${replyTo(data)}”`,
  table: ({ inquiry }) => ({
    columns: ["Ledger complete through", "Reply"],
    rows: stories[inquiry].shown.map((through) => [`${through}`, replyTo({ inquiry, through })]),
  }),
  watches: (data) => ({
    ledger: { text: `ledger ends\nat ${data.through}` },
    answer: (
      {
        waits: { text: "answer:\n“wait”" },
        stale: { text: "answer:\n“illegal”", tone: "bad" },
        legal: { text: "answer:\n“legal”", tone: "good" },
      } as const
    )[answerTo(data)],
  }),
});
