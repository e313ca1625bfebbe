// Figure 1 with a column for each priest and a frame around one ballot. MaxVote is an arrow up a column to the nearest
// vote.
import * as kit from "../chart-kit";
import { ballotWatches, setText, voteText } from "./ballot-watches";
import { type Ballot, ballotsUnder, conditionsOn, contradictedBy, figureLength, isSuccessful } from "./ballots";
import { maxVote, priests, quorumCode } from "./ballots";
import type { Settings } from "./settings";

interface Data extends Pick<Settings, "show" | "suppose"> {
  readonly ballots: readonly Ballot[];
  readonly framed: Ballot;
}

const hues = { α: "purple", β: "teal" } as const;
const decreeSpan = ({ dec }: Ballot): kit.RichText => kit.styled(dec, { colour: hues[dec] });

interface Layout {
  readonly area: kit.Box;
  /** The width of a priest's column, and the height of a ballot's row. */
  readonly pitch: number;
  readonly row: number;
  readonly size: number;
  /** The width of everything to the left of the priests. */
  readonly indent: number;
  /** The top of the row of MaxVotes. */
  readonly foot: number;
  readonly hasSentences: boolean;
  readonly xOf: (priest: string) => number;
  readonly yOf: (ballot: Ballot) => number;
}

const headHeight = 26;

function layOut({ ballots, show }: Data, view: kit.Size): Layout {
  const width = Math.min(view.width - 4, 520);
  const hasSentences = view.height >= 330;
  const notes = hasSentences && show !== "lemma" ? 72 : 26;
  const rows = Math.max(ballots.length, figureLength);
  const row = Math.min((view.height - headHeight - notes) / (rows + 0.85), 46);
  const height = headHeight + row * (rows + 0.85) + notes;
  const area = { x: (view.width - width) / 2, y: (view.height - height) / 2, width, height };
  const indent = Math.max(width * 0.3, 116);
  const pitch = (width - indent) / priests.length;
  const top = area.y + headHeight;
  return {
    area,
    pitch,
    row,
    indent,
    hasSentences,
    size: row < 34 ? 14 : 16,
    foot: top + row * rows,
    xOf: (priest) => area.x + indent + pitch * (priests.indexOf(priest) + 0.42),
    // Without B1, two ballots have the same number.
    yOf: ({ bal, dec }) => top + row * (ballots.findIndex((each) => each.bal === bal && each.dec === dec) + 0.5),
  };
}

const voteBox = (priest: string, ballot: Ballot, { xOf, yOf, pitch, row }: Layout): kit.Box =>
  kit.toBox({ x: xOf(priest), y: yOf(ballot), width: Math.min(pitch * 0.52, 32), height: Math.min(row * 0.66, 28) });

const columnBox = (priest: string, { area, xOf, pitch, foot, row }: Layout): kit.Box => ({
  x: xOf(priest) - pitch * 0.42 + 1.5,
  y: area.y + 1,
  width: pitch - 3,
  height: foot + row * 0.85 - area.y - 1,
});

function drawColumns({ framed }: Data, layout: Layout): kit.Marks {
  const { area, xOf, size, indent } = layout;
  const y = area.y + headHeight / 2 + 1;
  const small = { colour: "muted", align: "middle" } as const;
  return [
    kit.text({ x: area.x + indent * 0.42, y }, "#", small),
    kit.text({ x: area.x + indent * 0.76, y }, "decree", small),
    priests.map((priest) => {
      const isMember = framed.qrm.includes(priest);
      const look = { fill: kit.pale("ink", isMember ? 0.07 : 0.02), stroke: kit.pale("ink", isMember ? 0.2 : 0.07) };
      return [
        kit.rect(columnBox(priest, layout), { ...look, radius: 8 }),
        kit.text({ x: xOf(priest), y }, priest, {
          size,
          bold: true,
          colour: isMember ? "ink" : "muted",
          align: "middle",
        }),
      ];
    }),
  ];
}

const showsSearch = ({ show }: Data): boolean => show !== "parts" && show !== "quorum";

/** Returns the words under a ballot's number, and the sign that replaces them in a low row. */
function tagOf(ballot: Ballot, ballots: readonly Ballot[]) {
  if (ballot.isSupposed && !conditionsOn(ballot, ballots).obeysB3)
    return { words: "breaks B3", sign: "✗", colour: "red" } as const;
  if (!isSuccessful(ballot)) return undefined;
  const hasRival = ballots.some((other) => isSuccessful(other) && other.dec !== ballot.dec);
  return { words: "successful", sign: "✓", colour: hasRival ? "red" : "green" } as const;
}

