import { expect, it } from "vitest";
import { meetsChallenge } from "../../played-verdict";

it("counts a read through a replica that missed the write only once it has returned", () => {
  const after = [
    "0:isolate R3",
    "2:Let Ann write apple to R1",
    "7:crash R1",
    "8:heal R2 R3",
    "9:Let Cleo read from R3",
  ];
  const isMet = (...more: string[]) =>
    meetsChallenge("register/write-then-read", "writer-gone", {}, [...after, ...more]);
  expect(isMet()).toBe(true);
  expect(isMet("12:crash R2")).toBe(false);
});
