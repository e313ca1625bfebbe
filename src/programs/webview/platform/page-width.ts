/** Returns the width that the page's container queries see. Unlike `innerWidth`, it excludes the scrollbar. */
export const pageWidth = (): number => document.documentElement.clientWidth;
