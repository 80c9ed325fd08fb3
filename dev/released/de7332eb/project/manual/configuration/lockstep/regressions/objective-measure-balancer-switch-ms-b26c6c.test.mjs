import { gate } from 'lockstep/node-test';

gate('objective-measure-balancer-switch-ms holds', './objective-measure-balancer-switch-ms-b26c6c.yaml', { runs: 1, requireComplete: true });
