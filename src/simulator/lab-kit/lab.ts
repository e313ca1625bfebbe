// The interface between a simulation (a *lab*) and the command palette, tree view, reader, player, CLI and tests.
// Behaviour is declared as methods, whose parameters are bivariant, so that a simulation with specific types is
// assignable to a plain `Lab`.
import type { ScriptCue } from "#simulator/kernel/step-choosers";
import type { Phrase } from "#simulator/kernel/phrase";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { NetworkModel } from "#simulator/kernel/network";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Link, World } from "#simulator/kernel/world";
import type { Recording } from "#simulator/kernel/recording";
import type { PlanEntry, Timing } from "#simulator/kernel/timing";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import type { Presenter } from "#simulator/views/presenter";
import type { Board } from "#simulator/views/diagram/board/contract";
import type { DiagramLayer } from "#simulator/views/space-time/layers";
import type { ProposalResult, ProposalVerdict } from "./check-results";
import type { GuideSection } from "./guide";
import type { LabInvention } from "./lab-invention";
import type { LabPlay, PlayPosition } from "./lab-play";
import type * as Contract from "./contract/contract";
import type { RuleSentences } from "./rule-sentences";
import type { RuleStatement } from "./rule-statement";

interface Declared {
  readonly id: string;
  readonly title: string;
  /** A one-sentence description; empty if the title is enough. */
  readonly help: string;
}

export interface ChoiceOption {
  readonly value: string;
  readonly title: string;
  /** A short description, for a title that may be unfamiliar. */
  readonly says?: string;
}

/**
 * Returns an upper bound that depends on the other parameters: of 14 racks, at most 14 can fail. Larger values are
 * clamped.
 */
export type DependentMax = (others: Readonly<Record<string, ParameterValue>>) => number;

interface NumericRange {
  readonly min: number;
  readonly max: number;
  readonly most?: DependentMax;
  readonly initial: number;
  readonly unit?: string;
}

/** A setting of a run. This one declaration drives the controls, the validation and the CLI's flags. */
export type Parameter = Declared & {
  /** Returns whether the parameter has any effect given the others. If not, it is hidden. */
  applies?(others: Readonly<Record<string, ParameterValue>>): boolean;
  /** It exists only so that saved runs replay. See `offeredParameters`. */
  readonly isRetired?: true;
} & (
    | (NumericRange & { readonly kind: "integer" })
    | (NumericRange & { readonly kind: "number"; readonly step: number })
    | {
        readonly kind: "choice";
        readonly options: readonly ChoiceOption[];
        readonly initial: string;
        /** Set if the choice only renames things. */
        readonly cosmetic?: true;
        readonly typed?: Contract.TypedChoice;
      }
    | { readonly kind: "switch"; readonly initial: boolean }
  );

/** A rule of the paper that can be turned off, under the paper's name for it. */
export interface ProtocolRule extends RuleStatement, RuleSentences {
  readonly id: string;
  readonly title: string;
  /** Where the paper states it, e.g. "§2.1". */
  readonly section: string;
  /** Whether the paper's own design lacks the rule. */
  readonly notInPaper?: boolean;
  /** The id of the property that is violated without the rule. */
  readonly protects: string;
  /** A small configuration that exhibits the violation. */
  readonly broken: { readonly parameters: Readonly<Record<string, ParameterValue>> };
  /** Returns whether the design that the parameters select has the rule. Without this method, every design does. */
  applies?(parameters: RunSetup["parameters"]): boolean;
  /** For a rule that is a condition on the parameters: returns whether they meet it. */
  isMetBy?(parameters: RunSetup["parameters"]): boolean;
  /** The ids of the parameters that are ignored while the rule is off. */
  readonly overrides?: readonly string[];
  /** The code that enforces the rule. */
  readonly source?: RuleSource | undefined;
}

