// A session that reads several papers shows each of their guides with its own cast.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { borrowGuides } from "#reading/path/borrow-guides";
import { outlineOf } from "#reading/path/outline";
import { castsFor } from "#reading/model/scene";
import { parseSession } from "#reading/session/parse-session";
import { shippedSeasons } from "../session/shipped-sessions";

const source = `---
id: s1
number: 1
title: Consensus
when: Soon
readings:
  - { id: parliament, role: primary, kind: paper, title: The Part-Time Parliament, authors: [] }
  - { id: simple, role: primary, kind: paper, title: Paxos Made Simple, authors: [] }
  - { id: raft, role: primary, kind: paper, title: Raft, authors: [] }
---
`;
const session = borrowGuides(
  parseSession(source, "1.md", knownLabs).session,
  shippedSeasons.map(({ season }) => season),
);
const path = outlineOf(session);

it.each(["parliament", "simple", "raft"])("the guide to %s keeps its names and colours", (id) => {
  const guide = session.borrowed!.find(({ reading }) => reading === id)!;
  expect(castsFor(path, id)).toEqual(guide.session.casts);
});

it("the rest of the session has the colours of every guide", () => {
  expect(castsFor(path, undefined)).toMatchObject({
    colours: { tea: "purple", east: "blue" },
  });
});
