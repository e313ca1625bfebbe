// Blocks with their headers open, each beside a dot for every nonce that its miner tried.
import * as kit from "../chart-kit";
import { formatHash, meetsTarget } from "../../protocols/bitcoin/hash";
import { chainAfter, follows, hashOfHeader, type Header, moves, triesOf, validLength } from "./mining";
import type { Settings } from "./race";

const { bands, columns } = kit.board;

type Chain = readonly Header[];

const buttonHeight = 30;
const linkHeight = 26;
const padding = 10;

const titleOf = ({ block: { id, pays } }: Header): string =>
  pays ? `${id} pays the ${pays.toLowerCase()}` : `Block ${id}`;
const middleOf = ({ y, height }: kit.Box): number => y + height / 2;

function drawSearch(header: Header, area: kit.Box, most: number, isValid: boolean, size: number): kit.Marks {
  const { caption, heap } = bands(area, { caption: 1, heap: 3 });
  const rows = Math.ceil(Math.sqrt((most * heap.height) / heap.width));
  const perRow = Math.ceil(most / rows);
  const pitch = Math.min(heap.height / rows, heap.width / perRow);
  const tries = Array.from({ length: triesOf(header) }, (_, nth) => ({
    x: heap.x + ((nth % perRow) + 0.5) * pitch,
    y: heap.y + (Math.floor(nth / perRow) + 0.5) * pitch,
  }));
  const words = `${tries.length} ${tries.length === 1 ? "try" : "tries"}${isValid ? "" : ", now useless"}`;
  return [
    kit.text({ x: caption.x, y: middleOf(caption) }, words, { size, bold: true, colour: isValid ? "ink" : "red" }),
    kit.dots(tries, pitch / 3, isValid ? "grey" : kit.pale("red", 0.4)),
    isValid && kit.dots(tries.slice(-1), Math.max(4, pitch / 2), "green"),
  ];
}

function drawBlock(header: Header, parent: Header | undefined, area: kit.Box, size: number): kit.Marks {
  const lines = bands(area, { previous: 1, title: 1, nonce: 1, hash: 1.2 });
  const hue = header.block.pays === "Attacker" ? "orange" : "blue";
  const hash = hashOfHeader(header);
  const hasZeros = meetsTarget(hash);
  const isLinked = follows(header, parent);
  const right = area.x + area.width - padding;
  const field = (line: kit.Box, name: string, value: string, colour: kit.Hue): kit.Marks => [
    kit.text({ x: line.x + padding, y: middleOf(line) }, name, { size, colour }),
    kit.text({ x: right, y: middleOf(line) }, value, { size, colour, bold: true, align: "end" }),
  ];
  const link = { x: right - size, y: area.y - linkHeight, weight: 3 };
  return [
    parent &&
      (isLinked
        ? kit.path("M-5 4a5 5 0 0 0 10 0v-4h-10zM-5 22a5 5 0 0 1 10 0v4h-10zM0 5v16", { ...link, stroke: "muted" })
        : [
            kit.path("M0 0v5l-6 5M0 26v-5l6-5", { ...link, stroke: "red" }),
            kit.text({ x: link.x - size, y: link.y + linkHeight / 2 }, "no longer matches", {
              size,
              colour: "red",
              align: "end",
            }),
          ]),
    kit.rect(area, { fill: kit.pale(hue, 0.12), stroke: hue, radius: 6 }),
    kit.rect(lines.hash, { fill: hasZeros ? hue : "red", radius: 6 }),
    field(lines.previous, "previous hash", formatHash(header.previous), isLinked ? "ink" : "red"),
    kit.text({ x: area.x + padding, y: middleOf(lines.title) }, titleOf(header), { size, bold: true, colour: hue }),
    field(lines.nonce, "nonce", `${header.nonce}`, "ink"),
    field(lines.hash, hasZeros ? "hash" : "hash lacks 00", formatHash(hash), "paper"),
  ];
}

function draw(chain: Chain, view: kit.Size): kit.Marks {
  const size = view.height < 400 ? 12 : kit.fontSizes(view).large;
  const page = { x: 1, y: 1, width: view.width - 2, height: view.height - 2 };
  const { blocks, controls } = bands(page, { blocks: page.height - buttonHeight, controls: buttonHeight }, padding);
  const rows = Object.values(bands(blocks, { first: 1, second: 1, third: 1 }, linkHeight));
  const valid = validLength(chain);
  const broken = chain[valid];
  const buttons = [
    { label: "Change the payee", move: moves.changePayee },
    ...(broken ? [{ label: `Mine ${broken.block.id} again`, move: moves.mine }] : []),
  ];
  return [
    chain.map((header, at) => {
      const { card, search } = columns(rows[at] ?? blocks, { card: 1, search: 1 }, 16);
      return [
        drawBlock(header, chain[at - 1], card, size),
        drawSearch(header, search, Math.max(...chain.map(triesOf)), at < valid, size),
      ];
    }),
    kit.moveButtons(buttons, controls, { size: kit.fontSizes(view).small }),
  ];
}

function verdictOn(chain: Chain): string {
  const broken = chain.slice(validLength(chain)).map(({ block }) => block.id);
  return broken.length > 0
    ? `The change means that ${kit.joinList(broken)} must be mined again.`
    : `These blocks took ${kit.sum(chain.map(triesOf))} hashes to mine, and take ${chain.length} to check.`;
}

/** `opening` holds the moves that are made before the reader's own. */
export const miningPicture = (opening: string): kit.StudyPicture<Settings, unknown> =>
  kit.definePicture<Settings, Chain>({
    ignoresSettings: true,
    isFluid: true,
    compute: (_settings, _seed, { text }) => chainAfter(opening + text),
    headline: (chain) => kit.rich`${verdictOn(chain)}`,
    draw,
    describe: (chain) =>
      [...chain.map((one) => `${titleOf(one)}, with hash ${formatHash(hashOfHeader(one))}.`), verdictOn(chain)].join(
        " ",
      ),
    table: (chain) => ({
      columns: ["Block", "Previous hash", "Nonce", "Hash"],
      rows: chain.map((one) => [titleOf(one), formatHash(one.previous), `${one.nonce}`, formatHash(hashOfHeader(one))]),
    }),
  });
