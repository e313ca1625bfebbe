// Shows progress on the last line of a terminal. Nothing is shown for the first half second, or if standard error is
// not a terminal, so that logs stay clean.

const initialDelayMs = 500;
const intervalMs = 100;

type Terminal = Pick<NodeJS.WriteStream, "isTTY" | "write">;

export class StatusLine {
  readonly #started: number;
  #nextUpdateMs = initialDelayMs;
  #isVisible = false;

  constructor(
    readonly terminal: Terminal = process.stderr,
    readonly now: () => number = () => performance.now(),
  ) {
    this.#started = now();
  }

  /** Redraws the line. It is throttled, so it can be called for every unit of work. */
  update(text: (seconds: number) => string): void {
    if (!this.terminal.isTTY) return;
    const elapsedMs = this.now() - this.#started;
    if (elapsedMs < this.#nextUpdateMs) return;
    this.#nextUpdateMs = elapsedMs + intervalMs;
    this.#isVisible = true;
    this.terminal.write(`\r${text(elapsedMs / 1000)}\u001B[K`);
  }

  /** Shows a fixed text before work that cannot report progress. */
  announce(text: string): void {
    if (!this.terminal.isTTY) return;
    this.#isVisible = true;
    this.terminal.write(text);
  }

  /** Shows a percentage and an estimate of the remaining time. */
  updatePercentage(done: number, total: number): void {
    this.update((seconds) => {
      const secondsLeft = Math.ceil((seconds / done) * (total - done));
      return `${Math.floor((done / total) * 100)} %${Number.isFinite(secondsLeft) ? `, about ${secondsLeft} s left` : ""}`;
    });
  }

  end(): void {
    if (this.#isVisible) this.terminal.write("\r\u001B[K");
    this.#isVisible = false;
  }
}
