// How a location in a guide or a paper becomes a draft, a highlight and a stored note.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { stepAnchor } from "#reading/model/anchor";
import { highlightChange } from "#programs/webview/notes/highlight-change";
import {
  changeFromDraft,
  draftFromNote,
  draftLocation,
  emptyDraft,
  needsSaving,
} from "#programs/webview/notes/note-drafts";
import {
  guideLocator,
  type NoteLocation,
  type NoteLocator,
  type Passage,
  quoteAt,
} from "#programs/webview/notes/note-location";
import { citationAt, citedLocation } from "#programs/webview/pdf/notes/citations";
import { type Note, noteChangeSchema, type NoteDraft, noteDraftSchema } from "#programs/wire/note";

const quote = { exact: "borrow memory", prefix: "may ", suffix: " from", start: 10 };
const area = { left: 72, bottom: 480, right: 300, top: 700 };
const note: Note = {
  id: "n-1",
  kind: "note",
  done: false,
  target: { session: "" },
  body: "A",
  created: "",
  modified: "",
};

/** The paper's first page is printed as 101. */
const paperLocator: NoteLocator = {
  isPaper: true,
  locationOf: ({ citation }) => citedLocation(citation!, Number(citation!.page) - 100),
  fieldsAt: (location) => ({ citation: citationAt(location, "shares", (page) => String(page + 100)) }),
};

const locations: readonly [NoteLocation, NoteLocator, draftTarget: object][] = [
  [{ kind: "session" }, guideLocator, {}],
  [{ kind: "point", point: "p.1" }, guideLocator, { point: "p.1" }],
  [{ kind: "section", section: "section-a" }, guideLocator, { section: "section-a" }],
  [{ kind: "section", section: "section-2-phases" }, guideLocator, { section: "section-2-phases" }],
  [{ kind: "passage", quote, point: "p.1" }, guideLocator, { point: "p.1", quote }],
  [{ kind: "passage", quote, section: "section-a" }, guideLocator, { section: "section-a", quote }],
  [{ kind: "passage", quote, page: 7 }, paperLocator, { section: "7", quote }],
  [{ kind: "page", page: 7 }, paperLocator, { section: "7" }],
  [{ kind: "area", page: 7, area }, paperLocator, { section: "7 72 480 300 700" }],
];

it.each(locations)("a draft at %j keeps its released format, and is saved there", (location, locator, target) => {
  const draft = noteDraftSchema.parse(JSON.parse(JSON.stringify({ ...emptyDraft("note", location), text: "A" })));
  expect([draft.target, draftLocation(draft)]).toEqual([{ session: "", ...target }, location]);
  const change = changeFromDraft(draft, [], locator);
  expect(change.kind === "add" && locator.locationOf(change.note)).toEqual(location);
  expect(noteChangeSchema.parse(change)).toEqual(change);
});

it.each([
  ["read:raft/5.2", { kind: "section", section: stepAnchor("read:raft/5.2") }],
  ["q1", { kind: "session" }],
])("a note that answers the step %s stands at %j", (answers, location) =>
  expect(guideLocator.locationOf({ ...note, answers })).toEqual(location),
);

const around = { prefix: "may ", suffix: " from", start: 10 };
const typedIn = { reading: "shares", page: "107", quotation: quote.exact };
const onPassage = { session: "", quote };

it.each<[string, Partial<NoteDraft>, boolean]>([
  ["a highlight on a passage", { kind: "highlight", target: onPassage }, true],
  ["a highlight on nothing", { kind: "highlight" }, false],
  ["a note on a passage", { target: onPassage }, false],
  ["a note with a blank citation", { citation: { ...typedIn, page: " ", quotation: " " } }, false],
  ["a note on a passage that cites a paper", { target: onPassage, citation: typedIn }, true],
  ["a note in a guide that cites a selected passage", { citation: { ...typedIn, around } }, true],
  ["a note in a paper that cites only its own passage", { target: onPassage, citation: { ...typedIn, around } }, false],
])("whether %s is saved without any text", (_, fields, isSaved) =>
  expect(needsSaving({ ...emptyDraft("note", { kind: "session" }), ...fields })).toBe(isSaved),
);

