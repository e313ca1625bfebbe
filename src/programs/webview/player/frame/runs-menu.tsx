// The header's menu of runs. It opens on a handful, with the rest and the tools one step further.
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { Icon } from "#simulator/views/icon.tsx";
import { Menu, type MenuItem } from "../../ui/menu";
import { paginateRuns } from "./run-pages";

interface RunsMenuProps {
  /** Underlines the button like an act, while one of its runs is on screen. */
  readonly isCurrent?: boolean;
  /** Called only while the menu is open, because a protocol's runs are played to group them. */
  readonly runs: () => readonly MenuItem[];
  readonly groupTitles?: Readonly<Record<string, string>>;
  readonly tools?: readonly MenuItem[];
}

export function RunsMenu({ isCurrent, runs, groupTitles = {}, tools = [] }: RunsMenuProps): JSX.Element {
  const [page, setPage] = useState<"first" | "rest" | "tools">();
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setPage(undefined);
    button.current?.focus();
  };
  const closing = (item: MenuItem): MenuItem => ({
    ...item,
    choose: () => {
      close();
      item.choose();
    },
  });
  const items = (): readonly MenuItem[] => {
    const back = { title: "‹ Back", choose: () => setPage("first") };
    if (page === "tools") return [back, ...tools.map(closing)];
    const { first, rest } = paginateRuns(runs().map(closing));
    if (page === "rest") return [back, ...rest];
    return [
      ...first.map((run) => ({ ...run, group: "first" })),
      ...(rest.length > 0 ? [{ title: `${rest.length} more runs…`, choose: () => setPage("rest") }] : []),
      ...(tools.length > 0 ? [{ title: "Tools…", choose: () => setPage("tools") }] : []),
    ];
  };
  return (
    <div class="runs-menu">
      <button
        type="button"
        ref={button}
        aria-current={isCurrent || undefined}
        aria-haspopup="menu"
        aria-expanded={page !== undefined}
        onClick={() => (page ? close() : setPage("first"))}
      >
        Runs
        <Icon name="down" />
      </button>
      {page && button.current && (
        <Menu
          key={page}
          label={page === "tools" ? "Tools" : "Runs"}
          items={items()}
          opener={button.current}
          {...{ groupTitles, close }}
        />
      )}
    </div>
  );
}
