// Converts the numbering styles of sections and captions to Arabic numerals, so that they can be compared.

const romanUnits = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];

/** Matches the Roman numerals I to XXXIX. */
export const romanPattern = "(?=[IVX])X{0,3}(?:IX|IV|V?I{0,3})";

/** Returns the value of "IV" or "4", and NaN for anything else. */
export function numeralValue(numeral: string): number {
  if (/^\d+$/.test(numeral)) return Number(numeral);
  const units = numeral.replace(/^X{1,3}/, "");
  const value = romanUnits.indexOf(units);
  return numeral === "" || value < 0 ? NaN : 10 * (numeral.length - units.length) + value;
}

/** Returns the position of a capital letter in the alphabet, starting at 1. */
export const alphabetPosition = (letter: string): number => letter.charCodeAt(0) - 64;

/** "IV.B", "IV-B" and "4.B" all become "4.2". An appendix keeps its letter: "A.1". */
export function canonicalSectionNumber(number: string): string {
  const [first = "", ...rest] = number.split(/[.-]/);
  const section = numeralValue(first);
  const subsections = rest.map((part) => (/^\d/.test(part) ? Number(part) : alphabetPosition(part)));
  return [Number.isNaN(section) ? first : section, ...subsections].join(".");
}