/** A rule's code, as its author wrote it (`compiler/rule-code.ts`). */
export interface RuleSource {
  /** The paragraph that tests the rule, with its comment. */
  readonly excerpt: readonly CodeLine[];
  /** Every function that tests the rule, in full. */
  readonly functions: readonly (readonly CodeLine[])[];
  /** The handlers of the protocol's one-file version, if it has one. */
  readonly wholeAlgorithm?: readonly CodeLine[] | undefined;
}

export interface CodeLine {
  readonly text: string;
  /** The offsets between which the text reads the rule's switch, in order. */
  readonly marks?: readonly (readonly [from: number, to: number])[];
}

/** A rule whose alternative the reader is asked to judge (see `Proposal`). Switching it off adopts the proposal. */
export interface LabProposal extends ProtocolRule {
  readonly text: string;
  /** The changed rule, stated exactly; empty if the author gave only `text`. */
  readonly instead: string;
  readonly verdict: ProposalVerdict;
  readonly reason: string;
  /** The id, in `Lab.rules`, of the rule whose sentence in the paper it would change. */
  readonly changes: string | undefined;
  readonly unlike: readonly string[];
  /** The settings that the proposal declares, which override those of the rules in `unlike`. */
  readonly ownSettings: Readonly<Record<string, ParameterValue>>;
  /** The settings that free play starts with while the proposal is adopted. */
  readonly playSettings: Readonly<Record<string, ParameterValue>>;
  readonly script: readonly ScriptCue<unknown, unknown, unknown>[] | undefined;
  /** What `judgeProposal` returns. It is stored only for built-in simulations. */
  readonly result?: ProposalResult;
  /** Plays the stored failure or near miss. It is not in `Lab.scenarios`, so no menu reveals it. */
  readonly scenario?: Scenario;
}

/** A key step that guides can link to: the first step of a scenario's run for which `when` is true. */
export interface LabMoment<S, M, I> extends Omit<Contract.Moment<Contract.Types>, "when"> {
  readonly id: string;
  when(event: TraceEvent<M, I>, after: World<S, M>, before: World<S, M>): boolean;
}

/** A question asked before a step is shown. The correct answer is not stored, but computed from the step. */
export interface Prediction<S, M, I> {
  readonly id: string;
  readonly ask: string;
  /** The question is asked before the first step for which this is true. */
  when(event: TraceEvent<M, I>, after: World<S, M>, before: World<S, M>): boolean;
  /** Exactly one must hold for that step. A test checks this for the scenario's own run. */
  readonly answers: readonly {
    readonly text: string;
    /** Why the answer is right, in one or two sentences. Required for the answer that the scenario's own run gives. */
    readonly reason?: string;
    holds(event: TraceEvent<M, I>, after: World<S, M>, before: World<S, M>): boolean;
  }[];
}

/** A goal to achieve by hand or prove impossible: violating an invariant, or reaching a "reachable" property. */
export interface ScenarioGoal {
  readonly title: string;
  /** How to begin, in one or two sentences. */
  readonly hint: string;
  readonly property: string;
  readonly waives?: readonly string[];
}

/** The one-sentence summary of a step. Nodes that it names are highlighted in the diagram. */
export interface StepSummary extends Pick<Contract.StepSummary, "section" | "usual"> {
  readonly phrase: Phrase;
  /** The step's purpose, rather than the rule that requires it, in one or two short sentences. */
  readonly reason?: Phrase;
}

/** What `Lab.picture` receives in addition to the world. */
interface PictureContext<S, M, I> {
  /**
   * The whole run, and the index of the state to draw. Later steps may be used to size axes but must not be revealed.
   */
  readonly run: Recording<S, M, I>;
  readonly cursor: number;
  /** True time, and the reading of each node's clock. */
  readonly now: number;
  readonly clocks: Readonly<Record<NodeId, number>>;
  /** The node that the user is pointing at, or that an unanswered prediction question is about. */
  readonly focus: NodeId | undefined;
  /** Whether the picture is drawn for free play. */
  readonly live?: boolean;
  /** The picture that a guide's cast has asked for. */
  readonly telling?: string | undefined;
  /** The rule that a switch compares, on both of its sides. */
  readonly switched?: string | undefined;
  /** Set on the frame on which a switch's side rests. `decidedAt` is the state just after its decision. */
  readonly resting?: { readonly decidedAt: number } | undefined;
  /** The violation that the picture's callout reports. */
  readonly violation?: { readonly invariant: string; readonly on: readonly string[] } | undefined;
}

