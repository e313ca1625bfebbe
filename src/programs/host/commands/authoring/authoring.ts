// The entry point of the lazily loaded bundle for importing, scheduling and exporting seasons, and looking up papers.
export { offerCopies } from "./attach-copies";
export { addToCalendar, exportCalendar, exportPage } from "./export-season";
export { importPage } from "./import-page";
export { importPapers } from "./import-papers";
export { detailsFromBibtex, lookUpDetails } from "../../panels/planner/look-up-details";
export { planSeason, restorePlanner } from "./plan-season";
export * as guides from "../guides/guides";
