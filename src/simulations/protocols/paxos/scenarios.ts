// The Synod's scenarios, after the scripts and key steps that they share.
import {
  cue,
  type Moment,
  type Prediction,
  request,
  type Scenario,
  receives,
  sends,
  type Step,
  type World,
} from "../lab-kit";
import {
  agreementHolds,
  allBallots,
  b3Holds,
  chosenDecrees,
  isSuccessful,
  priestViews,
  recordedDecrees,
} from "./properties";
import { openBallot, preempt, preemptFairly, scriptsFor } from "./scripts";
import { casts, type Decree, figureBallots, type Synod } from "./state";

const figureScript = figureBallots.flatMap(({ president, wish, quorum, otherVoters }) => [
  ...openBallot(president, wish, ...quorum.filter((priest) => priest !== president)),
  ...otherVoters.map((voter) => cue.deliver("BeginBallot", president, voter)),
]);

/** The scenario for `formerDefaults`, with majority quorums and the ballots 4, 8, 10, 11 and 12. */
export const formerFigureOne = {
  settings: {},
  steps: 29,
  script: [
    ...openBallot("Δ", "α", "A", "B"),
    cue.deliver("NextBallot", "Δ", "Γ"),
    ...openBallot("Γ", "β", "A", "E"),
    ...openBallot("E", "β", "B", "Δ"),
    cue.deliver("BeginBallot", "E", "B"),
    ...openBallot("A", "α", "Γ", "Δ"),
    cue.deliver("BeginBallot", "A", "Γ"),
    cue.deliver("BeginBallot", "A", "Δ"),
    ...openBallot("B", "α", "Γ", "Δ"),
  ],
};

// The key steps and predictions that the scenarios share.

/** Matches the step that asks for votes in this ballot. */
const beginsBallot =
  (ballot: number) =>
  ({ sent }: Step<Synod>): boolean =>
    sent.some(({ message }) => message.type === "BeginBallot" && message.ballot === ballot);

export const proposes =
  (president: string) =>
  (step: Step<Synod>): boolean =>
    step.node === president && sends("BeginBallot")(step);

export const holdsForEveryLedger = (
  { states, down }: World<Synod>,
  holds: (outcome: Decree | null) => boolean,
): boolean => Object.entries(states).every(([id, { ledger }]) => down.includes(id) || holds(ledger.outcome));

export const chosenMoment: Moment<Synod> = {
  title: "The value is chosen",
  when: (step) => chosenDecrees(priestViews(step.previous)).length === 0 && chosenDecrees(priestViews(step)).length > 0,
};
export const againMoment: Moment<Synod> = {
  title: "The same value is chosen again",
  when: (step) => sends("Voted")(step) && chosenDecrees(priestViews(step.previous)).length > 0,
};
export const passedMoment: Moment<Synod> = {
  title: "Every voter present has recorded it",
  when: (step) => holdsForEveryLedger(step, (outcome) => outcome !== null),
};
const disagreementMoment: Moment<Synod> = {
  title: "Two ledgers disagree",
  when: (step) => recordedDecrees(priestViews(step)).length > 1,
};

const putsToVote = ({ sent }: Step<Synod>, decree: Decree): boolean =>
  sent.some(({ message }) => message.type === "BeginBallot" && message.decree === decree);

/** The prediction shown when a president that was asked to pass β has heard from a quorum. */
const decreePrediction = (president: string): Prediction<Synod> => ({
  ask: `${president} wants β. The last reply of its quorum now arrives. Which value does it propose?`,
  when: proposes(president),
  answers: [
    {
      text: "β, the value that it wants.",
      reason: "B3 is off, so Γ may ignore the earlier vote. This is how two different values come to be chosen.",
      holds: (step) => putsToVote(step, "β"),
    },
    {
      text: "α, which a voter in its quorum has voted for.",
      reason:
        "B voted for α, and Δ has not heard from A or Γ. If they did too, α has already won, and there must never be a second winner.",
      holds: (step) => putsToVote(step, "α"),
    },
  ],
});

const votePrediction: Prediction<Synod> = {
  ask: "Γ has answered B's NextBallot for ballot 2. Now A asks for its vote in ballot 1. What does Γ do?",
  when: ({ message, node, previous }) =>
    message?.type === "BeginBallot" && node !== undefined && previous.stateOf(node).ledger.nextBal !== message.ballot,
  answers: [
    { text: "It votes.", holds: sends("Voted") },
    {
      text: "It refuses and names the ballot it has promised.",
      reason: "Γ has promised B not to vote in any ballot below 2, and this is ballot 1.",
      holds: sends("HigherBallot"),
    },
    { text: "It does not answer.", holds: ({ sent }) => sent.length === 0 },
  ],
};

