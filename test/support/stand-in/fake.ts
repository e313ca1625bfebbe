// Builds a stand-in for a service or a value, from the parts of it that a test needs.

/** Any member may be missing at any depth, even from what a function returns. */
export type Parts<T> = T extends (...parameters: infer Parameters) => infer Result
  ? (...parameters: Parameters) => Parts<Result>
  : T extends PromiseLike<infer Value>
    ? PromiseLike<Parts<Value>>
    : T extends readonly (infer Item)[]
      ? readonly Parts<Item>[]
      : T extends object
        ? { readonly [Name in keyof T]?: Parts<T[Name]> }
        : T;

/** The compiler checks the given parts against the type that the caller expects, so a fake cannot go stale. */
export const fake = <T>(parts: Parts<NoInfer<T>>): T => parts as T;
