import { documentedProperties, gate } from 'lockstep/vitest';
import type { GateSummary } from 'lockstep/vitest';

export const checkControllers = (config: string): GateSummary =>
  gate(documentedProperties({ config, nodes: 3, runs: 2 }));
