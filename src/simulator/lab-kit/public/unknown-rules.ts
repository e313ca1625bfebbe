// The prototype of `run.rules`. Reading any name but a rule's throws, because a misspelt rule would silently be off.

export const unknownRules = (ids: readonly string[]): object =>
  new Proxy(
    {},
    {
      get: (plain, name) => {
        if (typeof name === "symbol" || name in plain || name === "toJSON") return Reflect.get(plain, name) as unknown;
        const known = ids.length === 0 ? "This simulation declares none" : `The rules are: ${ids.join(", ")}`;
        throw new Error(`There is no rule “${name}”. ${known}.`);
      },
    },
  );