function drawBallot(ballot: Ballot, data: Data, layout: Layout): kit.Marks {
  const { ballots, framed, show } = data;
  const { area, indent, xOf, yOf, size, row } = layout;
  const hue = hues[ballot.dec];
  const isSearched = showsSearch(data);
  const isSource = isSearched && ballot.bal === maxVote(framed.bal, framed.qrm, ballots)?.bal;
  const isB = ballot.bal === ballots.find(isSuccessful)?.bal;
  const isC = ballot.bal === framed.bal && contradictedBy(framed, ballots) !== undefined;
  const name = show !== "lemma" ? "" : isB ? "B = " : isC ? "C = " : "";
  const tag = tagOf(ballot, ballots);
  const hasTag = tag !== undefined && row >= 34;
  const y = yOf(ballot) - (hasTag ? 6 : 0);
  const number = `${name}${ballot.bal}${ballot.isSupposed ? "?" : ""}`;
  const dash = ballot.isSupposed && ([3, 3] as const);
  const marks = [
    dash &&
      kit.rect(
        { x: area.x + 24, y: yOf(ballot) - row / 2 + 2, width: area.width - 26, height: row - 4 },
        { stroke: "grey", dash, radius: 8 },
      ),
    kit.text({ x: area.x + indent * (name ? 0.44 : 0.42), y }, number, {
      size: name ? 14 : size,
      bold: true,
      align: "middle",
    }),
    kit.text({ x: area.x + indent * 0.76, y }, ballot.dec, {
      size: size + 2,
      bold: true,
      colour: hue,
      align: "middle",
    }),
    tag &&
      kit.text(
        hasTag ? { x: area.x + indent * 0.58, y: y + 16 } : { x: area.x + indent * 0.91, y },
        hasTag ? tag.words : tag.sign,
        { bold: true, colour: tag.colour, align: "middle" },
      ),
    ballot.qrm.map((priest) => {
      const hasVoted = ballot.vot.includes(priest);
      const isMember = framed.qrm.includes(priest);
      const isFilled = hasVoted && isSource && isMember;
      const colour = isFilled ? "paper" : hasVoted ? hue : "muted";
      const fill = isFilled ? hue : kit.pale(hue, 0.15);
      return kit.group(
        [
          hasVoted && kit.rect(voteBox(priest, ballot, layout), { fill, stroke: hue, weight: 1.5, radius: 5 }),
          kit.text({ x: xOf(priest), y: yOf(ballot) }, priest, { size, bold: hasVoted, colour, align: "middle" }),
        ],
        { opacity: isMember || !isSearched ? 1 : 0.6 },
      );
    }),
  ];
  return kit.group(marks, { opacity: isSearched && ballot.bal > framed.bal ? 0.4 : 1 });
}

/** Shades the ballots in which a member of the quorum has promised not to vote. */
function drawPromise(priest: string, { ballots, framed, suppose }: Data, layout: Layout): kit.Marks {
  const reported = maxVote(framed.bal, [priest], suppose === "late" ? ballotsUnder("nothing", "printed") : ballots);
  const barred = ballots.filter(({ bal }) => bal > (reported?.bal ?? -Infinity) && bal < framed.bal);
  const [first] = barred;
  if (!first) return undefined;
  const { xOf, yOf, row, pitch } = layout;
  const width = Math.min(pitch * 0.52, 32) + 7;
  const box = { x: xOf(priest) - width / 2, y: yOf(first) - row / 2 + 2, width, height: row * barred.length - 5 };
  const hue = barred.some(({ vot }) => vot.includes(priest)) ? "red" : "yellow";
  return kit.rect(box, { fill: kit.pale(hue, 0.22), stroke: hue, dash: [3, 3], radius: 6 });
}

function drawSearch(priest: string, { ballots, framed, show }: Data, layout: Layout): kit.Marks {
  const { xOf, yOf, pitch, foot, row, area } = layout;
  const cast = maxVote(framed.bal, [priest], ballots);
  const hue = cast ? hues[cast.dec] : "grey";
  const isMax = cast !== undefined && cast === maxVote(framed.bal, framed.qrm, ballots);
  const from = xOf(priest) + voteBox(priest, framed, layout).width / 2;
  const rise = `M${from} ${yOf(framed)}H${xOf(priest) + pitch * 0.48 - 5}q5 0 5 -5`;
  const at = { x: xOf(priest) + pitch * 0.08, y: foot + row * 0.44 };
  return [
    cast
      ? [
          kit.path(`${rise}V${yOf(cast) + 4}q0 -4 -4 -4`, { stroke: hue, weight: 2 }),
          kit.path(`M${from} ${yOf(cast)}l7 -4.5v9z`, { fill: hue }),
        ]
      : kit.path(`${rise}V${area.y + headHeight}m-3 0h6`, { stroke: hue, weight: 1.5, dash: [3, 3] }),
    isMax && kit.rect(kit.toBox({ ...at, width: Math.min(pitch - 5, 50), height: 20 }), { fill: hue, radius: 5 }),
    kit.text(at, cast || show !== "votes" ? voteText(cast) : "none", {
      size: pitch < 48 ? 12 : 13,
      bold: cast !== undefined,
      colour: isMax ? "paper" : cast ? hue : "muted",
      align: "middle",
    }),
  ];
}

