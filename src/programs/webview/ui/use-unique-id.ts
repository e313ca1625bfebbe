// An id for an element. Preact's `useId` counts within one root, and a page has many: each slot of notes is one.
import { useState } from "preact/hooks";

let count = 0;

export const useUniqueId = (): string => useState(() => `unique-${++count}`)[0];
