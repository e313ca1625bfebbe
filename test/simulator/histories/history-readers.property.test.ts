// Fuzzes the history parsers: each must return a history or a one-line error, and never throw.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseEdnHistory } from "#simulator/histories/formats/parse-edn";
import { parseJepsenLog } from "#simulator/histories/formats/parse-log";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { parseJsonHistory } from "#simulator/histories/formats/parse-json";
import { anyString } from "#test/support/any-string";
import { checkAllModels } from "./check-all-models";

const runs = Number(process.env["FUZZ_RUNS"] ?? 400);

const ednish = fc
  .array(
    fc.constantFrom(
      "{",
      "}",
      "[",
      "]",
      "(",
      ")",
      "#",
      "#_",
      "#{",
      '"',
      "\\",
      ";",
      ":",
      ":process",
      ":type",
      ":invoke",
      ":ok",
      ":f",
      ":read",
      ":cas",
      ":value",
      "nil",
      "0",
      "1",
      "-",
      "1/2",
      "1e",
      "\n",
      " ",
      ",",
      "#jepsen.tuple",
      "{:process 0, :type :invoke, :f :write, :value 1}",
      "{:process 0, :type :ok, :f :write, :value 1}",
      "é",
      "\u0000",
    ),
    { maxLength: 60 },
  )
  .map((words) => words.join(" "));
const logish = fc
  .array(
    fc.constantFrom(
      "INFO  jepsen.util - ",
      "0",
      "1",
      "\t",
      " ",
      ":invoke",
      ":ok",
      ":fail",
      ":info",
      ":read",
      ":write",
      ":cas",
      "[0 1]",
      "[",
      "nil",
      "3",
      "\n",
      ":timed-out",
      "\r\n",
    ),
    { maxLength: 80 },
  )
  .map((words) => words.join(""));

describe("history parsers on random input", () => {
  const readers = { edn: parseEdnHistory, log: parseJepsenLog, json: parseJsonHistory, "any format": parseHistory };
  for (const [name, read] of Object.entries(readers)) {
    it(`return a checkable history or a one-line error (${name})`, async () => {
      const text = fc.oneof(
        anyString(200),
        fc.uint8Array({ maxLength: 200 }).map((bytes) => new TextDecoder().decode(bytes)),
        ednish,
        logish,
        fc.json(),
        fc
          .array(
            fc.record(
              {
                process: fc.oneof(fc.integer({ min: 0, max: 3 }), fc.string()),
                kind: fc.constantFrom("read", "write", "cas", "append"),
                input: fc.jsonValue(),
                output: fc.jsonValue(),
                invoked: fc.integer({ min: 0, max: 9 }),
                returned: fc.integer({ min: 0, max: 20 }),
                status: fc.constantFrom("ok", "info", "fail"),
              },
              { requiredKeys: [] },
            ),
            { maxLength: 6 },
          )
          .map((list) => JSON.stringify(list)),
      );
      await fc.assert(
        fc.property(text, (content) => {
          const result = read(content);
          if ("problem" in result) {
            expect(result.problem).toMatch(/^[^\n]+$/);
            return;
          }
          expect(result.history.length).toBeGreaterThan(0);
          for (const verdict of checkAllModels(result.history))
            expect(["holds", "violated", "undecided"]).toContain(verdict.type);
        }),
        { numRuns: runs },
      );
    });
  }
});
