// Who can read the season's website, and which optional material it includes.
import type { JSX } from "preact";
import { materialTitles, mayPublish } from "#reading/publishing/audience";
import { audiences } from "#reading/model/session";
import { Select } from "../../ui/select";
import type { PlannerProps } from "./actions";

const audienceOptions = [
  { id: "public", title: "Public: anyone can read it" },
  { id: "internal", title: "Internal: we host it behind a login" },
];

export function WebsiteFields({ state: { plan }, actions: { edit } }: PlannerProps): JSX.Element {
  const { audience = "public" } = plan;
  const choose = (id: string): void =>
    edit({ kind: "audience", audience: audiences.find((each) => each === id) ?? audience });
  return (
    <div class="fields contact">
      <label class="field">
        <span>Website</span>
        <Select value={audience} options={audienceOptions} choose={choose} />
      </label>
      <fieldset class="ticks">
        <legend>It also shows</legend>
        {[...materialTitles].map(([material, title]) => (
          <label key={material}>
            <input
              type="checkbox"
              checked={mayPublish({ audience, publish: plan.publish ?? [] }, material)}
              disabled={mayPublish({ audience }, material)}
              onChange={({ currentTarget }) => edit({ kind: "publish", material, isOn: currentTarget.checked })}
            />
            {title}
          </label>
        ))}
      </fieldset>
    </div>
  );
}
