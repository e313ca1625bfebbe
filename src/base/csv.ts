// Writes comma-separated values (RFC 4180).

type Cell = string | number | boolean | undefined;

/** A spreadsheet would evaluate it, and a heading may come from anyone's simulation. */
const formula = /^\s*(?:=.|[+@-].*[(|])/s;

function formatCell(cell: Cell): string {
  const plain = String(cell ?? "");
  const text = formula.test(plain) ? `'${plain}` : plain;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export const formatCsv = (rows: readonly (readonly Cell[])[]): string =>
  rows.map((row) => `${row.map(formatCell).join(",")}\r\n`).join("");
