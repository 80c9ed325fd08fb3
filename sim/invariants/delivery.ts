import type { ProcessTypes } from '../process/process.ts';
import type { PropertyFamily } from '../property/property.ts';

/** Id of the property that a system with requests has beside its own. */
export const REQUESTS_DELIVERED = 'requests-delivered';

/** The plan asks in vain where no node that it names ever runs: then whatever holds has shown nothing. */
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
