// The papers on which a decision rests: the reports that a new primary has collected, each with a seal for every signed
// vote, or the replies that the client has.
import {
  type Area,
  draw,
  ellipse,
  formatCount,
  type IllustrationPart,
  joinList,
  type Mark,
  type NodeId,
  type Pin,
  type View,
} from "../lab-kit";
import { quorumSize } from "./protocol";
import { client, type PbftTypes, primaryOf, requestName, resultName } from "./state";
import { votersAt } from "./voters";

type Facts = View<PbftTypes>;

interface Paper {
  readonly id: string;
  readonly heading: string;
  readonly claim: string;
  readonly tint: string | undefined;
  /** The signer of each seal, or undefined for a missing signature. */
  readonly seals: readonly (NodeId | undefined)[];
  readonly isRefused: boolean;
}

interface Evidence {
  readonly title: string;
  readonly papers: readonly Paper[];
}

function reportsIn(view: Facts): Evidence | undefined {
  const reports = view.steps.flatMap(({ index, node, kind, envelope, sent }) =>
    [...(kind === "deliver" && envelope ? [envelope] : []), ...sent].flatMap(({ from, message }) =>
      message.type === "ViewChange" && node === primaryOf(message.view, view.nodes) ? { ...message, from, index } : [],
    ),
  );
  if (reports.every((report) => report.from === primaryOf(report.view, view.nodes))) return undefined;
  const latest = Math.max(...reports.map((report) => report.view));
  const newView = view.steps.find(({ sent }) =>
    sent.some(({ message }) => message.type === "NewView" && message.view === latest),
  );
  const papers = view.nodes.flatMap((from): readonly Paper[] => {
    const report = reports.find((one) => one.from === from && one.view === latest);
    if (!report) return [];
    const { prepared } = report;
    const isRefused = prepared?.proof === false && view.rules.proof;
    const isLate = newView !== undefined && report.index > newView.index;
    const signers = prepared?.proof ? votersAt(from, "Prepare", prepared, view) : [];
    return [
      {
        id: `${from} report`,
        heading: isRefused ? `${from}: refused` : isLate ? `${from}: too late` : `${from} prepared`,
        claim: prepared ? requestName(prepared.operation) : "nothing",
        tint: isLate ? undefined : prepared?.operation,
        seals: Array.from({ length: prepared ? quorumSize(view) : 0 }, (_, at) => signers[at]),
        isRefused,
      },
    ];
  });
  return { title: `Reports that ${primaryOf(latest, view.nodes)} holds for view ${latest}`, papers };
}

/** Returns the replies that the client has received, up to the one that convinced it. */
function repliesIn({ steps, states }: Facts): Evidence | undefined {
  const state = states[client];
  const replies = new Map(
    steps.flatMap(({ envelope, message, before }) => {
      const earlier = before[client];
      const isWaiting = earlier?.role === "client" && earlier.result === null;
      return envelope && message?.type === "Reply" && isWaiting ? [[envelope.from, message.result] as const] : [];
    }),
  );
  if (state?.role !== "client" || replies.size === 0) return undefined;
  const papers = [...replies].map(([from, result]): Paper => {
    const isRefused = state.result !== null && result !== state.result;
    return {
      id: `${from} reply`,
      heading: isRefused ? `${from}: ignored` : `${from} replies`,
      claim: resultName(result),
      tint: result,
      seals: [from],
      isRefused,
    };
  });
  const matching = papers.filter(({ isRefused }) => !isRefused).length;
  const title =
    state.result === null
      ? "Replies that the client holds"
      : `The client accepts the word of ${formatCount(matching, "replica")}`;
  return { title, papers };
}

const page = { x: 0, y: 0, width: 450, height: 100 };
const { heading: titleBand, desk } = draw.bands(page, { heading: 24, desk: 72, margin: 4 });
const PAPER = { width: 104, gap: 10, fold: 10 };
const SEAL = { radius: 12, pitch: 29, y: 56 };

function drawPaper({ id, heading, claim, tint, seals, isRefused }: Paper, area: Area): Pin {
  const { width, height } = area;
  const x = width / 2;
  const outline = `M1 1H${width - PAPER.fold - 1}l${PAPER.fold} ${PAPER.fold}V${height - 1}H1z`;
  const stamps = seals.flatMap((signer, at): readonly IllustrationPart[] => {
    const centre = { x: x + SEAL.pitch * (at - (seals.length - 1) / 2), y: SEAL.y };
    const d = ellipse(0, 0, SEAL.radius);
    return signer === undefined
      ? [{ ...centre, d, hue: isRefused ? "muted" : "red", weight: 1.4, dotted: true }]
      : [
          { ...centre, d, tint },
          { ...centre, text: signer, short: signer.slice(1), size: 13, hue: "paper" },
        ];
  });
  const signed =
    seals.length === 0 ? "" : `, signed by ${joinList(seals.flatMap((signer) => signer ?? [])) || "nobody"}`;
  return draw.sketch(id, area, `${heading} “${claim}”${signed}.`, [
    { d: outline, hue: isRefused ? "green" : "yellow", share: 0.1 },
    { d: outline, hue: isRefused ? "green" : "grey", weight: isRefused ? 2 : 1.2 },
    {
      text: heading,
      short: heading.slice(0, 2),
      x,
      y: 12,
      size: 14,
      ...(isRefused ? { hue: "green" } : { light: true }),
    },
    { text: claim, x, y: 32, size: 15, tint },
    ...stamps,
  ]);
}

/** Returns undefined if the run never has any papers. In play, the messages need the room. */
export function evidenceMark(view: Facts): Mark | undefined {
  const hasPapers = view.whole.steps.some(({ message }) => message?.type === "ViewChange" || message?.type === "Reply");
  if (view.live || !hasPapers) return undefined;
  const { title = "", papers = [] } = repliesIn(view) ?? reportsIn(view) ?? {};
  const pitch = PAPER.width + PAPER.gap;
  const left = (desk.width - papers.length * pitch + PAPER.gap) / 2;
  const items = [
    papers.length > 0 &&
      draw.sketch("evidence title", titleBand, `${title}.`, [
        { text: title, x: titleBand.width / 2, y: titleBand.height / 2, size: 14 },
      ]),
    ...papers.flatMap((paper, at) => {
      const x = left + at * pitch;
      const shield = draw.sign(`${paper.id} refusal`, { icon: "shield" });
      const badge = paper.isRefused && draw.box(x + PAPER.width - 16, desk.y + desk.height - 46, 26, 26, shield);
      return [drawPaper(paper, { ...desk, x, width: PAPER.width }), badge];
    }),
  ];
  return draw.plot("evidence", items, { x: [0, page.width], y: [0, page.height], width: 520, height: 125 });
}