// The Synod's central idea with three priests, in words that need no introduction.

const asksFor =
  (decree: string) =>
  ({ sent }: Step<Synod>): boolean =>
    sent.some(({ message }) => message.type === "BeginBallot" && message.decree === decree);

const openingScenario: Scenario<Synod> = {
  title: "Tea or coffee? A new leader takes over",
  question: "May a new leader propose any value it likes?",
  premise: "Two of three servers voted for tea, and then their leader crashed. Rome takes over, and wants coffee.",
  opens: true,

  settings: { names: "plain", priests: 3, crashes: 1 },
  watch:
    "Three servers must settle on tea or coffee, once and for all, and two votes are enough. Watch what happens when the first leader crashes before it has announced the result.",
  script: [
    ...openBallot("Oslo", "tea", "Lima"),
    cue.deliver("NextBallot", "Oslo", "Rome"),
    cue.deliver("LastVote", "Rome", "Oslo"),
    cue.deliver("BeginBallot", "Oslo", "Lima"),
    cue.crash("Oslo"),
    ...openBallot("Rome", "coffee", "Lima"),
  ],
  moments: {
    asks: {
      title: "The first leader has a free choice",
      meanwhile:
        "Oslo leads the first vote, or ballot. It wants tea, but first asks whether anyone has voted before. Each reply is also a promise to ignore older ballots.",
      when: proposes("Oslo"),
    },
    chosen: {
      ...chosenMoment,
      meanwhile: "Oslo votes for tea, and asks Lima to do the same. Together they are a majority, or quorum.",
    },
    leaves: { title: "The leader crashes without announcing it", when: ({ kind }) => kind === "crash" },
    bound: {
      title: "The earlier vote binds the new leader",
      meanwhile: "Rome takes over and wants coffee. Like Oslo, it first asks whether anyone has voted before.",
      when: proposes("Rome"),
    },
    again: {
      title: "The same value wins again",
      meanwhile: "Rome and Lima vote for tea, and Rome announces the result.",
      when: passedMoment.when,
    },
  },
  predictions: {
    which: {
      ask: "Rome wants coffee, and Lima's reply is about to arrive. What does Rome propose?",
      when: proposes("Rome"),
      answers: [
        { text: "Coffee, since it is the leader now.", holds: asksFor("coffee") },
        {
          text: "Tea, since Lima has voted for it.",
          reason: "Rome cannot ask Oslo. If Oslo voted for tea too, tea has won, and there must be no second winner.",
          holds: asksFor("tea"),
        },
      ],
    },
  },
  claim:
    "Rome wanted coffee but proposed tea, so the decision stood. Any two majorities share a voter, so a new leader always hears of a value that has won.",
  tryNext: { text: "Let the new leader ignore the earlier vote", breakRule: "B3" },
  shows: (run) =>
    holdsForEveryLedger(run, (outcome) => outcome === "tea") && chosenDecrees(priestViews(run)).join() === "tea",
};

// More stories with the opening's three servers. The other scenarios use the paper's names, to be read beside it.

const settings = { names: "plain", priests: 3 } as const;

const { duel, lateLetter, lostLetter, falseMajority, leaderLeaves, powerCut, askAfterChoice } = scriptsFor(casts.plain);

const splitVote = [
  ...openBallot("Oslo", "tea", "Lima", "Rome"),
  cue.drop("BeginBallot", "Oslo", "Lima"),
  ...openBallot("Rome", "coffee", "Lima", "Oslo"),
  cue.deliver("BeginBallot", "Rome", "Lima"),
  cue.drop("Voted", "Lima", "Rome"),
  cue.crash("Lima"),
  cue.timer("Oslo"),
  cue.deliver("NextBallot", "Oslo", "Rome"),
  cue.deliver("LastVote", "Rome", "Oslo"),
];

const amnesia = [
  ...openBallot("Oslo", "tea", "Lima"),
  cue.deliver("BeginBallot", "Oslo", "Lima"),
  cue.crash("Lima"),
  cue.restart("Lima"),
  ...openBallot("Rome", "coffee", "Lima"),
  cue.deliver("BeginBallot", "Rome", "Lima"),
];

