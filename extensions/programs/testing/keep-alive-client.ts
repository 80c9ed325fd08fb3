import { Agent, get } from 'node:http';

/** Opens twelve keep-alive connections, each with its own agent, and sends periodic requests on them. */
for (let at = 0; at < 12; at += 1) {
  const agent = new Agent({ keepAlive: true });
  setInterval(
    () => get({ host: 'server', agent }, (response) => response.resume()).on('error', () => {}),
    500,
  );
}