/** What to try after a scenario: another scenario of the same simulation, or a counterexample without one rule. */
export type FollowUp = {
  /** The button's label, as a command: "Crash the leader before it commits". */
  readonly text: string;
} & ({ readonly scenario: string } | { readonly breakRule: string });

/** The fields that a scenario keeps exactly as its author wrote them. */
type ScenarioAsWritten = Pick<
  Contract.Scenario<Contract.Types>,
  "title" | "question" | "premise" | "spotlight" | "opens" | "poster" | "repeatsFrom" | "layers"
>;

export interface Scenario<S = unknown, M = unknown, I = unknown> extends ScenarioAsWritten {
  readonly id: string;
  /** What to watch for, one sentence. */
  readonly watch: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly off: readonly string[];
  readonly seed: number;
  /** The scenario's planned requests and faults, with their times. The seed decides everything else. */
  readonly schedule: readonly PlanEntry<I>[];
  /** Selects the first steps, one per entry. The seeded scheduler chooses the rest. */
  readonly script?: readonly ScriptCue<S, M, I>[];
  /** The number of steps to prepare when the scenario opens. The run may end sooner. */
  readonly steps: number;
  readonly moments: readonly LabMoment<S, M, I>[];
  readonly predictions?: readonly Prediction<S, M, I>[];
  readonly goal?: ScenarioGoal;
  /** The conclusion, in one or two sentences. It is displayed at the end of the run, provided that `shows` holds. */
  readonly claim: string;
  /** Returns whether the run bears out `claim`. */
  shows(run: Recording<S, M, I>): boolean;
  /** Offered with the conclusion. Defaults to the simulation's next scenario. */
  readonly tryNext?: FollowUp;
  /** Set only on a scenario that was restored to an earlier version of the defaults (see `runs/defaults.ts`). */
  readonly defaults?: number;
}

/** The values that one change of a simulation's defaults replaced. */
interface FormerDefaults<S = unknown, M = unknown, I = unknown> {
  /** The former initial values. For a new parameter, the value that gives the former behaviour. */
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  /** The former fields of each scenario that changed. A field replaces today's as a whole. */
  readonly scenarios?: Readonly<
    Record<string, Partial<Pick<Scenario<S, M, I>, "parameters" | "off" | "seed" | "schedule" | "script" | "steps">>>
  >;
}

export interface PublishedValue {
  readonly figure: string;
  readonly source: string;
  /** Returns the published value for this setup, to plot beside ours, or undefined if the paper has none. */
  value?(setup: RunSetup): number | undefined;
  /** Why our value may differ, in one sentence. */
  readonly differs?: string;
}

/** A metric computed from a run. */
export interface Measure<S = unknown, M = unknown, I = unknown> {
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  /**
   * For a yes/no metric, the value of "yes" (1 or 100; "no" is 0). The mean is then treated as a proportion when its
   * confidence interval is computed.
   */
  readonly yes?: number;
  /** The paper's figure, where it has one, with its source. */
  readonly paper?: PublishedValue;
  /**
   * Returns an incremental evaluator. Call it with 0 and then with each successive length; it returns the value so far,
   * or undefined if there is none yet. Each call costs only as much as its step.
   */
  evaluator(run: Recording<S, M, I>, setup: RunSetup): (length: number) => number | undefined;
}

/** Alternative names for the paper's terms. A simulation's first vocabulary is the paper's own. */
interface Vocabulary extends Contract.Vocabulary {
  readonly id: string;
}

