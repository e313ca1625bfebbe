// Recognises the words that tell the reader to handle a picture. A chart's cue does not say that it has a handle.

/** Captures the clause, from its verb on. */
const gesture =
  /(?:(?:^|[.,:;?!] )(?:(?:and|now|or|then) )?|\byou can )((?:drag|try dragging|slide|click|move the (?:slider|handle)s?) [^.,:;?!]*)/im;
/** These verbs also describe what a protocol does, so they address the reader only in bold. */
const task = /^(?:now )?(?:add|choose|fail|lose|pick|reverse|switch|try|type) /i;

export const isInvitation = (text: string, boldPhrases: readonly string[]): boolean =>
  gesture.test(text) || boldPhrases.some((phrase) => task.test(phrase));

const imperative =
  /^(?:now |[^,]+, )?(?:add|choose|click|drag|fail|get|have|leave|lose|make|move|pick|press|produce|remove|reverse|slide|split|switch|try|type|write) /i;

/** Whether bold words tell the reader what to do with a picture. Questions and the names of commands are bold too. */
export const isInstruction = (bold: string): boolean => imperative.test(bold) && !/[?…]$/.test(bold);

export const isDrag = (instruction: string): boolean =>
  /^(?:now )?(?:drag|try dragging|slide|move) /i.test(instruction);

/** Returns the extent of the first clause that asks for a drag or a click. */
export function findGesture(text: string): { readonly start: number; readonly end: number } | undefined {
  const match = gesture.exec(text);
  if (!match?.[1]) return undefined;
  const start = match.index + match[0].length - match[1].length;
  return { start, end: start + match[1].trimEnd().length };
}
