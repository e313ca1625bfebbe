// Random imports into My papers, and random links from readings to their PDFs.
import { posix } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type IncomingPaper, type KnownPaper, planAdditions } from "#programs/host/library/papers/plan-additions";
import {
  type IndexLocation,
  type LinkedFile,
  planLinks,
  planPrivateLinks,
  planUnlinking,
} from "#programs/host/library/papers/plan-links";
import { emptyPaperIndex, fingerprintsIn, withIndexField } from "#reading/notes/paper-index";

const optional = <T>(...values: readonly T[]) => fc.constantFrom<T | undefined>(undefined, ...values);

const incomingPapers: fc.Arbitrary<readonly IncomingPaper[]> = fc.array(
  fc.record({
    details: fc.record({
      title: fc.constantFrom("Logs", "Locks", "Leases"),
      citekey: optional("one", "two"),
      confirmed: optional(true, true),
    }),
    tags: fc.subarray(["a", "b", "c"]),
    pdf: optional(...["f1", "f2", "f3"].map((fingerprint) => ({ fingerprint, file: undefined as never }))),
  }),
  { minLength: 1, maxLength: 4 },
);

/** Returns My papers after an import. */
function afterImport(papers: readonly KnownPaper[], incoming: readonly IncomingPaper[]): readonly KnownPaper[] {
  const added = planAdditions(incoming, papers).map(({ id, details, tags, listed, pdf = listed?.pdf }) => {
    const listing = { isInMyPapers: true, added: "", roots: [], foreignRoots: [] };
    return { ...listing, id, details, tags, pdf, fingerprint: pdf?.fingerprint };
  });
  return [...papers.filter(({ id }) => !added.some((each) => each.id === id)), ...added];
}

it("an import keeps every paper's file, tags and checked details, and loses none of its own tags", () =>
  fc.assert(
    fc.property(incomingPapers, incomingPapers, (first, second) => {
      const before = afterImport([], first);
      const after = afterImport(before, second);
      for (const { id, pdf, tags, details } of before) {
        const { citekey, ...checked } = details?.confirmed ? details : { citekey: undefined };
        const kept = after.find((paper) => paper.id === id);
        expect(kept).toMatchObject({ ...(pdf && { pdf }), details: { ...checked, ...(citekey && { citekey }) } });
        expect(kept?.tags.slice(0, tags.length)).toEqual(tags);
      }
      const tagsOf = (papers: readonly Pick<KnownPaper, "tags">[]) => new Set(papers.flatMap(({ tags }) => tags));
      expect(tagsOf(after)).toEqual(tagsOf([...first, ...second]));
    }),
  ));

it("a first import lists each of its files once", () =>
  fc.assert(
    fc.property(incomingPapers, (incoming) => {
      const files = (papers: readonly Pick<KnownPaper, "pdf">[]) => papers.flatMap(({ pdf }) => pdf?.fingerprint ?? []);
      expect(files(afterImport([], incoming)).toSorted()).toEqual([...new Set(files(incoming))].toSorted());
    }),
  ));

const lists = {
  "a group's": { path: "/club/notes/pdfs/papers.json", workspace: "/club", isPersonal: false },
  "a closed group's": { path: "/closed/notes/pdfs/papers.json", workspace: undefined, isPersonal: false },
  "the personal": { path: "/reader/notes/pdfs/papers.json", workspace: undefined, isPersonal: true },
} satisfies Record<string, IndexLocation>;

const files = [
  { path: "/club/papers/a.pdf", workspace: "/club", homePath: undefined },
  { path: "/job/b.pdf", workspace: "/job", homePath: undefined },
  { path: "/reader/c.pdf", workspace: undefined, homePath: "~/c.pdf" },
  { path: "/drive/d.pdf", workspace: undefined, homePath: undefined },
];

const linkActions = fc.array(
  fc.record({
    kind: fc.constantFrom("link", "link", "link privately", "unlink"),
    id: fc.constantFrom("raft", "paxos"),
    file: fc.constantFrom(...files),
  }),
  { minLength: 1, maxLength: 6 },
);

it.each(Object.entries(lists))("%s list leads to the last file linked, and shows a group no other path", (_, list) =>
  fc.assert(
    fc.property(linkActions, (actions) => {
      let companion = emptyPaperIndex;
      let index = emptyPaperIndex;
      for (const { kind, id, file } of actions) {
        const linked: LinkedFile = { ...file, id, uri: `file://${file.path}`, fingerprint: `of ${file.path}` };
        const unlinking = { companion: planUnlinking(list, id), index: planUnlinking(list, id) };
        const plan = kind === "unlink" ? unlinking : (kind === "link" ? planLinks : planPrivateLinks)(list, [linked]);
        const before = index;
        companion = plan.companion(companion);
        index = plan.index(index);

        const holder = id in companion.papers ? companion : index;
        const link = holder.papers[id]?.replace("file://", "");
        const found = [link && posix.resolve(list.path, "..", link), fingerprintsIn(holder).get(id)];
        expect(found).toEqual(kind === "unlink" ? [undefined, undefined] : [file.path, linked.fingerprint]);
        if (list.isPersonal) expect(index.papers[id]).toBe(link && (file.homePath ?? linked.uri));
        else if (kind === "link" && file.workspace === "/club" && list.workspace) expect(holder).toBe(index);
        else if (kind !== "unlink") expect(index).toBe(before);
      }
    }),
    { numRuns: 40 },
  ),
);

it("one of My papers keeps its first fingerprint when its file is replaced or detached", () => {
  const list = lists["the personal"];
  const described = withIndexField(emptyPaperIndex, "details", "raft", { title: "Raft" });
  const listed = withIndexField(described, "fingerprints", "raft", "first");
  const linked = planLinks(list, [{ ...files[2]!, id: "raft", uri: "", fingerprint: "second" }]).index(listed);
  const unlinked = planUnlinking(list, "raft")(linked);
  expect([linked.papers, unlinked.papers]).toEqual([{ raft: "~/c.pdf" }, {}]);
  expect([linked, unlinked].map((papers) => fingerprintsIn(papers).get("raft"))).toEqual(["first", "first"]);
});
