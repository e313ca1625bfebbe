// “Make it work”: Ben is told the old score during a write, which is allowed until somebody has seen the new one.
import { type FirstMoves, type FreePlay, type PlayView, requestMove } from "../lab-kit";
import { contradictedDots, dotsOf } from "./dots";
import { requestsOf } from "./protocol";
import { type Config, isWrite, type OneCopyTypes, satisfies, score, type State, store } from "./state";

export const write = requestMove(store, { type: "write" });
export const deliver = requestMove(store, { type: "deliver" });
export const ben = requestMove(store, { type: "read", who: "Ben" });
export const cat = requestMove(store, { type: "read", who: "Cat" });

const [OLD, NEW] = [score(0), score(1)];

/** Sorts the reads by how they lie against Ann's write. */
function storyOf(view: Config & Pick<PlayView<OneCopyTypes>, "stateOf">) {
  const state = view.stateOf(store);
  const goal = state.calls.find(isWrite);
  const later = state.calls.filter(({ from }) => goal && from > goal.from);
  const during = later.filter(({ from }) => from < (goal?.to ?? Infinity));
  return {
    state,
    goal,
    isOpen: goal?.to === null,
    hasBenOverlapped: during.some(({ who }) => who === "Ben"),
    hasCatOverlapped: during.some(({ who }) => who === "Cat"),
    hasBenFollowed: later.some((call) => call.who === "Ben" && !during.includes(call)),
    mayBenRead: requestsOf(state, view).some((request) => request.type === "read" && request.who === "Ben"),
  };
}

/** Returns whether Cat has seen the new score, and Ben could be the first to be told the old one after that. */
export function isBenAtRisk(view: Parameters<typeof storyOf>[0]): boolean {
  const { state, isOpen, hasCatOverlapped, mayBenRead } = storyOf(view);
  const isStale = view.settings.workload === "overlap" && view.settings.reads === "local" && isOpen;
  return isStale && hasCatOverlapped && mayBenRead && satisfies(state, "linearizable");
}

/** Returns the option that lists what a single copy could have said to Ben's latest read. */
function allowedScores(state: State): string {
  const latest = state.calls.findLast(({ who }) => who === "Ben");
  const [only, other] = [0, 1].filter((value) => {
    const calls = state.calls.map((call) => (call === latest ? { ...call, value } : call));
    return satisfies({ ...state, calls }, "linearizable");
  });
  return other === undefined ? `Only ${score(only ?? null)}` : "Either";
}

export const sliders: Required<FreePlay<OneCopyTypes>>["sliders"] = {
  annsDot: {
    label: "Ann’s dot",
    min: 2,
    max: 98,
    step: 4,
    settings: { byHand: true },
    tell(view) {
      const [misfit] = contradictedDots(dotsOf(view.stateOf(store), view));
      if (!misfit) return "These dots fit: one copy would have given every one of these answers.";
      return `One copy would have told ${misfit.call.who} ${score(misfit.held)}, but the answer was ${score(misfit.call.value)}.`;
    },
  },
};

