// The initial rendering of a note's card and editor.
import { render } from "preact-render-to-string";
import { afterEach, describe, expect, it } from "vitest";
import { Icon, type IconName } from "#simulator/views/icon.tsx";
import { AudienceMenu, AudienceRow } from "#programs/webview/notes/note-audience.tsx";
import { type NoteCardProps, NoteCard, truncate } from "#programs/webview/notes/note-card.tsx";
import { NoteEditor } from "#programs/webview/notes/note-editor.tsx";
import { guideLocator, onPage } from "#programs/webview/notes/note-location";
import { pageGroup } from "#programs/webview/notes/page-group";
import type { MenuItem } from "#programs/webview/ui/menu.tsx";
import type { NoteDraft, Note, NoteGroup } from "#programs/wire/note";
import { readHtml, textOf, elements } from "#test/reading/page/read-html";

const nothing = (): void => {};
const actions = {
  edit: nothing,
  remove: nothing,
  openFile: nothing,
  showPassage: nothing,
  setDone: nothing,
  setColour: nothing,
  setAudience: nothing,
  moveOut: nothing,
  adjust: nothing,
  openPaper: nothing,
  attach: nothing,
  keep: nothing,
  redraw: nothing,
  highlight: nothing,
  ask: nothing,
};
const editing = {
  change: nothing,
  finish: nothing,
  leave: nothing,
  discard: nothing,
  remove: nothing,
  ask: nothing,
  prepareToAsk: nothing,
  tags: () => [],
};
const note: Note = {
  id: "n-1",
  kind: "note",
  done: false,
  target: { session: "s2" },
  body: "*Mine*",
  html: "<p><em>Mine</em></p>",
  created: "",
  modified: "",
};
const quote = { exact: "a passage of the text", prefix: "", suffix: "", start: 0 };
const papers = [{ id: "synod", title: "The Part-Time Parliament", own: true }];
function card(
  changes: Partial<Note>,
  lost?: NoteCardProps["lost"],
  location = guideLocator.locationOf({ ...note, ...changes }),
): string {
  return render(<NoteCard note={{ ...note, ...changes }} {...{ location, lost, papers, actions }} />);
}
const buttons = (html: string): readonly string[] =>
  elements(readHtml(html.replace(/<input([^>]*?)\/?>/g, "<br>")), ({ tag }) => tag === "button").map(textOf);

describe("NoteCard", () => {
  it("shows the note's rendered Markdown", () => {
    expect(elements(readHtml(card({})), ({ tag }) => tag === "em").map(textOf)).toEqual(["Mine"]);
  });

  it("offers to add a note to a bare highlight, and to edit one that has a note", () => {
    expect(buttons(card({ kind: "highlight", body: "", html: undefined }))[0]).toBe("Add a note");
    expect(buttons(card({ kind: "highlight" }))[0]).toBe("Edit");
  });

  it("shows the author of another member's note, without Edit or Delete", () => {
    expect(textOf(readHtml(card({ author: "ada" })))).toContain("Note by ada");
    expect(buttons(card({ author: "ada" }))).toEqual(["Open file"]);
    expect(card({ author: "ada" })).toContain('aria-label="ada’s note');
    expect(buttons(card({}))).toEqual(["Edit", "Delete", "Open file"]);
  });

  it("has a button that goes to the quoted passage", () => {
    expect(buttons(card({ target: { session: "s2", quote } }))).toContain("“a passage of the text”");
  });

  it("quotes code as code, but only in a list", () => {
    const citation = { reading: "synod", page: "3", quotation: "a := 1", isCode: true };
    const quoting = { ...note, target: { session: "s2", quote }, citation };
    const props = { note: quoting, location: guideLocator.locationOf(quoting), lost: undefined, papers, actions };
    const htmlIf = (isQuotedInFull: boolean) => render(<NoteCard {...props} isQuotedInFull={isQuotedInFull} />);
    expect(htmlIf(true)).toContain("<code>a := 1</code></button>");
    expect(htmlIf(false)).toContain(`“${quote.exact}”</button>`);
  });

  it("reports a lost passage, and offers to attach to the candidate or the selection", () => {
    const target = { session: "s2", quote };
    const candidate = { kind: "passage", quote: { ...quote, exact: "a passage of another text" } } as const;
    expect(card({ target }, { candidate })).toContain("This passage was removed from the text.");
    const offered = ["“a passage of another text”", "Attach to this passage", "Attach to selection"];
    expect(buttons(card({ target }, { candidate }))).toEqual(expect.arrayContaining(offered));
    expect(buttons(card({ target }, { candidate: undefined }))).not.toContain("Attach to this passage");
    expect(buttons(card({ target }, { candidate: undefined }))).toContain("Attach to selection");
  });

  it("shows a checkbox for to-dos and questions only", () => {
    expect(card({ kind: "todo" })).toMatch(/<input type="checkbox" aria-label="Done"\/?>.*To-do</);
    expect(card({ kind: "question", done: true })).toMatch(/aria-label="Answered" checked\/?>.*Question, answered</);
    expect(card({ kind: "note" })).not.toContain("checkbox");
  });

  it("shows a citation's quotation, and links to the page only for a known paper", () => {
    const html = card({ citation: { reading: "synod", page: "7", quotation: "Paxon priests" } });
    expect(textOf(readHtml(html))).toContain("“Paxon priests” ");
    expect(buttons(html)).toContain("The Part-Time Parliament, p. 7");
    expect(buttons(card({ citation: { reading: "unknown", page: "7", quotation: "" } }))).not.toContain(
      "unknown, p. 7",
    );
  });

  it("in a paper, quotes the cited passage once and offers to adjust it", () => {
    const citation = { reading: "synod", page: "7", quotation: quote.exact };
    const html = card({ citation }, undefined, { kind: "passage", page: 7, quote });
    expect(buttons(html)).toEqual(["“a passage of the text”", "Edit", "Adjust", "Delete"]);
  });
});

