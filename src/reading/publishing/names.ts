// The names on questions are a field of their own, which a public season does not publish.

/** The guide's own label stays. */
export const withoutNames = (markdown: string): string =>
  markdown.replace(/^[\s>]*:{3,}\s*point\b[^\r\n]*/gm, (header) =>
    header.replace(/\sby=(?!"guide"|guide\b)(?:"[^"]*"|\S*)/g, ""),
  );
