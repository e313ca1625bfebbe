// Detects duplicate questions.
import { lettersAndDigits } from "#base/text";

/** Two questions are duplicates if their keys are equal. */
export const questionKey = (text: string): string => lettersAndDigits(text.normalize("NFKC")) || text.trim();
