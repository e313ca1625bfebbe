// The tables of §11, keyed by the attacker's share in per cent.

/** P for each z. */
export const publishedProbability: Readonly<Record<number, Readonly<Record<number, number>>>> = {
  10: {
    0: 1,
    1: 0.2045873,
    2: 0.0509779,
    3: 0.0131722,
    4: 0.0034552,
    5: 0.0009137,
    6: 0.0002428,
    7: 0.0000647,
    8: 0.0000173,
    9: 0.0000046,
    10: 0.0000012,
  },
  30: {
    0: 1,
    5: 0.1773523,
    10: 0.0416605,
    15: 0.0101008,
    20: 0.0024804,
    25: 0.0006132,
    30: 0.0001522,
    35: 0.0000379,
    40: 0.0000095,
    45: 0.0000024,
    50: 0.0000006,
  },
};

/** The smallest z for which P < 0.001. */
export const publishedConfirmations: Readonly<Record<number, number>> = {
  10: 5,
  15: 8,
  20: 11,
  25: 15,
  30: 24,
  35: 41,
  40: 89,
  45: 340,
};