/** Oslo promises Rome's ballot just before it proposes tea, so Lima's is the only vote for tea. */
const oneShort = [
  cue.request("Oslo", { decree: "tea" }),
  cue.deliver("NextBallot", "Oslo", "Lima"),
  ...openBallot("Rome", "coffee", "Oslo"),
  cue.deliver("LastVote", "Lima", "Oslo"),
  cue.deliver("BeginBallot", "Oslo", "Lima"),
  cue.deliver("Voted", "Lima", "Oslo"),
  cue.deliver("BeginBallot", "Rome", "Oslo"),
];

const chosenAgain: Moment<Synod> = {
  title: "Tea is chosen again",
  when: (step) => step.envelope?.from === "Rome" && sends("Voted")(step),
};

const cityScenarios: Readonly<Record<string, Scenario<Synod>>> = {
  "leader-leaves": {
    title: "The leader leaves before it has counted",
    question: "May a new leader propose any value it likes?",
    settings: { ...settings, crashes: 1 },
    script: leaderLeaves,
    steps: leaderLeaves.length,
    watch: "Oslo and Lima vote for tea, and Oslo crashes. Then Rome takes over, and wants coffee.",
    moments: {
      proposed: { title: "Oslo proposes tea", when: proposes("Oslo") },
      chosen: chosenMoment,
      asked: {
        title: "Lima reports its vote",
        when: (step) => step.envelope?.from === "Rome" && sends("LastVote")(step),
      },
      again: chosenAgain,
    },
    claim: "Rome heard of a vote for tea, so it proposed tea, and the decision stood.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "tea",
  },
  "any-pair": {
    title: "Every majority has heard of tea",
    question: "Could a new leader miss a value that has been chosen?",
    watch: "Oslo and Lima choose tea. Then a leader that wants coffee asks a majority.",
    settings,
    script: askAfterChoice,
    steps: askAfterChoice.length,
    moments: { chosen: chosenMoment, again: againMoment },
    claim: "Any two servers include Oslo or Lima, so the new leader heard of tea.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "tea",
  },
  "late-letter": {
    title: "A request from an old ballot arrives late",
    question: "What if an old ballot's request turns up after a new ballot has begun?",
    settings,
    script: lateLetter,
    steps: lateLetter.length,
    watch: "Oslo's request for a vote is slow, and Rome gets Lima's promise first.",
    moments: { overtaken: { title: "Rome proposes coffee", when: proposes("Rome") }, chosen: chosenMoment },
    claim: "Lima had promised Rome, so it refused Oslo, and only coffee was chosen.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "coffee",
  },
  "lost-letter": {
    title: "A leader hears of two different votes",
    question: "Which earlier vote must a leader follow?",
    settings: { ...settings, crashes: 1, drops: 2 },
    script: lostLetter,
    steps: lostLetter.length,
    watch: "Oslo's request for a vote is lost, Rome proposes coffee, and Lima crashes. Then Oslo tries again.",
    moments: {
      gone: { title: "Lima crashes", when: ({ kind }) => kind === "crash" },
      asked: { title: "Rome reports its vote", when: (step) => step.node === "Rome" && sends("LastVote")(step) },
      again: { title: "Coffee is chosen again", when: (step) => step.node === "Rome" && sends("Voted")(step) },
    },
    claim: "Only the later vote could have been part of a majority, so Oslo followed it.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "coffee",
  },
  "one-short": {
    title: "A leader cannot vote for its own value",
    question: "May a leader take its own vote for granted?",
    settings,
    script: oneShort,
    steps: oneShort.length,
    watch: "Oslo promises Rome's ballot while its own is still open. Then Lima votes for Oslo's tea.",
    moments: {
      short: { title: "Lima's is the only vote for tea", when: receives("Voted", "Oslo") },
      chosen: chosenMoment,
    },
    claim: "Tea had only Lima's vote, so Oslo recorded nothing, and coffee was chosen.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "coffee",
  },
  "false-majority": {
    title: "Two votes for tea, in different ballots",
    question: "Is a value chosen once a majority has voted for it?",
    settings,
    script: falseMajority,
    steps: falseMajority.length,
    watch: "Oslo and Lima both vote for tea, but in different ballots. Watch what the next ballot proposes.",
    moments: {
      tempting: { title: "Two of the three have voted for tea", when: proposes("Lima") },
      chosen: chosenMoment,
    },
    claim: "Coffee was chosen, although a majority had voted for tea. Votes in different ballots do not add up.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "coffee",
  },
  "power-cut": {
    title: "The only witness restarts",
    question: "Does a vote survive a crash?",
    settings: { ...settings, crashes: 2 },
    script: powerCut,
    steps: powerCut.length,
    watch: "Tea is chosen, Oslo crashes, and Lima restarts. Watch what Lima tells Rome.",
    moments: {
      outage: { title: "Lima crashes too", when: ({ kind, node }) => kind === "crash" && node === "Lima" },
      asked: {
        title: "Lima reports the vote on its disk",
        when: (step) => step.envelope?.from === "Lima" && receives("LastVote", "Rome")(step),
      },
      again: chosenAgain,
    },
    claim: "Lima found its vote in its ledger, so Rome proposed tea.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "tea",
  },
  "one-leader": {
    title: "One leader, one ballot",
    question: "How do three servers agree on one value?",
    premise: "Oslo proposes tea. Two votes are a majority, so it need not wait for Rome.",
    poster: "chosen",
    settings,
    schedule: [request(0, "Oslo", { decree: "tea" })],
    watch: "Oslo wants tea. First the others promise, then they vote. Watch for the moment at which tea is chosen.",
    moments: {
      "next-ballot": { title: "The ballot opens", when: sends("NextBallot") },
      promised: { title: "A majority has promised", when: sends("BeginBallot") },
      chosen: chosenMoment,
      passed: { ...passedMoment, meanwhile: "Oslo counts the vote and announces the result." },
    },
    claim:
      "Consensus, or agreeing on one value for good, took a round of promises and one of votes. Tea was chosen as soon as a majority had voted, before any server knew it.",
    tryNext: { text: "Add a rival leader", scenario: "two-leaders" },
    shows: (run) => holdsForEveryLedger(run, (outcome) => outcome === "tea"),
  },
  "two-leaders": {
    title: "Two leaders outbid each other",
    question: "Can two leaders block each other for ever?",
    premise: "Oslo wants tea and Rome wants coffee. Both need Lima's vote, and Lima always favours the newest ballot.",
    poster: "again",
    spotlight: { on: "vote 2 Rome Lima", text: "Rome outbid Oslo, and now Oslo outbids Rome" },
    settings,
    script: duel,
    steps: duel.length,
    watch:
      "Oslo wants tea and Rome wants coffee, and both need Lima's vote. Every message arrives, but always a little late.",
    moments: {
      refused: {
        title: "Lima refuses Oslo its vote",
        meanwhile: "Oslo proposes tea, but Rome opens a higher ballot and gets Lima's promise first.",
        when: sends("HigherBallot"),
      },
      again: {
        title: "Now Lima refuses Rome",
        meanwhile: "Rome proposes coffee, but Oslo times out and opens a still higher ballot.",
        when: (step) => step.envelope?.from === "Rome" && sends("HigherBallot")(step),
      },
      onwards: {
        title: "The duel goes on",
        meanwhile: "Rome outbids Oslo in turn, and Lima refuses Oslo again.",
        when: ({ stateOf }) => stateOf("Oslo").ledger.lastTried > 4,
      },
    },
    claim:
      "Four ballots have chosen nothing, and this livelock could last for ever. Safety holds: nothing bad happens, such as choosing two values. Liveness, that something good eventually happens, needs a single leader.",
    tryNext: { text: "Let a server lose its disk", scenario: "forgotten-vote" },
    shows: (run) => allBallots(priestViews(run)).length === 4 && chosenDecrees(priestViews(run)).length === 0,
  },
  "forgotten-vote": {
    title: "A server forgets its vote",
    question: "What if a crash wipes a server's disk?",
    premise: "Tea was chosen with Lima's vote, but Lima has forgotten it. Now Rome asks it to vote for coffee.",
    spotlight: { on: "vote 2 Rome Lima", text: "If Lima votes again, both tea and coffee win" },
    poster: "free",
    settings,
    without: ["ledger"],
    script: amnesia,
    steps: amnesia.length,
    watch:
      "Each server keeps its votes in a ledger on disk, but here a crash erases it. Watch what Lima tells the second leader.",
    moments: {
      chosen: { ...chosenMoment, meanwhile: "Oslo proposes tea, and Lima votes for it." },
      empty: { title: "Lima restarts with an empty ledger", when: ({ kind }) => kind === "restart" },
      free: {
        title: "Rome hears of no earlier vote",
        meanwhile: "Rome wants coffee, and asks Lima whether it has voted.",
        when: proposes("Rome"),
      },
    },
    claim:
      "Lima was the only server in both majorities, and it forgot its vote for tea, so coffee was chosen too. Votes must be on stable storage.",
    tryNext: { text: "Let the vote survive", scenario: "tea-or-coffee" },
    shows: (run) => chosenDecrees(priestViews(run)).length === 2,
  },
  "latest-vote": {
    title: "One vote for tea, one for coffee",
    question: "Which earlier vote must a leader follow?",
    poster: "latest",
    settings: { ...settings, crashes: 1 },
    script: splitVote,
    steps: splitVote.length,
    watch: "Oslo votes for tea, and then Rome for coffee. Oslo will try again, without knowing what Lima has done.",
    moments: {
      chosen: { ...chosenMoment, meanwhile: "Oslo's tea gets no second vote, so Rome is free to propose coffee." },
      latest: {
        title: "The later vote decides",
        meanwhile: "Lima crashes, and Oslo tries again. It knows only its own vote and Rome's.",
        when: beginsBallot(4),
      },
    },
    claim:
      "Oslo followed the later vote. It could not know that coffee was already chosen, but it had to allow for that.",
    tryNext: { text: "Let a leader ignore earlier votes", breakRule: "B3" },
    shows: (run) => allBallots(priestViews(run)).length === 3 && chosenDecrees(priestViews(run)).join() === "coffee",
  },
};

