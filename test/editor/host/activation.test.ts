// The extension activates, and registers what its manifest promises.
import * as vscode from "vscode";
import { assert, assertEqual } from "./assert";
import { theExtension, theReader } from "./the-reader";

interface Manifest {
  readonly displayName?: string;
  readonly activationEvents: readonly string[];
}

describe("activation", () => {
  it("finds the extension", () => {
    assertEqual((theExtension().packageJSON as Manifest).displayName, "IDSRG Reader", "its name");
  });

  it("activates", async () => {
    await theExtension().activate();
    assert(theExtension().isActive, "it is not active");
  });

  it("implements exactly the commands that it registers from the manifest", async () => {
    // The editor adds commands such as idsrg.notes.focus for each view.
    const offered = (await vscode.commands.getCommands()).filter((id) => /^idsrg\.(\w+$|runSimulation\.)/.test(id));
    const coded = Object.keys((await theReader()).commands).map((name) => `idsrg.${name}`);
    assertEqual(coded.toSorted(), offered.toSorted(), "commands with code");
  });

  it("has a serializer for exactly the panels that the manifest restores", async () => {
    const { activationEvents } = theExtension().packageJSON as Manifest;
    const declared = activationEvents.filter((event) => event.startsWith("onWebviewPanel:"));
    const coded = [...(await theReader()).serializers.keys()].map((viewType) => `onWebviewPanel:${viewType}`);
    assertEqual(coded.toSorted(), [...new Set(declared)].toSorted(), "panels with a serializer");
  });
});
