import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily } from '../property/property.ts';

/** The id of the built-in property that is added to every system with requests. */
export const REQUESTS_DELIVERED = 'requests-delivered';

/**
 * Checks that some request of the plan reaches its node. If none ever does, the other properties hold
 * vacuously.
 */
export const deliveryOfRequests: PropertyFamily<ProcessTypes> = {
  name: REQUESTS_DELIVERED,
  properties: [
    {
      id: REQUESTS_DELIVERED,
      sentence: 'A workload request reaches the node that it names.',
      requirements: [],
      kind: 'sometimes',
    },
  ],
  monitor: (_view, report) => ({
    onRequest(_node, _id, _body, origin) {
      if (origin < 0) report.exercise(REQUESTS_DELIVERED);
    },
  }),
};