export const firstMoves: FirstMoves<OneCopyTypes> = [
  (view) =>
    view.stateOf(store).calls.length === 0 && {
      title: "One match, two scoreboards",
      text:
        "The score is kept twice, so that everybody has a *replica* nearby. Ann and Cat use London's, and Ben uses Sydney's. None of them should ever be able to tell that there are two.\n\n" +
        "That is easy for as long as nothing happens. Let Ben ask for the score.",
      move: ben,
    },
  (view) => {
    const { state, goal } = storyOf(view);
    const [first] = state.calls;
    return (
      first &&
      !goal && {
        title: "Each call is a bar, with a dot in it",
        text:
          `${first.who} is told ${OLD}. Calls take time, so each is drawn as a bar, from question to answer. The bottom row is make-believe: *one copy* of the score, which serves each call in an instant. That instant is the dot, and we may put it anywhere inside the bar.\n\n` +
          "Now there is a goal, and Ann records it.",
        move: write,
      }
    );
  },
  (view) => {
    const { isOpen, hasBenOverlapped, hasCatOverlapped } = storyOf(view);
    return (
      isOpen &&
      !hasBenOverlapped &&
      !hasCatOverlapped && {
        title: "The replicas disagree",
        text:
          `London shows ${NEW}, but the envelope has not reached Sydney. Ann gets no reply until it does, so her bar is still growing.\n\n` +
          `Now Ben asks, and Sydney is about to tell him ${OLD}, after the goal. Can the dots be placed so that one copy would have said the same?`,
        move: ben,
        options: [
          "Yes",
          {
            label: "No",
            reply:
              "That would be so if Ann's write took effect when she began it. But its dot may go anywhere in her bar.",
          },
        ],
      }
    );
  },
  (view) => {
    const { state, isOpen, hasBenOverlapped, hasCatOverlapped } = storyOf(view);
    const mayCatRead = state.calls.every(({ who }) => who !== "Cat");
    const next = mayCatRead ? "Cat wants the score too, and she asks London." : "Now bring Sydney up to date.";
    return (
      isOpen &&
      hasBenOverlapped &&
      !hasCatOverlapped && {
        title: "An old answer is not always a wrong one",
        text: `Ann's dot has simply slid to the right of Ben's new one. For all that anybody can tell, her write had not happened yet. When the dots can be placed like this, the calls are *linearizable*. The slider below moves her dot, so you can see which places will do.\n\n${next}`,
        answer: satisfies(state, "linearizable") ? "Yes" : "No",
        slider: "annsDot",
        move: mayCatRead ? cat : deliver,
      }
    );
  },
  (view, tried) =>
    isBenAtRisk(view) && {
      title: "Cat has pinned the write down",
      text:
        tried.length > 0
          ? "Ben is about to ask again. This time, make him wait until Sydney has the goal."
          : `Cat is told ${NEW}, so Ann's dot must come before hers, and can slide no further. But Sydney still shows ${OLD}, and Ben wants to ask again. It gave him that answer a moment ago. What should it do now?`,
      move: deliver,
      options: [{ label: `Tell him ${OLD}`, move: ben }, "Wait for the update"],
    },
  (view) =>
    !satisfies(view.stateOf(store), "linearizable") && {
      isAstray: true,
      title: "No dots fit",
      text: `Ben is told ${OLD} after Cat was told ${NEW}, so Ann's dot would have to be in two places: before Cat's, and after his. If Cat rang Ben to celebrate, they would both know that there are two scoreboards. This is a *stale read*. Slide her dot, and see for yourself.`,
      slider: "annsDot",
      label: "Go back to before Ben asked",
    },
  (view) => {
    const { goal, isOpen, hasCatOverlapped, hasBenFollowed } = storyOf(view);
    const danger = hasCatOverlapped
      ? `Nobody has been told ${OLD} since Cat saw ${NEW}, so the dots still fit.`
      : `That avoided a trap. Had London told Cat ${NEW}, and Sydney then told Ben ${OLD}, no dot for Ann would have suited both.`;
    return (
      goal &&
      !isOpen &&
      !hasBenFollowed && {
        title: "Sydney catches up, and Ann's call returns",
        text:
          `${danger} Without you to order things, Sydney would have to check with London before answering.\n\n` +
          "Ben asks once more. Ignore the scoreboards, and look only at the bars. What could one copy tell him?",
        move: ben,
        options: [
          {
            label: `Only ${OLD}`,
            reply: "Then Ann's dot would have to come after Ben's, and it cannot leave her bar.",
          },
          `Only ${NEW}`,
          {
            label: "Either",
            reply: `For ${OLD}, the two bars would have to overlap, as they did before Ann's call returned.`,
          },
        ],
      }
    );
  },
  (view) => {
    const { state, hasBenFollowed } = storyOf(view);
    return (
      hasBenFollowed && {
        title: "Two replicas have passed for one",
        text:
          "Ben's bar begins after Ann's has ended, so his dot must follow hers, whoever else has looked. That is why she was kept waiting for Sydney.\n\n" +
          "Calls are linearizable if one copy, serving each at some instant inside its bar, would give the same answers. So replicas may lag, but once a write has returned or been seen, no later read may miss it.",
        answer: allowedScores(state),
      }
    );
  },
];
