// The hue of Ada's tint in every chart of her payment.
export const adaHues = { Ada: "blue" } as const;
