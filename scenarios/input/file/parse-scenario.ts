import { rejectMemberLists } from '../configuration/member-lists.ts';
import { checkScenario } from './check-scenario.ts';
import { withoutPreset } from './default-faults.ts';
import type { Problem } from '../../../sim/format/yaml/problem.ts';
import type { Scenario } from './scenario.ts';
import { SCENARIO_DOCUMENT, scenarioSchema } from './scenario-schema.ts';
import { readScenario } from '../../../sim/format/scenario/scenario-keys.ts';
import type { Vocabulary } from './check-scenario.ts';
import { migrateScenario } from './migrate-scenario.ts';

/** A parsed scenario, or all problems of its file. */
export type ParsedScenario =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Parses a scenario file, and reports all its problems in file order. The function is pure: `file` is only
 * the name for messages.
 */
export function parseScenario(file: string, content: string, vocabulary: Vocabulary): ParsedScenario {
  const read = readScenario(file, content, SCENARIO_DOCUMENT, scenarioSchema, (scenario, source, top) => {
    rejectMemberLists(source.root, top);
    checkScenario(scenario && withoutPreset(scenario), source, top, vocabulary);
  });
  if ('problems' in read) return { ok: false, problems: read.problems };
  return { ok: true, scenario: migrateScenario(withoutPreset(read), vocabulary.successors ?? []) };
}
