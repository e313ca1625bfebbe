// A tournament tree: a priority queue in which each replica has exactly one due time, updated in O(log n).

export class TournamentTree {
  private readonly due: Float64Array;
  /**
   * The winner of each match, as an implicit binary tree: the root is 1, the children of n are 2n and 2n + 1, and the
   * leaves come last.
   */
  private readonly winners: Int32Array;
  private readonly places: number;

  constructor(due: readonly number[]) {
    this.places = 2 ** Math.ceil(Math.log2(Math.max(2, due.length)));
    this.due = new Float64Array(this.places).fill(Infinity);
    this.due.set(due);
    this.winners = Int32Array.from({ length: 2 * this.places }, (_, index) => Math.max(0, index - this.places));
    // Every match is replayed for the last time after all those below it.
    this.due.forEach((time, one) => this.set(one, time));
  }

  get first(): number {
    return this.winners[1] ?? 0;
  }

  dueOf(one: number): number {
    return this.due[one] ?? Infinity;
  }

  /** A tie goes to the lower index. Results are unpredictable, so the winner is selected by a mask, not a branch. */
  set(one: number, time: number): void {
    const { due, winners } = this;
    due[one] = time;
    let winner = one;
    for (let node = one + this.places; node > 1; node >>= 1) {
      const rival = winners[node ^ 1] as number;
      const own = due[winner] as number;
      const other = due[rival] as number;
      winner ^= (winner ^ rival) & -(+(other < own) | (+(other === own) & node));
      winners[node >> 1] = winner;
    }
  }
}
