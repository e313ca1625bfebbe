// Finds the history in an output folder of Jepsen, Maelstrom (store/latest) or etcd's robustness tests.

/** Selects the history files from the folder's relative paths. The result is empty if there are none. */
export function historyFiles(names: readonly string[]): readonly string[] {
  const findFile = (name: string): string | undefined => names.find((candidate) => candidate === name);
  const mainFile =
    findFile("history.edn") ?? findFile("history.txt") ?? findFile("history.json") ?? findFile("jepsen.log");
  if (mainFile !== undefined) return [mainFile];
  const clients = names.filter((name) => /(^|\/)client-\d+\/operations\.json$/.test(name));
  return (
    clients.length > 0 ? clients : names.filter((name) => /^[^/]+\.(edn|log|txt|json|jsonl)$/.test(name))
  ).toSorted();
}
