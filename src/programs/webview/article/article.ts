// The entry point of the bundle that turns web pages into a PDF.
export { findArticle } from "./extract/find-article";
export { typesetArticles } from "./typeset/typeset";
