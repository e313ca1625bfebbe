// Reconstructs the order of a string key's updates from the values that reads return. A *fragment* is the string
// argument of one write or append. A value read is a write's fragment followed by appended ones, and these operations
// form a *chain*. The same fragment may be appended more than once, provided that the timing identifies each
// occurrence.
import { addToGroup } from "#base/maps";
import { type History, type Operation, responseTime, type JsonValue } from "../history";

/** An operation's history index, and the rank of the first response that revealed its position in a chain. */
export interface ChainMember {
  readonly index: number;
  readonly revealedAt: number;
}

/** A value that the key held, identified by the write or append that completed it. */
interface Version extends ChainMember {
  readonly length: number;
  readonly reads: ChainMember[];
}

/** A write and the appends that followed it. `write` is -1 for the initial value. */
export interface AppendChain {
  readonly write: number;
  /** The longest value read. */
  text: string;
  /** In order, starting with the write alone. */
  readonly versions: Version[];
  /** The latest invocation time in the chain. */
  lastInvocation: number;
}

export class AppendChains {
  readonly #history: History;
  readonly #writes = new Map<string, number[]>();
  readonly #appends = new Map<string, number[]>();
  readonly #fragmentLengths = new Set<number>();
  #fragmentLengthMax = 1;
  readonly #chainsByWrite = new Map<number, AppendChain>();
  readonly #placedAppends = new Set<number>();
  /** The chain of the previous read, if no other chain can start the same way. */
  #previousChain: AppendChain | undefined;

  private constructor(history: History) {
    this.#history = history;
  }

  /** Indexes the fragments of the given operations. Returns undefined if any has a value that is not a string. */
  static of(history: History, indices: readonly number[]): AppendChains | undefined {
    const chains = new AppendChains(history);
    for (const index of indices) {
      const { kind, input, output = null, status } = history[index] as Operation;
      if (kind === "read") {
        if (status === "ok" && asAppendString(output) === undefined) return undefined;
        continue;
      }
      if (kind === "cas" || typeof input !== "string" || input === "") return undefined;
      const byFragment = kind === "write" ? chains.#writes : chains.#appends;
      addToGroup(byFragment, input, index);
      chains.#fragmentLengths.add(input.length);
      chains.#fragmentLengthMax = Math.max(chains.#fragmentLengthMax, input.length);
    }
    return chains;
  }