/** Says whether a member of the framed ballot's quorum has voted in it, or else counts him. */
function drawTally(priest: string, { framed, show }: Data, { xOf, pitch, foot, row }: Layout): kit.Mark {
  const hasVoted = framed.vot.includes(priest);
  const words = show === "quorum" ? `${framed.qrm.indexOf(priest) + 1}` : hasVoted ? "yes" : "no";
  const colour = show === "parts" && hasVoted ? "green" : "ink";
  return kit.text({ x: xOf(priest) + pitch * 0.08, y: foot + row * 0.44 }, words, {
    bold: true,
    colour,
    align: "middle",
  });
}

/** Returns the key to the marks, for the views that test no condition. */
function keyOf({ ballots, framed, show }: Data): string | undefined {
  if (show === "parts") return "A row lists a quorum. Boxes mark those who voted.";
  if (show === "promises") return "Shading marks a promise not to vote.";
  if (show !== "lemma") return undefined;
  return ballots.some(({ isSupposed }) => isSupposed)
    ? "The dashed ballot is only supposed."
    : `The arrows find each latest vote below ${framed.bal}.`;
}

function drawConditions(data: Data, { area, foot, row, hasSentences }: Layout): kit.Marks {
  const { ballots, framed, show } = data;
  const top = foot + row * 0.85 + 16;
  const key = keyOf(data);
  if (key)
    return kit.paragraph({ x: area.x + area.width / 2, y: top }, key, area.width, { colour: "muted", align: "middle" })
      .marks;
  const { isUnique, missed, source, obeysB3 } = conditionsOn(framed, ballots);
  const latest = show === "search" ? `MaxVote(${framed.bal}, ${setText(framed.qrm)}, ℬ)` : "The latest earlier vote";
  const lines: readonly (readonly [boolean, kit.RichText])[] = [
    [isUnique, `${isUnique ? "No other" : "Another"} ballot is numbered ${framed.bal}.`],
    [!missed, missed ? `Its quorum misses ballot ${missed.bal}’s.` : "Its quorum overlaps every other quorum."],
    [obeysB3, source ? kit.rich`${latest} is for ${decreeSpan(source)}.` : "There is no earlier vote to copy."],
  ];
  return lines.slice(0, show === "quorum" ? 2 : 3).map(([holds, words], nth) => {
    const at = hasSentences
      ? { x: area.x + 4, y: top + nth * 22 }
      : { x: area.x + area.width / 2 - 95 + nth * 76, y: top };
    return [
      kit.text(at, `${holds ? "✓" : "✗"} B${nth + 1}`, { bold: true, colour: holds ? "green" : "red" }),
      hasSentences && kit.text({ ...at, x: at.x + 42 }, words, { colour: holds ? "ink" : "red" }),
    ];
  });
}

function drawFrame({ ballots, framed }: Data, { area, yOf, row, indent }: Layout): kit.Marks {
  const knob = { x: area.x + 11, y: yOf(framed) };
  return [
    kit.rect({ x: knob.x, y: knob.y - row / 2 + 1, width: area.width - 10, height: row - 2 }, frameLook),
    kit.circle(knob, 10, { ...frameLook, fill: "paper", weight: 2 }),
    kit.path("M-3.5 -2l3.5 -3.5l3.5 3.5M-3.5 2l3.5 3.5l3.5 -3.5", { ...knob, stroke: "orange", weight: 1.5 }),
    kit.slider(
      { x: area.x, y: area.y + headHeight, width: indent, height: row * ballots.length },
      {
        label: "Framed ballot",
        parameter: "ballot",
        stops: ballots
          .filter(({ bal }, at) => bal !== ballots[at + 1]?.bal)
          .map((ballot) => ({ value: ballot.bal, x: yOf(ballot), text: `ballot ${ballot.bal}` })),
        value: framed.bal,
        isUpright: true,
      },
    ),
  ];
}

const frameLook = { stroke: "orange", weight: 1.5, radius: 9 } as const;