it("drafts on different pages and areas have editors of their own", () => {
  const keys = [...locations.slice(-3).map(([location]) => location), { kind: "page", page: 8 } as const].map(
    (location) => emptyDraft("note", location).key,
  );
  expect(new Set(keys).size).toBe(4);
});

it("so do drafts on different points, and on passages that share their words or their start", () => {
  const places: readonly NoteLocation[] = [
    { kind: "session" },
    ...["p.1", "p.2"].map((point) => ({ kind: "point", point }) as const),
    ...[{}, { start: 90 }, { exact: "borrow" }].map(
      (each) => ({ kind: "passage", quote: { ...quote, ...each } }) as const,
    ),
  ];
  expect(new Set(places.map((place) => emptyDraft("note", place).key)).size).toBe(places.length);
});

describe("editing a note with a citation", () => {
  const cited = { ...note, citation: { reading: "shares", page: "107", quotation: "", area, picture: "a.png" } };

  it("in a paper leaves the citation alone", () => {
    const change = changeFromDraft({ ...draftFromNote(cited, paperLocator), text: "B" }, [cited], paperLocator);
    expect(change).toEqual({
      kind: "edit",
      id: "n-1",
      fields: { kind: "note", body: "B", audience: "personal" },
      base: { kind: "note", body: "A" },
    });
  });

  it.each([
    ["saves a corrected quotation", "borrow λ", true],
    ["keeps the old quotation if the new one is blank", " ", false],
  ])("on a paper's passage %s", (_, quotation, isSent) => {
    const quoting = { ...note, citation: { ...typedIn, around } };
    const draft = draftFromNote(quoting, paperLocator);
    const citation = { ...draft.citation!, quotation };
    expect(changeFromDraft({ ...draft, citation }, [quoting], paperLocator)).toEqual({
      kind: "edit",
      id: "n-1",
      fields: { kind: "note", body: "A", audience: "personal", ...(isSent && { citation }) },
      base: { kind: "note", body: "A", citation: quoting.citation },
    });
  });

  it("in a paper leaves alone a quotation that was typed rather than selected", () =>
    expect(draftFromNote({ ...note, citation: typedIn }, paperLocator).citation).toBeUndefined());

  it("in a paper does not store the heading at which a section's note is shown", () => {
    const atHeading: NoteLocator = { ...paperLocator, locationOf: () => ({ kind: "passage", quote, page: 7 }) };
    expect(changeFromDraft({ ...draftFromNote(note, atHeading), text: "B" }, [note], atHeading)).toEqual({
      kind: "edit",
      id: "n-1",
      fields: { kind: "note", body: "B", audience: "personal" },
      base: { kind: "note", body: "A" },
    });
  });

  it("in a guide keeps the citation, or removes it on request", () => {
    const draft = draftFromNote(cited, guideLocator);
    expect(
      [draft, { ...draft, citation: undefined }].map((each) => changeFromDraft(each, [cited], guideLocator)),
    ).toMatchObject([{ fields: { citation: cited.citation } }, { fields: { citation: null } }]);
  });
});

