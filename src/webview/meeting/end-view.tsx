// Follows "Stop leading". The screen is probably still shared, and the page underneath has private text and notes.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../ui/button";
import type { Meeting } from "./use-meeting";

export function EndView({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  // Neither button takes the focus, so that a repeated Enter cannot leave.
  useLayoutEffect(() => heading.current?.focus(), []);
  return (
    <div class="meeting-end">
      <h1 ref={heading} tabIndex={-1}>
        The meeting has ended
      </h1>
      <p>Stop sharing your screen before you leave. The session’s page shows your notes and private text.</p>
      <p>
        <Button onClick={() => meeting.setEnded(false)}>Back to the meeting</Button>{" "}
        <Button variant="primary" onClick={meeting.leave}>
          Leave
        </Button>
      </p>
    </div>
  );
}
