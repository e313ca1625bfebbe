// The part of papaparse that the importer uses. src/tsconfig.json says why its own typings are not used.
interface Step<Row> {
  readonly data: Row;
  readonly meta: { readonly cursor: number };
}
interface Config<Row> {
  readonly newline: string;
  readonly delimiter: string;
  readonly step: (step: Step<Row>) => void;
}
declare const Papa: { parse<Row>(text: string, config: Config<Row>): void };
export default Papa;
