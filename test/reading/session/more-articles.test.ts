// Notes and links stay attached to the More Classics articles when their sections are renamed.
import { expect, it } from "vitest";
import { moreClassics } from "./shipped-sessions";

it.each(moreClassics.season.sessions)("$id keeps the anchors of its former sections", ({ sections }) => {
  expect(sections.map(({ anchor }) => anchor)).toEqual(
    expect.arrayContaining(["section-what-the-paper-says", "section-three-common-misunderstandings"]),
  );
});
