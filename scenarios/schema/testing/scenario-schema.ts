import { scenarioSchema } from '../../input/file/scenario-schema.ts';
import type { JsonSchema } from '../../../sim/format/yaml/schema.ts';

/**
 * Returns the JSON schema of scenario files for editors. It is derived from the same schemas that parse them.
 */
export function scenarioJsonSchema(): JsonSchema {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A Lockstep scenario',
    description: 'See docs/reference/scenario-reference.md.',
    ...scenarioSchema.jsonSchema(),
  };
}
