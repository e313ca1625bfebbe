// Looks after a season's members-only folder, which Git cannot. The editor loads this as a small bundle of its own.
export { prepareRepository } from "./write/ignore-rule";