// The scenarios whose quorums are not majorities.

const quorumScenarios: Readonly<Record<string, Scenario<Synod>>> = {
  "two-votes": {
    title: "Two votes of five pass a decree",
    question: "Can two votes out of five be enough?",
    settings: { quorums: "flexible", votes: 2 },
    seed: 2,
    schedule: [request(0, "A", { decree: "α" })],
    watch:
      "Here two votes out of five are enough. In return, A needs four promises, including its own, before it may ask for votes.",
    moments: {
      opened: { title: "Four have answered", when: beginsBallot(1) },
      chosen: chosenMoment,
      passed: passedMoment,
    },
    claim:
      "Two votes out of five were enough. This is safe because any four promises must include one of those two voters.",
    tryNext: { text: "Crash two voters", scenario: "two-gone" },
    shows: (run) => {
      const first = run.steps.find((step) => chosenDecrees(priestViews(step)).length > 0);
      return (
        first !== undefined &&
        allBallots(priestViews(first))[0]?.voters.length === 2 &&
        recordedDecrees(priestViews(run)).join() === "α"
      );
    },
  },

  "two-gone": {
    title: "The price: with two priests away, no ballot opens",
    question: "What does a smaller voting quorum cost?",
    settings: { quorums: "flexible", votes: 2, crashes: 2, ballotMax: 20 },
    steps: 20,
    watch:
      "Δ and E crash. A majority is still present, and two votes would pass a value. But opening a ballot takes four promises.",
    script: [
      cue.crash("Δ"),
      cue.crash("E"),
      cue.request("A", { decree: "α" }),
      cue.deliver("NextBallot", "A", "B"),
      cue.deliver("NextBallot", "A", "Γ"),
      cue.deliver("LastVote", "B", "A"),
      cue.deliver("LastVote", "Γ", "A"),
    ],
    moments: {
      three: {
        title: "Three promises are not enough",
        when: ({ node, stateOf }) => node === "A" && stateOf("A").slip.lastVotes.length === 3,
      },
    },
    claim:
      "A majority is present, but no ballot can gather four promises. A smaller voting quorum makes it harder to elect a leader.",
    tryNext: { text: "Weight the voters instead", scenario: "by-weight" },
    shows: (run) => allBallots(priestViews(run)).length === 0,
  },

  "by-weight": {
    title: "Two priests with more weight are a quorum",
    question: "Must a quorum be a majority?",
    settings: { quorums: "weighted" },
    steps: 30,
    watch: "A has weight 3 and B weight 2, out of a total of 8, so the ballot opens as soon as B has answered.",
    script: [...openBallot("A", "α", "B"), cue.deliver("BeginBallot", "A", "B")],
    moments: { opened: { title: "Two of five open the ballot", when: beginsBallot(1) }, chosen: chosenMoment },
    claim: "A and B passed the value on their own. Quorums need not be majorities, as long as any two of them overlap.",
    tryNext: { text: "Allow quorums that do not overlap", breakRule: "B2" },
    shows: (run) =>
      allBallots(priestViews(run)).some((ballot) => isSuccessful(ballot) && ballot.voters.join("") === "AB"),
  },
};