describe("a card's offers", () => {
  const passage = { kind: "passage", page: 7, quote } as const;
  const area = { left: 1, bottom: 2, right: 3, top: 4 };
  const [changed, lost] = [{ kind: "changed" }, { kind: "lost" }] as const;
  const theirs = { author: "ada" };
  const shown = (changes: Partial<Note>, props: Partial<NoteCardProps>): string =>
    render(
      <NoteCard
        {...{ note: { ...note, ...changes }, location: onPage(1), lost: undefined, papers }}
        actions={{ ...actions, askGroup: nothing }}
        {...props}
      />,
    );

  it.each<[string, Partial<Note>, Partial<NoteCardProps>, string]>([
    ["an open question", { kind: "question" }, {}, "Ask for an answer, Edit, Ask the group, Delete"],
    ["an answered question", { kind: "question", done: true }, {}, "Edit, Delete"],
    ["a question in a private file", { kind: "question", coveredBy: "file" }, {}, "Edit, Delete"],
    ["a private note that the group can read", { isExposed: true }, {}, "Move to my folder, Edit, Delete"],
    [
      "a reworded passage",
      {},
      { location: passage, moved: true },
      "“”, Keep it here, Attach to selection, Edit, Delete",
    ],
    ["a lost passage", {}, { location: passage, lost: { candidate: undefined } }, "Attach to selection, Edit, Delete"],
    ["an area", {}, { location: onPage(1, area) }, "Edit, Adjust, Delete"],
    ["a changed area", {}, { location: onPage(1, area, changed) }, "Keep it here, Draw it again, Edit, Adjust, Delete"],
    ["a lost area", {}, { location: onPage(1, area, lost) }, "Draw it again, Edit, Adjust, Delete"],
    ["a changed page", {}, { location: onPage(1, undefined, changed) }, "Keep it here, Edit, Delete"],
    ["a card away from its place", {}, { place: "p. 3" }, "p. 3, Edit, Delete"],
    ["another member's reworded passage", theirs, { location: passage, moved: true }, "“”, Open file"],
    ["another member's lost passage", theirs, { location: passage, lost: { candidate: passage } }, "Open file"],
    ["another member's changed area", theirs, { location: onPage(1, area, changed) }, "Open file"],
  ])("on %s", (_, changes, props, expected) =>
    expect(buttons(shown(changes, props)).join(", ").replace(quote.exact, "")).toBe(expected),
  );

  it("name the kind unless the note is a plain one of the reader's", () => {
    const isNamed = (changes: Partial<Note>, place?: string) =>
      !shown(changes, { place }).includes('note-kind" hidden');
    expect(isNamed({})).toBe(false);
    const others = [{ html: undefined }, { kind: "todo" }, theirs, { creator: "Ben" }] as const;
    expect([...others.map((each) => isNamed(each)), isNamed({}, "p. 3")]).not.toContain(false);
  });

  it("say whether a page or a figure is in doubt", () => {
    const doubts = [onPage(1, undefined, changed), onPage(1, area, changed), onPage(1, area, lost)];
    const said = doubts.map((location) => /pages differ|may have changed|not found/.exec(shown({}, { location }))?.[0]);
    expect(said).toEqual(["pages differ", "may have changed", "not found"]);
  });

  const picture = { ...changed, picture: "data:image/png;base64," };
  it.each<[string, Partial<Note>, Partial<NoteCardProps>]>([
    ["in a file that your group can read", { isExposed: true }, {}],
    ["Your note on a passage", {}, { location: passage }],
    ["Ben: Your note", { creator: "Ben" }, {}],
    ["§ 2", {}, { place: "§ 2" }],
    ["The area as it was", {}, { location: onPage(1, area, picture) }],
    ["The same words stand here", {}, { location: passage, lost: { candidate: passage } }],
  ])("include “%s” only where it applies", (words, changes, props) => {
    expect(shown(changes, props)).toContain(words);
    expect(shown({}, { location: onPage(1, area, changed) })).not.toContain(words);
  });

  it("can be reached by Tab even if there is no button among them", () => {
    const isStop = (changes: Partial<Note>, openFile?: () => void) =>
      /<article[^>]* tabindex="0"/i.test(shown(changes, { actions: { ...actions, openFile } }));
    expect([isStop(theirs), isStop(theirs, nothing), isStop({})]).toEqual([true, false, false]);
  });

  it("let only its writer tick a to-do or choose a colour", () => {
    expect([{}, theirs].map((each) => shown({ kind: "todo", ...each }, {}).includes("disabled"))).toEqual([
      false,
      true,
    ]);
    const ticked = (each: Partial<Note>) =>
      /title="(\w+)" checked/.exec(shown({ kind: "highlight", ...each }, {}))?.[1];
    expect([ticked({}), ticked({ colour: "pink" }), ticked(theirs)]).toEqual(["Yellow", "Pink", undefined]);
  });

  it("shorten a quotation of over 120 characters, at the end of a word", () => {
    const words = "quorum ".repeat(17);
    expect([truncate(`${words}\na`), truncate(`a ${words}`)]).toEqual([
      `${words}a`,
      `a ${"quorum ".repeat(16).trim()}…`,
    ]);
  });
});

