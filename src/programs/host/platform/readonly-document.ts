// Shows generated text in a read-only editor.
import * as vscode from "vscode";

const scheme = "idsrg-text";
const texts = new Map<string, string>();
let provider: vscode.Disposable | undefined;

/** Returns a URI for the text. Reusing a name replaces the earlier text. */
function textUri(name: string, text: string): vscode.Uri {
  provider ??= vscode.workspace.registerTextDocumentContentProvider(scheme, {
    provideTextDocumentContent: ({ path }) => texts.get(path) ?? "",
  });
  const uri = vscode.Uri.from({ scheme, path: `/${name}` });
  texts.set(uri.path, text);
  return uri;
}

export async function showReadonlyDocument(name: string, text: string): Promise<void> {
  const document = await vscode.workspace.openTextDocument(textUri(name, text));
  await vscode.window.showTextDocument(document, { preview: true });
}
