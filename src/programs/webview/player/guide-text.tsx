// A simulation's guide: short sections with links to scenarios and their key steps.
import type { JSX } from "preact";
import { splitLinks } from "#simulator/lab-kit/guide";
import type { LabMetadata } from "#simulator/lab-kit/lab";
import type { LabTarget } from "#programs/wire/run";

interface GuideProps {
  readonly lab: Pick<LabMetadata, "id" | "guide">;
  readonly follow: (target: LabTarget) => void;
}

export const GuideText = ({ lab: { id, guide }, follow }: GuideProps): JSX.Element => (
  <>
    {guide.map(({ title, paragraphs }) => (
      <section key={title}>
        <h2>{title}</h2>
        {paragraphs.map((paragraph) => (
          <p key={paragraph}>
            <Passages of={paragraph} lab={id} follow={follow} />
          </p>
        ))}
      </section>
    ))}
  </>
);

/** Uses links instead of buttons, because links wrap with the surrounding text. */
const Passages = ({
  of,
  lab,
  follow,
}: {
  readonly of: string;
  readonly lab: string;
  readonly follow: GuideProps["follow"];
}): JSX.Element => (
  <>
    {splitLinks(of).map((part) =>
      part.kind === "text" ? (
        part.text
      ) : (
        <a
          key={part.text}
          href={`#${[part.scenario, part.moment].filter(Boolean).join("-")}`}
          onClick={(event) => {
            event.preventDefault();
            follow({ lab, scenario: part.scenario, ...(part.moment !== undefined && { moment: part.moment }) });
          }}
        >
          {part.text}
        </a>
      ),
    )}
  </>
);
