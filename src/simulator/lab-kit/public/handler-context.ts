// Implements `Context` by collecting a handler's effects, so that handling an event remains a pure function.
import type { JsonValue } from "#simulator/kernel/client-history";
import type { Effect, NodeId } from "#simulator/kernel/protocol";
import type { AnyDefinition, AnyMessage, AnyNodeContext, AnyTypes } from "./any-types";
import type { CallGuard } from "./call-guard";
import { callWithFallback } from "./call-guard";
import type { Context, Sentence } from "../contract/contract";
import { sortSets } from "./definition-symmetry";
import { toPhrase } from "./sentences";
import type { UserCodeObservations } from "../user-lab";

/** What all handler calls of one simulation share. */
interface HandlerScope {
  readonly definition: AnyDefinition;
  readonly calls: CallGuard;
  readonly observations: UserCodeObservations;
}

/** A broadcast takes a few characters to request, so the sandbox's limit on data would allow millions of messages. */
const sandboxedEffectsMax = 1000;

export class HandlerContext implements Context<AnyTypes> {
  /** A sandboxed simulation may use every public member. */
  static readonly isLendable = true;
  readonly effects: Effect<AnyMessage>[] = [];
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
  readonly nodes: readonly NodeId[];
  readonly settings: AnyTypes["settings"];
  readonly rules: Readonly<Record<string, boolean>>;
  readonly #node: AnyNodeContext;
  readonly #scope: HandlerScope;
  /** The index of each option that `choose` has returned. */
  readonly #choices: number[] = [];

  constructor(node: AnyNodeContext, scope: HandlerScope) {
    this.self = node.self;
    this.peers = scope.calls.freeze(node.peers);
    this.nodes = node.nodes;
    this.settings = node.settings;
    this.rules = node.rules;
    this.#node = node;
    this.#scope = scope;
  }

  /** Returns a copy of `here` as it is now, in which a handler will repeat the choices that it next makes in `here`. */
  static replayOf(here: HandlerContext): HandlerContext {
    let next = here.#choices.length;
    const pick = <C>(from: readonly C[]): C => from[here.#choices[next++] ?? 0] as C;
    const replay = new HandlerContext({ ...here.#node, pick }, here.#scope);
    replay.effects.push(...here.effects);
    return replay;
  }

  get now(): number {
    this.#scope.observations.readClock = true;
    return this.#node.now;
  }

  choose<C>(from: readonly C[], weights?: readonly number[]): C {
    if (from.length === 0) throw new Error("here.choose was given nothing to choose from.");
    const chosen = this.#node.pick(from, weights);
    this.#choices.push(from.indexOf(chosen));
    return chosen;
  }

  send(to: NodeId, message: AnyMessage): void {
    this.#add({ type: "send", to, message: this.#checked(to, message) });
  }

  resend(to: NodeId, message: AnyMessage): void {
    if (this.#scope.definition.copies !== "resend") throw new Error('here.resend needs copies: "resend".');
    this.#add({ type: "send", to, message: this.#checked(to, message), limit: 1 });
  }

  broadcast(message: AnyMessage): void {
    for (const to of this.peers) this.send(to, message);
  }

  setTimer(timer: string, minDelay: number, maxDelay = minDelay): void {
    this.#add({ type: "setTimer", timer, after: [minDelay, maxDelay] });
  }

  clearTimer(timer: string): void {
    this.#add({ type: "clearTimer", timer });
  }

  explain(
    sentence: Sentence | (() => Sentence),
    { section: given, rule }: { readonly section?: string; readonly rule?: string } = {},
  ): void {
    const { calls, definition } = this.#scope;
    // A proposal is not in the paper, so its section would mislead.
    const cited = rule === undefined ? undefined : definition.rules?.[rule];
    const section = given ?? (cited?.proposal ? undefined : cited?.section) ?? "";
    const marked = (said: Sentence) => toPhrase(said, [this.self, ...this.peers]);
    const say =
      typeof sentence === "function"
        ? () => callWithFallback(calls, () => marked(sentence()), [])
        : () => marked(sentence);
    this.#add(rule === undefined ? { type: "explain", section, say } : { type: "explain", section, say, rule });
  }

  cite(rule: string): void {
    if (this.rules[rule]) this.#add({ type: "cite", rule });
  }

  invoke(
    kind: Parameters<Context<AnyTypes>["invoke"]>[0],
    input: JsonValue = null,
    object = "",
    client = this.self,
  ): void {
    const event = { type: "call", client, object, kind, input: this.#scope.calls.freeze(input) } as const;
    this.#add({ type: "record", event });
  }

  respond(output: JsonValue = null, client = this.self): void {
    const event = { type: "answer", client, output: this.#scope.calls.freeze(output) } as const;
    this.#add({ type: "record", event });
    this.#scope.observations.hasResponded = true;
    const { responseSites, sandbox } = this.#scope.observations;
    responseSites?.set(
      event,
      Object.assign(
        new Error(
          `${this.self} calls here.respond with no operation pending. Each response needs its own here.invoke.`,
        ),
        sandbox && { stack: sandbox.stack() },
      ),
    );
  }

  #add(effect: Effect<AnyMessage>): void {
    if (this.effects.length >= sandboxedEffectsMax && this.#scope.calls.isSandboxed)
      throw new Error(`A handler may have at most ${sandboxedEffectsMax} effects, such as messages and timers.`);
    this.effects.push(effect);
  }

  #checked(to: NodeId, message: AnyMessage): AnyMessage {
    const { definition, calls } = this.#scope;
    if (to !== this.self && !this.peers.includes(to)) throw new Error(`There is no node “${to}” to send to.`);
    if (!Object.hasOwn(definition.onMessage, message.type))
      throw new Error(`onMessage has no handler for “${message.type}”.`);
    return calls.freeze(sortSets(message, definition.sets));
  }
}
