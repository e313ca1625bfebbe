import { expect, it } from "vitest";
import { isMap } from "yaml";
import { recoverYamlFields } from "#reading/markdown/yaml/recover-yaml";

it("fields recovered from broken YAML keep their source positions", () => {
  const text = "id: s1\ntitle: Paxos: a story\nnumber: 12\n";
  const root = recoverYamlFields(text);
  const keys = isMap(root) ? root.items.map(({ key }) => text.slice(key.range[0], key.range[1])) : [];
  expect(keys).toEqual(["id", "title", "number"]);
});