/** Metadata common to protocol simulations and charts. */
export interface LabMetadata {
  /** In kebab-case. */
  readonly id: string;
  readonly title: string;
  readonly paper: string;
  /** The id of the reading session that the simulation belongs to, e.g. "s2". */
  readonly session: string;
  readonly summary: string;
  /** What the model leaves out or simplifies, one sentence each. */
  readonly simplifications: readonly string[];
  readonly guide: readonly GuideSection[];
}

export interface Lab<S = unknown, M = unknown, I = unknown> extends LabMetadata {
  readonly kind?: undefined;
  readonly parameters: readonly Parameter[];
  /** A configuration small enough for an exhaustive search. */
  readonly smallest: { readonly parameters: Readonly<Record<string, ParameterValue>> };
  /** The configuration for liveness checks; undefined if the simulation has no liveness goals. */
  readonly liveness?: { readonly parameters: Readonly<Record<string, ParameterValue>> };
  /**
   * Integer settings that exist only to keep the state space finite, such as the highest term. A run that stalls
   * because of one is never reported as blocking.
   */
  readonly bounds?: readonly string[];
  /** Set if the simulation declares `assumptions`, and so promises to recover from every other fault. */
  readonly statesAssumptions?: true;
  /** Returns false for a setup under which a property fails by design. */
  assumes?(setup: RunSetup): boolean;
  readonly rules: readonly ProtocolRule[];
  /** Kept apart from `rules`, because a list of the rules that the protocol needs would give the answers away. */
  readonly proposals: readonly LabProposal[];
  readonly vocabularies: readonly Vocabulary[];
  build(setup: RunSetup): NetworkModel<S, M, I>;
  /** Returns the latency and fault rates. The scenario supplies the plan. */
  timing(setup: RunSetup): Omit<Timing<I>, "plan">;
  readonly scenarios: readonly Scenario<S, M, I>[];
  /** The ids of the scenarios to list first, in order. The others are folded away. Undefined lists them all. */
  readonly featured?: readonly string[];
  /** One entry for each change of the defaults, oldest first, so that runs saved before it replay unchanged. */
  readonly formerDefaults?: readonly FormerDefaults<S, M, I>[];
  /** The simulation's own account of a state. Anything that is shown to the user goes through `describeState`. */
  situation(at: PlayPosition, isAtRest: boolean): Contract.Outlook | undefined;
  /** Whether a situation without `isUnfinished` means that no work is unfinished. */
  readonly explainsWaits: boolean;
  /** How a run turns out for people. Anything that is shown to the user goes through `endingOf`. */
  readonly ending?: {
    observe(at: PlayPosition, telling?: string): readonly Contract.Observation[];
    followUp(at: PlayPosition): Contract.Move | undefined;
    outcome(at: PlayPosition): Contract.HandleOutcome | undefined;
    phase(state: unknown, self: NodeId): Contract.NodePhase | undefined;
  };
  readonly play: LabPlay;
  /** The act “Invent it”, if the simulation offers it. `invent/design.ts` resolves its ids. */
  readonly invention?: LabInvention;
  readonly measures: readonly Measure<S, M, I>[];
  readonly messageTypes: readonly string[];
  readonly presenter: Presenter<S, M, I>;
  /** Returns a step's summary. If undefined, the step's narration and first explanation are shown instead. */
  summarizeStep?(
    event: TraceEvent<M, I>,
    after: World<S, M>,
    before: World<S, M>,
    setup: RunSetup,
  ): StepSummary | undefined;
  /** Returns the relations between events that can be overlaid on the space-time diagram, bottom layer first. */
  layers?(setup: RunSetup): readonly DiagramLayer<S, M, I>[];
  /** Returns additional views of a state: tables, matrices, maps. */
  exhibits?(world: World<S, M>, setup: RunSetup): readonly Exhibit[];
  /** The links that exist now, or undefined if the network is fully connected. Only these can be clicked. */
  links?(setup: RunSetup, world: World<S, M>): readonly Link[] | undefined;
  /** Describes the diagram of a state. Without this method, the nodes are drawn in a circle with their status. */
  picture?(world: World<S, M>, step: PictureContext<S, M, I>, setup: RunSetup): Board | undefined;
}