/** Only the last ballot's quorum can change, because later ballots have relied on the others. */
function drawTargets({ ballots, framed, show, suppose }: Data, layout: Layout): kit.Marks {
  const late = ballots.find(({ bal }) => bal === 14);
  if (show === "promises" && late) {
    const isLate = suppose === "late";
    const label = isLate ? "Take back Δ’s vote in ballot 14" : "Let Δ vote in ballot 14";
    return kit.settingTarget("late", voteBox("Δ", late, layout), label, { suppose: isLate ? "nothing" : "late" });
  }
  if (framed.bal !== ballots.at(-1)?.bal || ballots.length < figureLength) return undefined;
  return priests.map((priest) => {
    const toggled = priests.filter((each) => framed.qrm.includes(each) !== (each === priest));
    const label = framed.qrm.includes(priest) ? `Take ${priest} out of the quorum` : `Add ${priest} to the quorum`;
    const quorum = quorumCode(toggled.length > 0 ? toggled : framed.qrm);
    return kit.settingTarget(`priest ${priest}`, columnBox(priest, layout), label, { quorum });
  });
}

function draw(data: Data, view: kit.Size): kit.Marks {
  const { ballots, framed, show } = data;
  const layout = layOut(data, view);
  const { area, foot, row, indent } = layout;
  const titles: Partial<Record<Data["show"], string>> = {
    parts: `Voted in ${framed.bal}?`,
    quorum: `Quorum of ${framed.bal}`,
    votes: "Latest earlier vote",
  };
  const title = titles[show] ?? `MaxVote(${framed.bal}, p, ℬ)`;
  return [
    drawColumns(data, layout),
    show === "promises" && framed.qrm.map((priest) => drawPromise(priest, data, layout)),
    kit.line({ x: area.x, y: foot + 1 }, { x: area.x + area.width, y: foot + 1 }, { stroke: "faint" }),
    kit.text({ x: area.x + 2, y: foot + row * 0.44 }, title, { size: indent < 130 ? 12 : 13 }),
    drawFrame(data, layout),
    ballots.map((ballot) => drawBallot(ballot, data, layout)),
    framed.qrm.map((priest) => (showsSearch(data) ? drawSearch : drawTally)(priest, data, layout)),
    drawConditions(data, layout),
    drawTargets(data, layout),
  ];
}

function headline({ ballots, framed, show }: Data): kit.Headline {
  const bal = `${framed.bal}`;
  const { missed, source, obeysB3 } = conditionsOn(framed, ballots);
  const absent = framed.qrm.filter((priest) => !framed.vot.includes(priest));
  if (show === "parts")
    return absent.length === 0
      ? kit.rich`The whole quorum has voted, so ballot ${bal} has chosen ${decreeSpan(framed)}.`
      : kit.rich`${kit.joinList(absent)} ${absent.length > 1 ? "have" : "has"} not voted, so ballot ${bal} has not succeeded.`;
  const [first, ...later] = ballots.filter(isSuccessful);
  const rival = later.find(({ dec }) => dec !== first?.dec);
  if (first && rival) return kit.red(`Two ballots succeed, so both ${first.dec} and ${rival.dec} are chosen.`);
  if (missed) return kit.red(`This quorum shares no priest with ballot ${missed.bal}’s, which breaks B2.`);
  if (show === "quorum")
    return kit.rich`Ballot ${bal}’s quorum has ${`${framed.qrm.length} of the ${priests.length}`} priests.`;
  if (show === "promises") return kit.rich`Each member of ballot ${bal}’s quorum has promised not to vote late.`;
  if (show === "lemma" && source && obeysB3 && contradictedBy(framed, ballots))
    return kit.rich`If ${bal} copied ${decreeSpan(source)}, then ${`${source.bal}`} disagreed first.`;
  if (!source) return kit.rich`Nobody in the quorum has voted before, so any decree will do.`;
  return obeysB3
    ? kit.rich`The quorum’s latest vote was in ballot ${`${source.bal}`}, so ${bal} must be for ${decreeSpan(source)}.`
    : kit.red(`The quorum’s latest vote was for ${source.dec}, so ballot ${bal} breaks B3.`);
}

export const ballotsPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute({ ballot, quorum, show, suppose }) {
    const ballots = ballotsUnder(suppose, quorum);
    const framed = ballots.reduce((nearest, each) => (each.bal <= ballot ? each : nearest));
    return { ballots, framed, show, suppose };
  },
  headline,
  draw,
  describe: ({ ballots }) =>
    ballots
      .map(
        ({ bal, dec, qrm, vot }) =>
          `Ballot ${bal} is for ${dec}, its quorum is ${kit.joinList(qrm)}, and ${kit.joinList(vot) || "nobody"} voted.`,
      )
      .join(" "),
  table: ({ ballots }) => ({
    columns: ["Ballot", "Decree", "Quorum", "Voters", "MaxVote"],
    rows: ballots.map(({ bal, dec, qrm, vot }) => [
      `${bal}`,
      dec,
      setText(qrm),
      setText(vot),
      voteText(maxVote(bal, qrm, ballots)),
    ]),
  }),
  watches: ({ ballots, framed }) => ballotWatches(framed, ballots),
});
