// HTML escaping. All text from sessions, notes and simulations passes through here before it reaches a page.

export function escapeHtml(text: string): string {
  if (!/[&<>"']/.test(text)) return text;
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;")
    .replaceAll("'", "&#39;");
}

export const withCurlyQuotes = (text: string): string =>
  text
    .replace(/(^|[\s([{\u2014])"/g, "$1\u201c")
    .replaceAll('"', "\u201d")
    .replace(/(^|[\s([{\u2014\u201c])'/g, "$1\u2018")
    .replaceAll("'", "\u2019");

/** Escapes prose and converts straight quotes to curly ones. Not used for titles, which stay as published. */
export const escapeProse = (text: string): string => escapeHtml(withCurlyQuotes(text));

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Formats attributes for an opening tag, each preceded by a space. Undefined values are omitted. */
export function htmlAttributes(values: Attributes): string {
  let html = "";
  for (const name in values) if (values[name] !== undefined) html += ` ${name}="${escapeHtml(String(values[name]))}"`;
  return html;
}
