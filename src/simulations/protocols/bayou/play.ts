// Free play: the user decides who books, and which two servers meet.
import { type FreePlay, joinList, type Move, type Outlook, type PlayView, requestMove, upperFirst } from "../lab-kit";
import {
  type BayouTypes,
  holderOf,
  isReplaying,
  machineOf,
  primary,
  type Request,
  slotOf,
  slots,
  userOf,
} from "./state";

const [wanted] = slots;
const book = (server: string): Move<Request> => requestMove(server, { type: "book" });
const meet = (server: string, peer: string): Move<Request> => requestMove(server, { type: "meet", peer });

export function situation({ nodes, stateOf, arriving }: PlayView<BayouTypes>): Outlook<Request> {
  const replaying = nodes.find((server) => isReplaying(stateOf(server)));
  if (replaying) return { headline: `${upperFirst(machineOf(replaying))} is replaying its log.` };
  const idle = nodes.find((server) => slotOf(stateOf(server), server) === undefined);
  const progress = (server: string): string =>
    `${stateOf(server)
      .log.map((write) => write.server)
      .toSorted()} ${stateOf(server).commits.length}`;
  const behind = nodes.findIndex((server, at) => at > 0 && progress(server) !== progress(nodes[at - 1] ?? ""));
  const meeting = behind > 0 ? meet(nodes[behind - 1] ?? "", nodes[behind] ?? "") : undefined;
  const next = idle ? book(idle) : meeting;
  const offer = arriving.length > 0 ? undefined : next;
  const holders = [...new Set(nodes.flatMap((server) => holderOf(stateOf(server), wanted) ?? []))];
  const [holder] = holders;
  if (!holder) return { headline: "The room is free.", offer };
  if (holders.length > 1)
    return {
      headline: `${joinList(holders.map(userOf))} each have ${wanted} on some calendar.`,
      tone: "warning",
      offer,
    };
  const isCommitted = nodes.some((server) => stateOf(server).commits.includes(holder));
  return {
    headline: `Only ${userOf(holder)} has ${wanted}, and that Write is ${isCommitted ? "committed" : "tentative"}.`,
    offer,
    isOver: !next && arriving.length === 0,
  };
}

const isFinalAt = ({ stateOf, nodes }: PlayView<BayouTypes>, server: string, owner: string): boolean =>
  nodes.includes(primary) && stateOf(server).commits.includes(owner) && slotOf(stateOf(server), owner) === wanted;

export const play: FreePlay<BayouTypes> = {
  from: "commit#0",
  values: { meetings: 99 },
  settings: ["nodes"],
  faults: ["delay"],
  challenges: {
    overtake: {
      title: "Win 1:30 for Ben, although Ann booked first",
      hint: "Once the laptops have met, Ben carries Ann's Write too.",
      opening: [book("Ann"), book("Ben")],
      reached: (view) => isFinalAt(view, "Ben", "Ben") && slotOf(view.stateOf("Ann"), "Ann") === wanted,
      won: () => ({
        title: "Ben has it",
        text: "Ben's Write was the first to reach the primary. Ann's laptop has not heard, and still shows her at 1:30.",
        on: ["Ben"],
      }),
      showMe: [meet("Ben", primary)],
    },
    courier: {
      title: "Confirm Ann's 1:30 on her laptop, without taking her to the office",
      hint: "Anti-entropy carries other people's Writes, and the primary's decisions too.",
      opening: [book("Ann"), book("Ben")],
      reached: (view) =>
        isFinalAt(view, "Ann", "Ann") &&
        !view.steps.some(({ envelope }) => envelope?.from === primary && envelope.to === "Ann"),
      won: () => ({
        title: "In ink",
        text: "Ben carried Ann's Write to the primary, and the commit back. Her laptop never met the office.",
        on: ["Ann"],
      }),
      showMe: [meet("Ann", "Ben"), meet("Ben", primary), meet("Ann", "Ben")],
    },
    displace: {
      title: "Move a committed booking",
      hint: "Let Cleo book, and then bring an earlier Write to the office.",
      guards: ["committedFirst"],
      opening: [book("Ann")],
      reached: ({ violated }) => violated.includes("stability"),
      showMe: [book(primary), meet("Ann", primary)],
    },
  },
};