describe("highlighting", () => {
  const passageAt = ({ start, end }: TextSpan): Passage => ({
    kind: "passage",
    quote: { exact: "abcdefghij".slice(start, end), prefix: "", suffix: "", start },
  });
  const spanOf = (location: NoteLocation): TextSpan => {
    const { start, exact } = quoteAt(location)!;
    return { start, end: start + exact.length };
  };
  it("marks the whole passage in the colour asked for, and takes no letter from any note", async () => {
    const span = fc
      .uniqueArray(fc.nat(10), { minLength: 2, maxLength: 2 })
      .map((ends) => ({ start: Math.min(...ends), end: Math.max(...ends) }));
    const colour = fc.constantFrom(undefined, "yellow", "pink");
    const covers = (outer: TextSpan, inner: TextSpan): boolean => outer.start <= inner.start && inner.end <= outer.end;
    const property = fc.property(
      fc.array(fc.tuple(span, colour), { maxLength: 3 }),
      span,
      colour,
      (existing, wanted, chosen) => {
        const notes = existing.map(([at, own], index) => ({
          note: { ...note, id: String(index), kind: "highlight", colour: own } as const,
          location: passageAt(at),
        }));
        const change = highlightChange(passageAt(wanted), chosen, { ...guideLocator, notes, spanOf, passageAt });
        if (change?.kind === "add")
          expect(change.note).toMatchObject({ colour: chosen, target: { quote: passageAt(wanted).quote } });
        else if (change?.kind === "edit") {
          const [before, own = "yellow"] = existing[Number(change.id)]!;
          const after = spanOf({ kind: "passage", quote: change.fields.target!.quote! });
          expect([covers(after, before), covers(after, wanted), own]).toEqual([true, true, chosen ?? own]);
        } else expect([change, existing.some(([at]) => covers(at, wanted))]).toEqual([undefined, true]);
      },
    );
    await fc.assert(property, { numRuns: 500 });
  });

  it("makes a new highlight, which the host accepts, of a passage that the page cannot find", () => {
    const passage = { kind: "passage", quote, page: 7 } as const;
    const notes = [{ note: { ...note, kind: "highlight" } as const, location: passageAt({ start: 0, end: 9 }) }];
    const text = {
      ...paperLocator,
      notes,
      passageAt,
      spanOf: (at: NoteLocation) => (at === passage ? undefined : spanOf(at)),
    };
    expect(noteChangeSchema.parse(highlightChange(passage, undefined, text))).toMatchObject({
      note: { kind: "highlight", citation: { page: "107", quotation: quote.exact } },
    });
  });

  it("without a colour extends the highlight that comes first in the text", () => {
    const notes = [
      { note: { ...note, id: "n-late", kind: "highlight" }, location: passageAt({ start: 6, end: 9 }) },
      {
        note: { ...note, id: "n-early", kind: "highlight", colour: "pink" },
        location: passageAt({ start: 1, end: 3 }),
      },
    ] as const;
    const text = { ...guideLocator, notes, spanOf, passageAt };
    expect(highlightChange(passageAt({ start: 2, end: 7 }), undefined, text)).toMatchObject({ id: "n-early" });
  });

  type Existing = readonly [start: number, end: number, fields?: Partial<Note>];

  it.each<[string, readonly Existing[], string | undefined]>([
    [
      "extends the one highlight that it overlaps",
      [
        [0, 3],
        [8, 9],
      ],
      "edit n-0 abcdefg",
    ],
    ["extends a highlight to both sides", [[3, 4]], "edit n-0 cdefg"],
    [
      "leaves two highlights as they are",
      [
        [0, 3],
        [6, 9],
      ],
      "add cdefg",
    ],
    ["leaves a neighbour alone", [[0, 2]], "add cdefg"],
    ["leaves the next neighbour alone too", [[7, 9]], "add cdefg"],
    ["leaves another colour alone", [[0, 3, { colour: "pink" }]], "add cdefg"],
    ["can mark part of a highlight of another colour", [[0, 9, { colour: "pink" }]], "add cdefg"],
    ["leaves another member's highlight alone", [[0, 3, { author: "member" }]], "add cdefg"],
    ["leaves a note alone", [[0, 3, { kind: "note" }]], "add cdefg"],
    ["does nothing inside a highlight", [[0, 9]], undefined],
    ["does not recolour the same passage", [[2, 7, { colour: "pink" }]], undefined],
  ])("%s", (_, existing, expected) => {
    const notes = existing.map(([start, end, fields], index) => ({
      note: { ...note, id: `n-${index}`, kind: "highlight", colour: "green", ...fields } as const,
      location: passageAt({ start, end }),
    }));
    const change = highlightChange(passageAt({ start: 2, end: 7 }), "green", {
      ...guideLocator,
      notes,
      spanOf,
      passageAt,
    });
    const outcome =
      change?.kind === "edit"
        ? `edit ${change.id} ${change.fields.target?.quote?.exact}`
        : change?.kind === "add"
          ? `add ${change.note.target.quote?.exact}`
          : change?.kind;
    expect(outcome).toBe(expected);
  });
});
