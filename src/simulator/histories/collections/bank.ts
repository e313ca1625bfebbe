// Checks a bank: every read of all accounts sees the same total, and no balance is missing or, unless overdrafts are
// allowed, negative.
import type { History, Operation, JsonValue } from "../history";
import { asRecord } from "../formats/keys";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

const total = (accounts: ReturnType<typeof accountsOf>): number =>
  accounts.reduce((sum, [, balance]) => sum + Number(balance), 0);

/**
 * Returns the first anomaly among `indices`, the operations on one bank. The total is that of the `initial` balances
 * or, without them, that of the first read of all accounts.
 */
export function checkBank(
  history: History,
  indices: readonly number[],
  allowsOverdraft: boolean,
  initial: JsonValue,
): Anomaly | undefined {
  const reads = indices.flatMap((index) => {
    const { kind, status, output = null } = history[index] as Operation;
    return kind === "read" && status === "ok" && output !== null ? [{ index, accounts: accountsOf(output) }] : [];
  });
  const opening = accountsOf(initial);
  const accountCount = reads.reduce((most, { accounts }) => Math.max(most, accounts.length), opening.length);
  const first = opening.length > 0 ? undefined : reads.find(({ accounts }) => accounts.length === accountCount);
  const expected = total(first?.accounts ?? opening);
  for (const { index, accounts } of reads) {
    const missing = accounts.find(([, balance]) => typeof balance !== "number");
    if (missing)
      return wrongContentAnomaly([index], `Operation ${index + 1} read no balance of account ${missing[0]}.`);
    const overdrawn = accounts.find(([, balance]) => Number(balance) < 0);
    if (overdrawn && !allowsOverdraft) {
      const finding = `Operation ${index + 1} read a balance of ${String(overdrawn[1])} for account ${overdrawn[0]}`;
      return wrongContentAnomaly([index], `${finding}. No account may go below zero.`);
    }
    const sum = total(accounts);
    if (accounts.length < accountCount || sum === expected) continue;
    const finding = first
      ? `Operation ${first.index + 1} read a total of ${expected}, operation ${index + 1} a total of ${sum}`
      : `The bank began with a total of ${expected}, but operation ${index + 1} read a total of ${sum}`;
    return wrongContentAnomaly(first ? [first.index, index] : [index], `${finding}. The total must not change.`);
  }
  return undefined;
}

/** Extracts the accounts from a map, a list of [account, balance] pairs or a list of balances. */
function accountsOf(output: JsonValue): readonly (readonly [name: string, balance: JsonValue])[] {
  const record = asRecord(output);
  if (record) return Object.entries(record);
  return (Array.isArray(output) ? (output as readonly JsonValue[]) : []).map((item, at) =>
    Array.isArray(item) ? [String(item[0]), item.at(-1) as JsonValue] : [`${at + 1}`, item],
  );
}

/** Whether a read returned a map from several names to numbers. */
export function isBalanceMap(output: JsonValue): boolean {
  if (typeof output !== "object" || output === null) return false;
  const isMap = !Array.isArray(output) || (output as readonly JsonValue[]).every((item) => Array.isArray(item));
  const accounts = accountsOf(output);
  return isMap && accounts.length > 1 && accounts.every(([, balance]) => typeof balance === "number");
}
