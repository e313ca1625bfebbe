// The worker's script as text, because a webview can only start a worker from a blob. Built as a separate file, which
// every page that opens a PDF loads.
export { default as source } from "bundled:./pdf-worker";
