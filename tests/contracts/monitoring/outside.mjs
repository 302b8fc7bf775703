// The servers that the silos contact: a proxy of the chain's node, and a receiver of alerts.
// Each silo gets its own URLs, so a request shows which silo hosts the grain that sent it.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import { Webhook } from 'standardwebhooks';

export class OutsideServers {
  /** The secret part of the URLs, and the key of the signatures. Neither may appear in a log. */
  urlKey = randomBytes(16).toString('hex');
  signingKey = `whsec_${randomBytes(32).toString('base64')}`;

  /** The accepted alerts in the order of arrival, each as { id, payload }. Repetitions are included. */
  alerts = [];

  #traps = new Map();
  #server = http.createServer((request, response) => this.#handle(request, response).catch(() => response.destroy()));

  constructor(nodeUrl) {
    this.nodeUrl = nodeUrl;
  }

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  /** Returns the content of a silo's connections file. */
  getConnections(silo) {
    const getUrl = service => `http://127.0.0.1:${this.#server.address().port}/${service}/${silo}/${this.urlKey}`;
    return {
      endpoints: { local: getUrl('node') },
      webhooks: { team: { url: getUrl('alerts'), signingKey: this.signingKey } },
    };
  }

  /**
   * Holds the next request to "node" or "alerts" whose body contains a text, and runs an action while it is held.
   * The action gets the name of the silo and the request's headers. The request is then dropped without an answer.
   */
  trap(service, text, action) {
    return new Promise((resolve, reject) => {
      this.#traps.set(service, { text, run: (silo, headers) => action(silo, headers).then(resolve, reject) });
    });
  }

  async #handle(request, response) {
    const [, service, silo] = request.url.split('/');
    const chunks = [];
    for await (const chunk of request) {
      chunks.push(chunk);
    }
    const body = Buffer.concat(chunks).toString();
    const trap = this.#traps.get(service);
    if (trap && body.includes(trap.text)) {
      this.#traps.delete(service);
      await trap.run(silo, request.headers);
      response.destroy();
    } else if (service === 'node') {
      const headers = { 'content-type': 'application/json' };
      response.end(await (await fetch(this.nodeUrl, { method: 'POST', headers, body })).text());
    } else {
      response.writeHead(this.#acceptAlert(request.headers, body) ? 200 : 401).end();
    }
  }

  #acceptAlert(headers, body) {
    try {
      this.alerts.push({ id: headers['webhook-id'], payload: new Webhook(this.signingKey).verify(body, headers) });
      return true;
    } catch (error) {
      console.error(`The Standard Webhooks library rejected an alert: ${error.message}`);
      return false;
    }
  }
}