  get all(): readonly AppendChain[] {
    return [...this.#chainsByWrite.values()];
  }

  /** Whether a write or append has been placed in a chain. */
  has(index: number): boolean {
    return this.#chainsByWrite.has(index) || this.#placedAppends.has(index);
  }

  /**
   * Matches a read's value to a chain, extending the chain if necessary. Call this in response order, with the
   * response's rank as `revealedAt`. Returns "unclear" if the value has several explanations, and "impossible" if it
   * has none.
   */
  addRead(index: number, revealedAt: number): "clear" | "unclear" | "impossible" {
    const { output = null } = this.#history[index] as Operation;
    const text = asAppendString(output) ?? "";
    const latest =
      this.#previousChain !== undefined && text.startsWith(this.#previousChain.text) ? this.#previousChain : undefined;
    const chain = latest ?? this.#chainFor(index, text, revealedAt);
    if (typeof chain === "string") return chain;
    if (!chain.text.startsWith(text)) {
      const outcome = text.startsWith(chain.text) ? this.#extendChain(chain, index, text, revealedAt) : "impossible";
      if (outcome !== "clear") return outcome;
    }
    const version = chain.versions.findLast(({ length }) => length <= text.length);
    if (version?.length !== text.length) return "impossible";
    version.reads.push({ index, revealedAt });
    return "clear";
  }

  #chainFor(read: number, text: string, revealedAt: number): AppendChain | "unclear" | "impossible" {
    const firstFragment = text === "" ? "" : this.#fragmentAt(text, 0);
    if (typeof firstFragment !== "string") return firstFragment.problem;
    const { invoked } = this.#history[read] as Operation;
    const writes = (this.#writes.get(firstFragment) ?? []).filter((write) =>
      this.#isInvokedBeforeResponse(write, read),
    );
    const roots = firstFragment === "" || this.#appends.has(firstFragment) ? [-1, ...writes] : writes;
    // Rule out candidates that were overwritten before the read was invoked.
    const candidates = roots.length < 2 ? roots : roots.filter((root) => !this.#isOverwritten(root, invoked));
    const [write] = candidates;
    if (write === undefined) return "impossible";
    if (candidates.length > 1) return "unclear";
    const chain = this.#chainsByWrite.get(write) ?? this.#startChain(write, firstFragment, revealedAt);
    // A shorter text may also be the start of another fragment.
    this.#previousChain =
      text.length >= this.#fragmentLengthMax &&
      (this.#writes.get(firstFragment)?.length ?? 0) + Number(this.#appends.has(firstFragment)) === 1
        ? chain
        : undefined;
    return chain;
  }

  #startChain(write: number, firstFragment: string, revealedAt: number): AppendChain {
    const isInitial = write === -1;
    const text = isInitial ? "" : firstFragment;
    const lastInvocation = isInitial ? -Infinity : (this.#history[write] as Operation).invoked;
    const chain = {
      write,
      text,
      versions: [{ index: write, revealedAt, length: text.length, reads: [] }],
      lastInvocation,
    };
    this.#chainsByWrite.set(write, chain);
    return chain;
  }

  #isInvokedBeforeResponse(index: number, read: number): boolean {
    return (this.#history[index] as Operation).invoked <= responseTime(this.#history[read] as Operation);
  }

  #isOverwritten(root: number, deadline: number): boolean {
    const since = root === -1 ? -Infinity : responseTime(this.#history[root] as Operation);
    return [...this.#writes.values()].some((operations) =>
      operations.some((write) => {
        const operation = this.#history[write] as Operation;
        return write !== root && operation.invoked > since && responseTime(operation) < deadline;
      }),
    );
  }

  #extendChain(chain: AppendChain, read: number, text: string, revealedAt: number): "clear" | "unclear" | "impossible" {
    for (let at = chain.text.length; at < text.length;) {
      const fragment = this.#fragmentAt(text, at);
      if (typeof fragment !== "string") return fragment.problem;
      const all = this.#appends.get(fragment) ?? [];
      const candidates = all.filter(
        (append) =>
          !this.#placedAppends.has(append) &&
          this.#isInvokedBeforeResponse(append, read) &&
          responseTime(this.#history[append] as Operation) >= chain.lastInvocation,
      );
      const [index] = candidates;
      if (index === undefined) return "impossible";
      if (candidates.length > 1) return "unclear";
      this.#placedAppends.add(index);
      chain.lastInvocation = Math.max(chain.lastInvocation, (this.#history[index] as Operation).invoked);
      at += fragment.length;
      chain.versions.push({ index, revealedAt, length: at, reads: [] });
    }
    chain.text = text;
    return "clear";
  }

  /** Returns the fragment that starts at offset `at` of `text`, or a problem if none or several match. */
  #fragmentAt(text: string, at: number): string | { readonly problem: "impossible" | "unclear" } {
    let found: string | undefined;
    for (const length of this.#fragmentLengths) {
      const fragment = text.slice(at, at + length);
      if (fragment.length < length || !(this.#appends.has(fragment) || (at === 0 && this.#writes.has(fragment))))
        continue;
      if (found !== undefined) return { problem: "unclear" };
      found = fragment;
    }
    return found ?? { problem: "impossible" };
  }
}

/** Returns a string value, treating null and [] as "". Returns undefined for any other value. */
export function asAppendString(value: JsonValue): string | undefined {
  if (typeof value === "string") return value;
  return value === null || (Array.isArray(value) && value.length === 0) ? "" : undefined;
}
