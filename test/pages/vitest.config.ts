// Configuration for the tests that run the pages in a browser without an editor.
import { browserTests } from "../tools/stages/browser-tests.ts";

export default browserTests("pages");
