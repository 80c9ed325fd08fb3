/** The number of increments that the server has confirmed to this client. */
export let counted = 0;

/** Requests an increment. Without a response, the increment may or may not have been applied. */
export async function increment(): Promise<void> {
  const signal = AbortSignal.timeout(5000);
  const answer = await fetch('http://server:8080/increment', { method: 'POST', signal });
  if (answer.ok) counted += 1;
}
