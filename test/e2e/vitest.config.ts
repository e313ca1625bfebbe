// Configuration for the end-to-end tests, which run the extension in an editor.
import { browserTests } from "../tools/stages/browser-tests.ts";

export default browserTests("e2e");
