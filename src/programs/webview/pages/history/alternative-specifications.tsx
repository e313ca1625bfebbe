// Lists other specifications that fit the operations, each with its verdict, in case the wrong one was assumed.
import type { JSX } from "preact";
import { objectDescriptions } from "#simulator/histories/assumptions";
import type { AlternativeVerdict } from "#simulator/histories/alternative-specifications";
import { Button } from "../../ui/button";
import type { ModelChoice } from "./check-request";

interface ReadingsProps {
  readonly readings: readonly AlternativeVerdict[];
  readonly choices: readonly ModelChoice[];
  readonly ask: (choice: ModelChoice) => void;
}

const verdictPhrases = { holds: "it is correct", violated: "it is violated", undecided: "it is open" } as const;

export function AlternativeSpecifications({ readings, choices, ask }: ReadingsProps): JSX.Element | null {
  const options = readings.flatMap(({ id, type }) => {
    const choice = choices.find(({ model, specification }) => id === (specification ?? model));
    return choice ? [{ choice, says: `As ${objectDescriptions[id] ?? choice.title}, ${verdictPhrases[type]}.` }] : [];
  });
  if (options.length === 0) return null;
  return (
    <ul class="other-readings" aria-label="Other readings">
      {options.map(({ choice, says }) => (
        <li>
          {says}{" "}
          <Button variant="link" onClick={() => ask(choice)} aria-label={`Check as: ${choice.title}`}>
            Check this instead
          </Button>
        </li>
      ))}
    </ul>
  );
}
