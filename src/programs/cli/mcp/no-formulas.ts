// A stub for the formula renderer, which is larger than all the other code that reads sessions.
export default { renderToString: (): string => "<math></math>" };
