// The breakpoints of tokens.css that scripts need, in pixels.
export const breakpoints = { medium: 700, column: 880 } as const;
