// What the foot of the pane shows while a paper's simulation is being drafted, and when it has arrived.
import type { JSX } from "preact";
import { formatCount, joinList, upperFirst } from "#base/text";
import { isBusy } from "#reading/ask/conversation";
import type { DraftedLabProgress } from "#reading/model/drafted-lab-report";
import type { Remark } from "#reading/remarks/remark";
import { useStore } from "../../platform/store";
import { Button, IconButton } from "../../ui/button";
import { simulationCost } from "../simulation-cost";
import { WaitingCard } from "./commentary-view";
import type { SimulationStatus, SimulationWork } from "./conversations";

interface Props extends SimulationWork {
  readonly remarks: readonly Remark[];
  /** Returns the name of a remark's section, such as "§2.3". */
  readonly sectionOf: (remark: Remark) => string | undefined;
  /** Goes to a remark and, given one of its rules, plays the run that fails without that. */
  readonly show: (remark: Remark, rule?: string) => void;
}

const checkTexts: Readonly<Record<DraftedLabProgress["stage"], string>> = {
  loading: "Checking the simulation",
  safety: "Checking every order of events",
  rules: "Checking that each rule is needed",
  pictures: "Checking the pictures",
  reordering: "Searching again with reordered messages",
  duplicates: "Searching again with a duplicated message",
  loss: "Searching again with a lost message",
  crashes: "Searching again with a crash of any server",
  amnesia: "Searching again with a server that loses its state",
};

const modelTexts = {
  write: "is writing a simulation",
  repair: "is repairing what the checker found",
  review: "is comparing the simulation with the paper",
} as const;

export function SimulationView(props: Props): JSX.Element {
  const { conversation, status } = props;
  const state = useStore(conversation);
  const { check, arrival } = useStore(status);
  const { phase, progress, unsaved } = state;
  if (arrival) return <ArrivalCard {...props} arrival={arrival} />;
  if (!isBusy(state) && phase.kind !== "idle")
    return (
      <WaitingCard
        conversation={conversation}
        kept="The commentary is as it was."
        option={progress.stage === "write" && <p>{simulationCost}</p>}
      />
    );
  const isWriting = phase.kind === "writing";
  const work = isWriting
    ? `${upperFirst(phase.model)} ${modelTexts[progress.stage]}`
    : check
      ? checkTexts[check.stage]
      : unsaved.length > 0
        ? "Saving the simulation"
        : "Reading the paper";
  const facts = [
    isWriting && progress.stage === "repair" && `Repair ${progress.repairs}`,
    isWriting && phase.text !== "" && `${formatCount(phase.text.split("\n").length, "line")} so far`,
    check && check.states > 0 && formatCount(check.states, "state"),
    "Read on; this takes a few minutes",
  ];
  return (
    <p class="explain-row">
      <span>
        <span class="answer-waiting" role="status">
          {work}
        </span>
        <br />
        {facts.filter(Boolean).join(" · ")}
      </span>
      <Button onClick={() => conversation.dispatch({ kind: "close" })}>Stop</Button>
    </p>
  );
}

type ArrivalProps = Props & { readonly arrival: NonNullable<SimulationStatus["arrival"]> };

/** Nothing moves until the reader asks to be shown. */
function ArrivalCard({ arrival, status, remarks, sectionOf, show }: ArrivalProps): JSX.Element {
  const { lab, title, opening, facts, questions } = arrival;
  const own = remarks.filter(({ simulation }) => simulation?.lab === lab);
  const sections = [...new Set(own.flatMap((remark) => sectionOf(remark) ?? []))];
  const close = (): void => status.dispatch({});
  const showing = (rule?: string) => (): void => {
    const remark = own.find(({ scene }) => scene.switches.some(({ id }) => id === rule)) ?? own[opening] ?? own[0];
    close();
    if (remark) show(remark, rule);
  };
  return (
    <div class="explain-card">
      <section class="answer-card" aria-label="The simulation is ready">
        <h3>
          {title} now runs beside {sections.length > 0 ? joinList(sections) : "the paper"}
        </h3>
        <div class="arrival-facts" role="group" aria-label="What was checked" tabIndex={0}>
          {facts.map(([label, text]) => (
            <p key={label}>
              <b>{label}:</b> {text}
            </p>
          ))}
        </div>
        {questions.map(({ rule, question }) => (
          <p key={rule}>
            <b>An open question:</b> {question}{" "}
            <Button variant="link" onClick={showing(rule)}>
              Show the run
            </Button>
          </p>
        ))}
        <p class="answer-buttons">
          <Button variant="primary" onClick={showing()}>
            Show me
          </Button>
        </p>
      </section>
      <IconButton name="Close" icon="close" press={close} />
    </div>
  );
}
