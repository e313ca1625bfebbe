// Wraps long lines to the terminal's width, with a hanging indent.
import wrapAnsi from "wrap-ansi";

/**
 * Wraps a line, indenting its continuation lines. Nothing is wrapped if `columns` is undefined, as it is outside a
 * terminal.
 */
export function wrapWithHangingIndent(
  line: string,
  indent: number,
  columns = process.stdout.columns as number | undefined,
): string {
  const textWidth = (columns ?? 0) - indent;
  if (textWidth < 20) return line;
  const text = wrapAnsi(line.slice(indent), textWidth);
  return line.slice(0, indent) + text.replaceAll("\n", `\n${" ".repeat(indent)}`);
}
