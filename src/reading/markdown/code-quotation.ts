// Quoted code is written in a fence, which keeps its lines and needs no escapes.

export function fenceCode(code: string, info = ""): string {
  const fence = "`".repeat((code.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), 3));
  return `${fence}${info}\n${code}\n${fence}`;
}

/** Returns undefined unless the Markdown is one fenced block. The user may have named its language. */
export function unfenceCode(markdown: string): string | undefined {
  const [, fence = "", code] = /^(`{3,})[\w+#-]*\n([^]*)\n\1$/.exec(markdown) ?? [];
  return code?.includes(fence) ? undefined : code;
}