function menuOf(changes: Partial<Note>, choose: (audience: string) => void = nothing) {
  let items: readonly MenuItem[] = [];
  const Probe = () => {
    const menu = AudienceMenu({ note: { ...note, ...changes }, choose });
    items = menu?.props.items ?? [];
    return menu;
  };
  return { html: render(<Probe />), items };
}

describe("who can read a note", () => {
  afterEach(() => pageGroup.dispatch(undefined));
  const group: NoteGroup = { defaultAudience: "personal", isOnlyForPaper: false };
  const forPaper = { ...group, isOnlyForPaper: true };
  const published = { ...group, website: "public" } as const;
  const shared = { audience: "group" } as const;
  const citation = { reading: "synod", page: "7", quotation: "" };

  it.each<[string, NoteGroup | undefined, Partial<Note>, string | undefined]>([
    ["a note without a group", undefined, {}, undefined],
    ["another member's note", group, { ...shared, author: "ada" }, undefined],
    ["a personal note", published, {}, "Only me, or Group, and its public website"],
    ["a shared note that is not published", published, shared, "Group, or Only me"],
    ["a published note", undefined, { ...shared, website: "public" }, "Group, and its public website, or Only me"],
    ["a note on a guide that the group lacks", forPaper, {}, "Only me"],
    ["a note on a paper that the group has", forPaper, { citation }, "Only me, or Group"],
    ["another member's tagged note", group, { ...shared, body: "#private", author: "ada" }, "Private"],
    ["a note from another session's guide", group, { origin: "s1" }, "Only me"],
    ["a summary, which is never published", { ...published, ...forPaper }, { answers: "summary" }, "Only me, or Group"],
    ["a tagged note", group, { body: "#private" }, "Private"],
    ["a tagged note in the group's file", group, { ...shared, body: "#private", isExposed: true }, "Private"],
    ["a shared note that is withheld out of caution", group, { ...shared, coveredBy: "passage" }, "Group, or Only me"],
  ])("is shown on the card of %s", (_, readers, changes, expected) => {
    pageGroup.dispatch(readers);
    const { html, items } = menuOf(changes);
    const lock = /Private/.exec(html)?.[0];
    const titles = items
      .toSorted((one, other) => Number(other.isCurrent) - Number(one.isCurrent))
      .map(({ title }) => title);
    expect(titles.join(", or ") || lock).toBe(expected);
  });

  it.each<[Partial<Note>, IconName]>([
    [{}, "lock"],
    [shared, "group"],
    [{ ...shared, website: "internal" }, "group"],
    [{ ...shared, website: "public" }, "globe"],
  ])("is marked on the card of %j by a %s", (changes, name) => {
    pageGroup.dispatch(published);
    expect(menuOf(changes).html).toContain(render(<Icon name={name} />));
  });

  it.each<[string, Partial<Note>, RegExp]>([
    ["a note", {}, /^Anyone who can see the group’s folder or repository.*cannot be taken back/],
    ["a personal summary", { answers: "summary" }, /^Only its first section.*cannot be taken back/],
    ["a shared summary", { ...shared, answers: "summary" }, /^Anyone who can see/],
  ])("is explained in the menu of %s", (_, changes, forGroup) => {
    pageGroup.dispatch(group);
    expect(menuOf(changes).items.map(({ small }) => small)).toEqual([
      "The group cannot read it.",
      expect.stringMatching(forGroup),
    ]);
  });

  it("is changed only by the menu item that is not ticked", () => {
    pageGroup.dispatch(group);
    const chosen: string[] = [];
    for (const { choose } of menuOf(shared, (audience) => chosen.push(audience)).items) choose();
    expect(chosen).toEqual(["personal"]);
  });

  const editorOf = (fields: Partial<NoteDraft>, edited?: Note): string => {
    const draft: NoteDraft = { key: "k", kind: "note", target: note.target, text: "A", ...fields };
    return render(<NoteEditor draft={draft} note={edited} papers={papers} actions={editing} />);
  };
  const summary = { ...note, answers: "summary" };

  it.each<[string, Partial<NoteDraft>, Note | undefined, boolean]>([
    ["the guide", {}, undefined, false],
    ["a passage of the guide, citing the paper", { target: { session: "s2", quote }, citation }, undefined, false],
    ["a passage of the paper", { target: { session: "", section: "7", quote } }, undefined, true],
    ["a cited page", { citation }, undefined, true],
    ["the whole paper", {}, summary, true],
  ])("can be chosen only for what the group has, in an editor on %s", (_, fields, edited, canChoose) => {
    pageGroup.dispatch(forPaper);
    expect(editorOf(fields, edited).includes('role="radiogroup"')).toBe(canChoose);
  });

  it("never calls a draft saved, and says that a restored one is not", () => {
    pageGroup.dispatch(group);
    const draft: NoteDraft = { key: "k", kind: "note", target: note.target, text: "A" };
    const restored = render(<NoteEditor draft={draft} isRestored papers={papers} actions={editing} />);
    expect(restored).toContain("This draft is not saved yet.");
    expect(restored + editorOf(shared) + editorOf({})).not.toContain("Saved");
  });

  it("is said in an editor, which names a website only if the text will be on it", () => {
    const notice = (edited?: Note) => /audience-notice[^>]*>([^<]*)/.exec(editorOf(shared, edited))?.[1];
    const alone = notice();
    pageGroup.dispatch(published);
    expect([alone, notice(), notice(summary)]).toEqual([
      "",
      "Anyone who can see the group’s folder or repository can read it, and so can the readers of its public website.",
      "Anyone who can see the group’s folder or repository can read it.",
    ]);
  });

  it.each<[string, NoteGroup | undefined, Partial<Parameters<typeof AudienceRow>[0]>, RegExp]>([
    ["without a group", undefined, {}, /^$/],
    ["for the reader", group, { audience: "personal" }, /^\[x\]Only me\[ \]Group.*cannot read it/],
    ["for the group", group, {}, /^\[ \]Only me\[x\]Group.*repository can read it/],
    ["for a website", published, {}, /of its public website/],
    ["for a summary", published, { isNeverPublished: true }, /can read it\.$/],
    ["with a tag", group, { cause: "tag" }, /^\[x\]Only me\[-\]Group Private.*tagged #private/],
    ["with a comment", group, { cause: "comment" }, /^\[x\]Only me\[-\]Group Private.*has a comment/],
    ["with a comment and no group", undefined, { cause: "comment" }, /^ Private/],
    ["with a tag and no group", undefined, { cause: "tag" }, /^ Private/],
    ["on a guide that the group lacks", forPaper, { audience: "personal" }, /^For your personal/],
    ["on a paper that the group has", forPaper, { isAboutPaper: true }, /\[x\]Group/],
    [
      "in a note that another group has",
      undefined,
      { note: { ...note, ...shared } },
      /\[x\]Group.*repository can read it/,
    ],
  ])("is said while it is written %s", (_, readers, props, expected) => {
    pageGroup.dispatch(readers);
    const usual = { ...shared, cause: undefined, note: undefined, isAboutPaper: false, choose: nothing };
    const box = (input: string) => (input.includes("checked") ? "[x]" : input.includes("disabled") ? "[-]" : "[ ]");
    const html = render(<AudienceRow {...usual} {...props} />);
    expect(html.replace(/<input[^>]*>/g, box).replace(/<[^>]*>/g, "")).toMatch(expected);
  });
});

describe("NoteEditor", () => {
  const draft: NoteDraft = { key: "session", kind: "note", target: { session: "s2" }, text: "typed" };
  const editor = (changes: Partial<NoteDraft>, more: Partial<Parameters<typeof NoteEditor>[0]> = {}): string =>
    render(<NoteEditor draft={{ ...draft, ...changes }} papers={papers} {...more} actions={editing} />);

  it("keeps the typed text and shows an alert when something must be corrected", () => {
    const html = editor({}, { problem: "Enter the page." });
    expect(html).toMatch(/<textarea[^>]*>typed<\/textarea>/);
    expect(html).toMatch(/role="alert"[^>]*>Enter the page\.</);
  });

  it("quotes its passage once a failed save has taken it away from there", () => {
    const changes = { target: { session: "s2", quote } };
    expect(editor(changes)).not.toContain(quote.exact);
    expect(editor(changes, { failure: "The disk is full." })).toContain(quote.exact);
  });

  it("offers Save and Discard only after a failure, because it saves itself", () => {
    expect(editor({})).not.toMatch(/>(?:Save|Discard)</);
    expect(editor({}, { failure: "The disk is full." })).toMatch(/>Save<.*>Discard</);
  });

  it("offers to remove only a saved note, and not beside text that could not be saved", () => {
    const editors = [editor({}, { note }), editor({}), editor({}, { note, failure: "The disk is full." })];
    expect(editors.map((html) => html.includes("Remove this note"))).toEqual([true, false, false]);
  });

  it("offers to cite a page in a guide, and in a paper to correct only a quotation that was selected", () => {
    const typed = { reading: "synod", page: "7", quotation: quote.exact };
    const selected = { ...typed, around: { prefix: "", suffix: "", start: 0 } };
    const target = { session: "", quote };
    const inPaper = { papers: [] };
    const editors = [
      editor({}),
      editor({ target, citation: selected }, { note: { ...note, answers: "summary" } }),
      editor({ target, citation: selected }, inPaper),
      editor({ target, citation: typed }, inPaper),
      editor({ citation: selected }, inPaper),
    ];
    expect(editors.map((html) => /Cite a page|Correct the quotation/.exec(html)?.[0])).toEqual([
      "Cite a page",
      undefined,
      "Correct the quotation",
      undefined,
      undefined,
    ]);
  });

  it("lists the cited paper once among several, even if it is unknown", () => {
    const several = [...papers, { id: "raft", title: "Raft", own: true }];
    const listed = (reading: string) =>
      editor({ citation: { reading, page: "7", quotation: "" } }, { papers: several })
        .match(/(?<=value=")(?:synod|raft|gone)(?=")/g)
        ?.join(" ");
    expect(["synod", "gone"].map(listed)).toEqual(["synod raft", "synod raft gone"]);
  });

  it("names the kind that its note has, even in a migrated draft", () => {
    expect(editor({ id: "n-1", kind: "todo", base: { kind: "question", body: "" } })).toContain("Edit your question");
    expect(editor({ id: "n-1", kind: "todo" })).toContain("Edit your to-do");
  });

  it("has no switch for a reader without a group", () => expect(editor({}) + card({})).not.toContain("Only me"));

  it("offers the Highlight kind only for a passage, or for a note that is one", () => {
    expect(editor({})).toContain(">Question</option>");
    expect(editor({})).not.toContain(">Highlight</option>");
    expect(editor({}, { note: { ...note, kind: "highlight" } })).toContain(">Highlight</option>");
    expect(editor({ target: { session: "s2", quote } })).toContain(">Highlight</option>");
  });
});