// The Synod's scenarios. A script fixes only the order of events; the protocol determines their outcome.

/** A fault-free configuration that is small enough for an exhaustive search. */
export const smallestSettings = { priests: 3, presidents: 2, ballotMax: 2, takeover: false, retries: false } as const;

const twoDecrees = {
  shows: (run) => recordedDecrees(priestViews(run)).length > 1 && !agreementHolds(priestViews(run)),
} satisfies Partial<Scenario<Synod>>;

/** The base of the goal scenarios, which start with no steps and can be searched exhaustively. */
const manualScenario = {
  settings: { ...smallestSettings, crashes: 0, drops: 0, duplicates: 0, cuts: 0, drifts: 0 },
  steps: 0,
  claim: "Every ledger is still blank. The next step is yours.",
  shows: (run) => run.steps.length === 0 && recordedDecrees(priestViews(run)).length === 0,
} satisfies Partial<Scenario<Synod>>;

export const scenarios: Readonly<Record<string, Scenario<Synod>>> = {
  "one-president": {
    title: "One president passes a decree",
    question: "How do five voters agree on one value?",
    seed: 3,
    schedule: [request(0, "A", { decree: "α" })],
    watch:
      "How do five voters agree on one value? First they promise, then they vote. The value is chosen before anybody knows it.",
    moments: {
      "next-ballot": { title: "The ballot opens", when: sends("NextBallot") },
      promised: { title: "A quorum has promised", when: sends("BeginBallot") },
      chosen: chosenMoment,
      passed: passedMoment,
    },
    claim:
      "One round of promises and one round of votes put α in every ledger. The value was chosen as soon as a quorum had voted, before any voter knew it.",
    tryNext: { text: "Replace the leader halfway through", scenario: "b3-bites" },
    shows: (run) => holdsForEveryLedger(run, (outcome) => outcome === "α"),
  },

  "tea-or-coffee": openingScenario,
  ...cityScenarios,

  "two-presidents": {
    title: "Two presidents, no progress",
    question: "Can two leaders block each other for ever?",
    poster: "refused",
    settings: { priests: 3 },
    steps: 29,
    watch:
      "Two leaders keep pre-empting each other. Each opens a ballot just before the other collects its votes, so no value passes.",
    script: [
      ...openBallot("A", "α", "Γ"),
      cue.request("B", { decree: "β" }),
      ...preempt("B", "A"),
      ...preempt("A", "B"),
      ...preempt("B", "A"),
      ...preempt("A", "B"),
      ...preempt("B", "A"),
    ],
    moments: {
      "first-ballot": { title: "A asks for votes in the first ballot", when: sends("BeginBallot") },
      "second-ballot": {
        title: "The second ballot starts",
        when: ({ sent }) => sent.some(({ message }) => message.type === "NextBallot" && message.ballot > 1),
      },
      refused: {
        title: "The first leader is refused a vote",
        when: (step) => step.message?.type === "BeginBallot" && sends("HigherBallot")(step),
      },
    },
    predictions: { "does-it-vote": votePrediction },
    claim:
      "Five ballots have failed because each was pre-empted by the next. Rival leaders can prevent progress, but they cannot make the ledgers disagree.",
    tryNext: { text: "See the duel repeat for ever", scenario: "endless-duel" },
    shows: (run) =>
      allBallots(priestViews(run)).length >= 5 &&
      chosenDecrees(priestViews(run)).length === 0 &&
      agreementHolds(priestViews(run)),
  },

  "endless-duel": {
    title: "Two presidents, for ever",
    question: "Can two leaders block each other for ever?",
    settings: { priests: 3 },
    steps: 27,
    repeatsFrom: 13,
    watch:
      "Two leaders keep pre-empting each other. Every message arrives, yet no value passes, and the duel can go on for ever.",
    script: [
      ...openBallot("A", "α", "Γ", "B"),
      cue.request("B", { decree: "β" }),
      ...preemptFairly("B", "A"),
      ...preemptFairly("A", "B"),
      ...preemptFairly("B", "A"),
    ],
    moments: {
      third: {
        title: "A is rejected and outbids B",
        when: ({ sent }) => sent.some(({ message }) => message.type === "NextBallot" && message.ballot === 4),
      },
      again: {
        title: "The state of step 13 recurs, with higher ballot numbers",
        when: ({ sent }) => sent.some(({ message }) => message.type === "NextBallot" && message.ballot > 5),
      },
    },
    claim:
      "The run is back where it was, with higher ballot numbers, so this livelock can last for ever. Paxos guarantees progress only under a single leader.",
    tryNext: { text: "Follow the five ballots of Figure 1", scenario: "figure-1" },
    shows: (run) =>
      allBallots(priestViews(run)).length === 4 &&
      chosenDecrees(priestViews(run)).length === 0 &&
      agreementHolds(priestViews(run)),
  },

  "b3-bites": {
    title: "A later president is bound by an earlier vote",
    question: "May a new leader propose any value it likes?",
    settings: { crashes: 1 },
    seed: 4,
    watch:
      "Five voters may only ever choose one value. Leader A will crash halfway through a ballot on α, and Δ will take over wanting β. Which value may it propose?",
    script: [
      cue.request("A", { decree: "α" }),
      cue.deliver("NextBallot", "A", "B"),
      cue.deliver("NextBallot", "A", "Γ"),
      cue.deliver("LastVote", "B", "A"),
      cue.deliver("LastVote", "Γ", "A"),
      cue.deliver("BeginBallot", "A", "B"),
      cue.crash("A"),
      cue.request("Δ", { decree: "β" }),
      cue.deliver("NextBallot", "Δ", "E"),
      cue.deliver("NextBallot", "Δ", "B"),
      cue.deliver("LastVote", "E", "Δ"),
      cue.deliver("LastVote", "B", "Δ"),
    ],
    moments: {
      "president-leaves": { title: "The leader crashes", when: ({ kind }) => kind === "crash" },
      "b3-bites": {
        title: "B3 binds the new leader",
        when: (step) => {
          const wish = step.node === undefined ? undefined : step.before[step.node]?.slip.wish;
          return (
            step.sent.some(({ message }) => message.type === "BeginBallot" && message.decree !== wish) &&
            b3Holds(priestViews(step))
          );
        },
      },
      passed: {
        ...passedMoment,
        meanwhile:
          "Δ's majority votes for α. Γ's vote, cast before it promised Δ anything, makes α win A's ballot too: β would have been a second winner.",
      },
    },
    predictions: { "which-decree": decreePrediction("Δ") },
    claim:
      "Δ wanted β but passed α. Only one value may ever be chosen, and Δ could not rule out that α already had been.",
    tryNext: { text: "Let the new leader ignore the earlier vote", breakRule: "B3" },
    shows: (run) => recordedDecrees(priestViews(run)).join() === "α" && chosenDecrees(priestViews(run)).join() === "α",
  },

  "figure-1": {
    title: "Five ballots, as in Figure 1",
    question: "Which earlier vote must a leader follow?",
    poster: "latest",
    settings: { quorums: "figure" },
    steps: figureScript.length,
    watch:
      "Five ballots, one after the other. Which value may each leader propose? The first two have a free choice, but the other three do not.",
    script: figureScript,
    moments: {
      free: { title: "The first ballot is free to choose", when: proposes("Δ") },
      "free-again": {
        title: "So is the second: nobody in its quorum has voted",
        when: proposes("Γ"),
      },
      bound: { title: "The third is bound to α by one vote", when: proposes("E") },
      latest: {
        title: "The fourth sees α and β, and the later vote binds it",
        when: proposes("A"),
      },
      chosen: chosenMoment,
      after: { title: "The fifth can only confirm it", when: proposes("B") },
    },
    claim:
      "β was chosen in ballot 27, although α had more votes before it. The latest vote binds a leader, not the most common one.",
    tryNext: { text: "Add unreliable messengers", scenario: "hostile-messengers" },
    shows: (run) => {
      const summaries = allBallots(priestViews(run)).map(
        ({ number, decree, opened, voters }) => `${number} ${decree} ${opened.join("")} ${voters.join("")}`,
      );
      return (
        summaries.join(", ") === "2 α ABΓΔ Δ, 5 β ABΓE Γ, 14 α BΔE BE, 27 β AΓΔ AΓΔ, 29 β BΓΔ B" &&
        chosenDecrees(priestViews(run)).join() === "β" &&
        b3Holds(priestViews(run))
      );
    },
  },

  "hostile-messengers": {
    title: "Messengers that lose, duplicate and delay messages",
    question: "Can lost and repeated messages make the ledgers disagree?",
    settings: { messengers: "hostile", crashes: 3, drops: 8, duplicates: 4, cuts: 2 },
    steps: 90,
    watch:
      "Messages are lost or arrive twice, and voters crash and restart. The value takes longer to pass, but the ledgers still agree.",
    schedule: [request(0, "A", { decree: "α" }), request(6, "Δ", { decree: "β" })],
    moments: { chosen: chosenMoment },
    claim:
      "Lost messages and absent voters only delayed the outcome. One value was chosen, and no two ledgers disagree.",
    tryNext: { text: "Let a voter lose its ledger", scenario: "disk-lost" },
    shows: (run) =>
      chosenDecrees(priestViews(run)).length === 1 &&
      agreementHolds(priestViews(run)) &&
      ["drop", "crash"].every((kind) => run.steps.some((step) => step.kind === kind)),
  },

  "without-b3": {
    title: "Without B3: two decrees",
    question: "What if a leader ignores the votes it hears of?",
    settings: { priests: 3 },
    without: ["B3"],
    steps: 11,
    watch: "A has already recorded α. Γ hears of a vote for α and proposes β anyway.",
    script: [
      ...openBallot("A", "α", "B"),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("Voted", "B", "A"),
      ...openBallot("Γ", "β", "B"),
      cue.deliver("BeginBallot", "Γ", "B"),
      cue.deliver("Voted", "B", "Γ"),
    ],
    moments: {
      overwritten: { title: "The earlier vote is ignored", when: (step) => !b3Holds(priestViews(step)) },
      violated: disagreementMoment,
    },
    predictions: { "which-decree": decreePrediction("Γ") },
    claim:
      "Γ ignored B's vote for α, which had already been chosen, so two ledgers now hold different values. Overlapping quorums are useless unless the leader acts on what they report.",
    tryNext: { text: "Lose a ledger instead", scenario: "disk-lost" },
    ...twoDecrees,
  },

  "disk-lost": {
    title: "A disk is lost: two decrees",
    question: "What if a crash wipes a server's disk?",
    settings: { priests: 3, crashes: 1 },
    without: ["ledger"],
    steps: 12,
    watch: "B votes for α and then loses its disk. It restarts, has no record of its vote, and votes again.",
    script: [
      ...openBallot("A", "α", "B"),
      cue.deliver("BeginBallot", "A", "B"),
      cue.deliver("Voted", "B", "A"),
      cue.crash("B"),
      cue.restart("B"),
      ...openBallot("Γ", "β", "B"),
      cue.deliver("BeginBallot", "Γ", "B"),
      cue.deliver("Voted", "B", "Γ"),
    ],
    moments: {
      empty: { title: "B restarts with an empty ledger", when: ({ kind }) => kind === "restart" },
      violated: disagreementMoment,
    },
    claim:
      "B was the only voter in both quorums, and it forgot its vote for α, so β passed as well. Votes must be on stable storage.",
    tryNext: { text: "Try smaller quorums", scenario: "two-votes" },
    ...twoDecrees,
  },

  ...quorumScenarios,

  takeover: {
    title: "Another priest finishes the ballot",
    question: "Is a value lost when its leader crashes?",
    settings: { priests: 3, takeover: true },
    watch: "A crashes for good just after α is chosen, without telling anyone. Watch the other two find out.",
    script: [...openBallot("A", "α", "B", "Γ"), cue.deliver("BeginBallot", "A", "B"), cue.crash("A")],
    moments: {
      chosen: chosenMoment,
      "takes-over": { title: "A voter times out and takes over", when: ({ kind }) => kind === "timer" },
      passed: passedMoment,
    },
    claim:
      "Nobody announced α, but the next ballot found B's vote and passed α again. A chosen value outlives its leader.",
    tryNext: { text: "Try to break agreement", scenario: "goal-disagree" },
    shows: (run) => run.down.includes("A") && holdsForEveryLedger(run, (outcome) => outcome === "α"),
  },

  "goal-disagree": {
    ...manualScenario,
    title: "Goal: break agreement",
    watch: "Nothing happens by itself here. Ask A to pass one value and B another, and choose which messages arrive.",
    goal: {
      title: "Get two different values chosen or recorded.",
      property: "agreement",
      hint: "Try it by hand, then run the checker. Switch off a rule, and run it again.",
    },
  },

  "goal-fewest": {
    ...manualScenario,
    title: "Goal: pass a decree in the fewest steps",
    watch:
      "Nothing happens by itself here. What is the smallest number of steps from a client's request to a recorded value?",
    goal: {
      title: "Get a value into a ledger in as few steps as you can.",
      property: "passed",
      hint: "Ask A to pass a value, then deliver messages. The checker finds the shortest run.",
    },
  },
};
