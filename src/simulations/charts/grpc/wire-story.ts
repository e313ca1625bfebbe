// Describes what a schema change does to one message: which fields matter, and what each byte means.
import { blue, type Headline, orange, red, rich, spellNumber } from "../chart-kit";
import { addressesRead, mismatchReactions } from "./libraries";
import { exchange, type ExchangedField, type Settings } from "./old-message";

export interface ChangeSummary {
  readonly headline: Headline;
  /** The number of the field that the headline is about. */
  readonly subject?: number;
  readonly verdict: string;
  readonly isHarmful?: true;
}

const byteCount = (count: number): string => `${spellNumber(count)} ${count === 1 ? "byte" : "bytes"}`;
const amountBytes = (settings: Settings): number =>
  exchange(settings).find(({ wire }) => wire.number === 3)?.wire.bytes.length ?? 0;

/** Puts a flag into words: `paid = true` is "paid". */
const meaningOf = (read: ExchangedField["read"]): string => `${read?.value === "true" ? "" : "not "}${read?.name}`;

function summariseAmount(settings: Settings): ChangeSummary {
  const size = amountBytes(settings);
  const other = amountBytes({ ...settings, signed: !settings.signed });
  const [type, otherType] = settings.signed ? ["sint32", "int32"] : ["int32", "sint32"];
  const amount = settings.amount.toLocaleString("en").replace("-", "−");
  const cost = rich`As an ${type ?? ""}, ${orange(`${amount} takes ${byteCount(size)}`)}.`;
  const comparison =
    other === size ? "Only field numbers and values are sent." : `As an ${otherType}, it takes ${spellNumber(other)}.`;
  return {
    headline:
      size === 0 ? rich`An amount of 0 is the default value, so it is not sent at all.` : rich`${cost} ${comparison}`,
    subject: 3,
    verdict: "Every field is read correctly",
  };
}

export function summariseChange(settings: Settings, fields: readonly ExchangedField[]): ChangeSummary {
  const opening = "Messages carry field numbers, not names.";
  const changed = fields.find(({ outcome, written, read }) => outcome !== "read" || written.name !== read?.name);
  if (fields.some(({ wire }, at) => wire.number === fields[at - 1]?.wire.number)) {
    const losers = spellNumber(addressesRead.filter(({ merges }) => !merges).length);
    return {
      headline: rich`${orange("An address sent in two parts")} should be merged, but ${red(`${losers} of ${spellNumber(addressesRead.length)} libraries lose the street`)}.`,
      subject: 4,
      verdict: "Some libraries keep only the last part",
      isHarmful: true,
    };
  }
  if (!changed) return summariseAmount(settings);
  const { written, read, expected, wire } = changed;
  const subject = wire.number;
  const value = orange(`a ${written.name} of ${written.value}`);
  switch (changed.outcome) {
    case "misread":
      return {
        headline: rich`${opening} Reuse a number, and ${value} is ${red(`read as “${meaningOf(read)}”`)}.`,
        subject,
        verdict: "Wrong, and no error is raised",
        isHarmful: true,
      };
    case "mismatched":
      return {
        headline: rich`The reader expects a ${expected?.type ?? ""} but finds ${value}. Of ${spellNumber(mismatchReactions.length)} libraries, ${red("no two react alike")}.`,
        subject,
        verdict: "Dropped, kept or rejected, depending on the library",
        isHarmful: true,
      };
    case "unknown":
      return {
        headline: rich`A reader skips field numbers that it does not know, so ${value} is ${blue("safely ignored")}.`,
        subject,
        verdict: "Skipped, and the rest is read correctly",
      };
    case "read":
      return {
        headline: rich`${opening} Rename ${orange(written.name)} to ${blue(read?.name ?? "")}, and it still reads ${read?.value ?? ""}.`,
        subject,
        verdict: "Every field is read correctly",
      };
  }
}

/** A run of bytes with one meaning. */
interface ByteRun {
  readonly bytes: readonly number[];
  readonly caption: string;
}

export function explainBytes({ wire, written }: ExchangedField): readonly ByteRun[] {
  const tag = { bytes: wire.tag, caption: `field ${wire.number}` };
  if (wire.wire === "varint") return [tag, { bytes: wire.bytes, caption: written.value }];
  // Every length in this message fits in one byte, and a submessage starts with its own field's tag and length.
  const textStart = written.value.startsWith("{") ? 3 : 1;
  return [
    tag,
    ...wire.bytes.map((byte, at) => ({
      bytes: [byte],
      caption: at >= textStart ? String.fromCharCode(byte) : at === 1 ? `field ${byte >> 3}` : "length",
    })),
  ];
}
