// Fails a browser test during which a page had an uncaught error.
import { afterEach, expect } from "vitest";
import { takePageErrors } from "./page-errors";

afterEach(() => expect(takePageErrors(), "uncaught errors in a page").toEqual([]));
