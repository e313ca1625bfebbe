// Loads the meeting view when it is first shown, because most readers never open it.
import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { importWithRetry } from "../platform/import-with-retry";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";
import { useLoaded } from "../ui/use-loaded";
import type { MeetingActions, ScreenProps } from "./meeting-model";
import type * as View from "./meeting-view";

export const loadMeeting = (): Promise<typeof View> => importWithRetry(() => import("./meeting-view"));

export function LazyMeeting(
  props: Omit<ScreenProps, "actions"> & { readonly actions: MeetingActions },
): JSX.Element | null {
  const { value: loaded, error } = useLoaded(async () => ({
    view: await loadMeeting(),
    actions: { ...props.actions, ...(await props.actions.openMinutes()) },
  }));
  const { isPreparing = false } = props.proceedings;
  useLayoutEffect(() => {
    if (isPreparing) return undefined;
    props.actions.fillWindow(true);
    return () => props.actions.fillWindow(false);
  }, [isPreparing]);
  if (error === undefined) return loaded ? <loaded.view.MeetingScreen {...props} actions={loaded.actions} /> : null;
  return (
    <div class="meeting">
      <Alert kind="banner" text={error} />
      <Button onClick={props.actions.leave}>Stop leading</Button>
    </div>
  );
}
