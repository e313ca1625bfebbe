// Recognises a paragraph that tells the reader to handle a picture. A chart's cue does not say that it has a handle.

const gesture =
  /(?:(?:^|[.,:;?!] )(?:(?:and|now|or|then) )?|\byou can )(?:drag|try dragging|slide|click|move the (?:slider|handle)s?) /im;
/** These verbs also describe what a protocol does, so they address the reader only in bold. */
const task = /^(?:now )?(?:add|choose|fail|lose|pick|reverse|switch|try|type) /i;

export const isInvitation = (text: string, boldPhrases: readonly string[]): boolean =>
  gesture.test(text) || boldPhrases.some((phrase) => task.test(phrase));
