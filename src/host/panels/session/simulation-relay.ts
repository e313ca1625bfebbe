// Serves the simulation beside a session's text, which makes the same requests as it would in a tab of its own.
import * as vscode from "vscode";
import { labHostContract } from "../../../wire/lab";
import type { readerCoreContract } from "../../../wire/reader";
import { type RpcParams, RpcPeer, type RpcResult } from "../../../wire/rpc";
import { type LabHandlerDependencies, labHandlers, type LabPage } from "../simulation/lab-handlers";

type Contract = typeof readerCoreContract;

/** Validates and handles one message, and returns the answer or refusal. */
export async function relayToSimulationHost(
  { lab: id, message }: RpcParams<Contract, "relay">,
  page: LabPage,
  dependencies: LabHandlerDependencies,
  log: (line: string) => void,
): Promise<RpcResult<Contract, "relay">> {
  const lab = dependencies.userLabs.known.find(id);
  if (!lab) throw new Error(vscode.l10n.t("Simulation “{0}” not found.", id));
  let reply: unknown;
  await new RpcPeer({
    serves: labHostContract,
    handlers: {
      ...labHandlers(lab, page, dependencies),
      // The session's page says what to open. Only a reload can leave it with an older run than the host has.
      ready: ({ kept }) => ({
        target: null,
        saved: (kept !== null && dependencies.progress.laterLab(id, kept)) || null,
      }),
    },
    calls: {},
    post: (answer) => (reply = answer),
    log,
  }).receive(message);
  return { reply };
}
