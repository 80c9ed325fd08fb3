import { refuseMemberLists } from '../configuration/member-lists.ts';
import { checkScenario } from './check-scenario.ts';
import type { Problem } from '../../sim/format/yaml/problem.ts';
import type { Scenario } from './scenario.ts';
import { SCENARIO_DOCUMENT, scenarioShape } from './scenario-shape.ts';
import { readScenario } from '../../sim/format/scenario/scenario-keys.ts';
import type { Vocabulary } from './check-scenario.ts';

/** A scenario, or everything that is wrong with its file. */
export type Parsed =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Reads a scenario file. All problems are found, in the order of the file. Pure: `file` is only its name. */
export function parseScenario(file: string, content: string, vocabulary: Vocabulary): Parsed {
  const read = readScenario(file, content, SCENARIO_DOCUMENT, scenarioShape, (scenario, source, top) => {
    refuseMemberLists(source.root, top);
    checkScenario(scenario, source, top, vocabulary);
  });
  return 'problems' in read ? { ok: false, problems: read.problems } : { ok: true, scenario: read };
}
