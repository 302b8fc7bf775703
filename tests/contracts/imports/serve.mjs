// Keeps a node running for another process.
import { once } from 'node:events';

/** Prints the node's URL and a description as one line of JSON, and stops the node when standard input is closed. */
export async function serve(chain, description) {
  console.log(JSON.stringify({ url: chain.url, ...description }));
  await once(process.stdin.resume(), 'end');
  await chain.stop();
}
