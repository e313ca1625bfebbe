// Runs two transactions against one leader's lock table (§2.1), which resolves conflicts by wound-wait (§4.2.1).

export type Client = "Ann" | "Ben";

/** Ann's transaction is the older. */
export const clients: readonly Client[] = ["Ann", "Ben"];

/** A write adds to the value that its transaction read earlier, or else to the current one, and then commits. */
export type Operation = { readonly client: Client; readonly row: string } & (
  | { readonly kind: "read" }
  | { readonly kind: "write"; readonly adds: number }
);

export interface TableRow {
  readonly name: string;
  readonly value: number;
  readonly owner?: Client | undefined;
}

interface State {
  readonly rows: readonly TableRow[];
  /** The value that each transaction has read. */
  readonly reads: readonly { readonly client: Client; readonly row: string; readonly value: number }[];
  readonly waiting: readonly Operation[];
}

/** One thing that happened, with the state that it left. */
export type LockEvent = State & { readonly client: Client; readonly row: string } & (
    | { readonly kind: "read"; readonly value: number }
    | { readonly kind: "write"; readonly from: number; readonly value: number }
    | { readonly kind: "wait" | "wound"; readonly other: Client }
  );

export interface LockRules {
  /** Whether reads take locks. Writes always do. */
  readonly locks: boolean;
  /** Whether an older transaction aborts a younger one, instead of waiting for it. */
  readonly older: boolean;
}

const release = (client: Client, { rows, reads, waiting }: State): State => ({
  rows: rows.map((row) => (row.owner === client ? { ...row, owner: undefined } : row)),
  reads,
  waiting: waiting.filter((operation) => operation.client !== client),
});

const change = (rows: State["rows"], name: string, fields: Partial<TableRow>): State["rows"] =>
  rows.map((row) => (row.name === name ? { ...row, ...fields } : row));

/** Returns the events that an operation causes, including those of a waiting operation that it unblocks. */
function perform(operation: Operation, state: State, rules: LockRules): readonly LockEvent[] {
  const { client, row } = operation;
  const { rows, reads, waiting } = state;
  const { value = 0, owner } = rows.find(({ name }) => name === row) ?? {};
  const needsLock = rules.locks || operation.kind === "write";
  if (needsLock && owner !== undefined && owner !== client) {
    const wounds = rules.older && clients.indexOf(client) < clients.indexOf(owner);
    if (!wounds) return [{ kind: "wait", client, row, other: owner, rows, reads, waiting: [...waiting, operation] }];
    const freed = release(owner, state);
    const after = { ...freed, rows: change(freed.rows, row, { owner: client }) };
    return [{ ...after, kind: "wound", client, row, other: owner }, ...perform(operation, after, rules)];
  }
  if (operation.kind === "read") {
    const locked = needsLock ? change(rows, row, { owner: client }) : rows;
    return [{ kind: "read", client, row, value, rows: locked, reads: [...reads, { client, row, value }], waiting }];
  }
  const from = reads.find((read) => read.client === client && read.row === row)?.value ?? value;
  const sum = from + operation.adds;
  const after = release(client, { rows: change(rows, row, { value: sum }), reads, waiting });
  const [next] = after.waiting;
  return [
    { ...after, kind: "write", client, row, from, value: sum },
    ...(next ? perform(next, { ...after, waiting: [] }, rules) : []),
  ];
}

export function runOperations(
  rows: readonly TableRow[],
  operations: readonly Operation[],
  rules: LockRules,
): readonly LockEvent[] {
  const events: LockEvent[] = [];
  for (const operation of operations)
    events.push(...perform(operation, events.at(-1) ?? { rows, reads: [], waiting: [] }, rules));
  return events;
}
