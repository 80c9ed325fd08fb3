import type { ClusterMonitor, Reporter, View } from '../cluster.ts';
import { OpenRequests, isReadOrWrite } from '../tracking/open-requests.ts';
import type { ClientRequest } from '../tracking/open-requests.ts';

/** Measures the share of the clients' reads and writes that have left their clients (`requestsSent`). */
export function measureSentRequests(view: View, report: Reporter): ClusterMonitor {
  /** By client: its open requests, oldest first. It works on the first one. */
  const queues = new Map<number, ClientRequest[]>();
  const totals = { sent: 0, all: 0 };
  const sent = new WeakSet<ClientRequest>();
  const requests = OpenRequests.of(view, {
    onOpen(request) {
      if (!isReadOrWrite(request)) return;
      queues.getOrInsert(request.client, []).push(request);
      totals.all += 1;
    },
    onClose(request) {
      const queue = queues.get(request.client) ?? [];
      if (queue.includes(request)) queue.splice(queue.indexOf(request), 1);
    },
  });
  return {
    parts: [requests],
    sendsOf: ['open-session', 'command', 'read'],
    onSend(from) {
      const request = queues.get(from)?.[0];
      if (request === undefined || sent.has(request)) return;
      sent.add(request);
      totals.sent += 1;
    },
    onEnd() {
      if (totals.all > 0) report.share('requestsSent', totals.sent, totals.all);
    },
  };
}
