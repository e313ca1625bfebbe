// The comparisons that many referees make.

export const same = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Tests every ordered pair of distinct items. */
export const somePair = <T>(items: readonly T[], test: (a: T, b: T) => boolean): boolean =>
  items.some((a, i) => items.some((b, j) => i !== j && test(a, b)));

export const differ = (values: readonly unknown[]): boolean => values.some((value) => !same(value, values[0]));

export const repeats = (values: readonly unknown[]): boolean => new Set(values).size < values.length;

/** Whether some key is paired with two different values. */
export function conflict(pairs: readonly (readonly [key: unknown, value: unknown])[]): boolean {
  const latest = new Map(pairs);
  return pairs.some(([key, value]) => !same(latest.get(key), value));
}

/** Whether two of the lists differ at some position, so that neither is a prefix of the other. */
export const diverge = (lists: readonly (readonly unknown[])[]): boolean =>
  conflict([...new Set(lists)].flatMap((list) => [...list.entries()]));

export const startsWith = (list: readonly unknown[], prefix: readonly unknown[]): boolean =>
  prefix.every((item, at) => same(item, list[at]));

/** Returns every way to pick one option from each list. */
export const combinations = <T>(options: readonly (readonly T[])[]): readonly (readonly T[])[] =>
  options.reduce<T[][]>((all, some) => all.flatMap((picked) => some.map((option) => [...picked, option])), [[]]);

/** Returns the messages of one type that some steps sent, each with its envelope and its step. */
export const sentOfType = <S extends { readonly sent: readonly { to: string; message: { type: string } }[] }, const K>(
  steps: readonly S[],
  type: K & S["sent"][number]["message"]["type"],
) =>
  steps.flatMap((step) =>
    step.sent.flatMap(({ to, message }) =>
      message.type === type ? [{ step, to, message: message as S["sent"][number]["message"] & { type: K } }] : [],
    ),
  );
