// A separate bundle, loaded when the guided path reaches its last two parts.
export { MyBrief } from "./brief/my-brief";
export { ProposalsStep } from "./proposals/proposals-step";
export { Check } from "./think/check";
export { Discussion } from "./think/discussion";
