// The service in front of BullMQ or Restate: it verifies a webhook, hands it over durably and acknowledges. Its worker then delivers with retries.
const cluster = require('node:cluster');
const { createHmac, timingSafeEqual } = require('node:crypto');
const { Pool } = require('undici');

const { product, processes, port, storePort, endpointPort, startPath, receiverUrl, secret, steps } = JSON.parse(process.argv[2]);
const SIGNATURE_TOLERANCE_SECONDS = 300;
const receiver = new URL(receiverUrl);
const receiverPool = new Pool(receiver.origin, { connections: 64 });

const hmac = (...parts) => parts.reduce((mac, part) => mac.update(part), createHmac('sha256', secret)).digest();

async function post(pool, path, key, body, headers) {
  const response = await pool.request({
    method: 'POST', path, body, headers: { 'content-type': 'application/json', 'idempotency-key': key, ...headers } });
  await response.body.dump();
  if (response.statusCode >= 300) throw new Error(`${path} responded ${response.statusCode}`);
}

function deliver(path, input) {
  const body = JSON.stringify(input);
  return post(receiverPool, receiver.pathname + path, (input.id ?? input.key) + path, body, { 'webhook-signature': hmac(body).toString('base64') });
}

async function runSaga(context, input) {
  const call = path => context.run(path, () => deliver(path, input));
  const begun = [];
  try {
    for (const step of steps) {
      begun.unshift(step);
      await call(`/${step}`);
    }
  } catch (error) {
    if (error instanceof require('@restatedev/restate-sdk').TerminalError) {
      for (const step of begun) await call(`/${step}/undo`);
    }
    throw error;
  }
}

// Each starts its worker, and returns a function of the event and its bytes, which resolves once the event is on disk.
const products = {
  bullmq() {
    const { Queue, Worker } = require('bullmq');
    const connection = { host: '127.0.0.1', port: storePort };
    // Completed jobs stay, as they do by default, because only a job that is kept makes its id a duplicate.
    const queue = new Queue('events', { connection, defaultJobOptions: { attempts: 8, backoff: { type: 'exponential', delay: 1000 } } });
    new Worker('events', job => deliver('', job.data), { connection, concurrency: 200 });
    return event => queue.add('event', event, { jobId: event.id });
  },

  restate() {
    const restate = require('@restatedev/restate-sdk');
    const work = steps.length ? runSaga : (context, event) => context.run('deliver', () => deliver('', event));
    const services = [restate.service({ name: 'shop', handlers: { work } })];
    require('node:http2').createServer(restate.createEndpointHandler({ services })).listen(endpointPort, '127.0.0.1');
    const ingress = new Pool(`http://127.0.0.1:${storePort}`, { connections: 64 });
    return (event, body) => post(ingress, startPath, event.id, body);
  },
};

function isGenuine(header, body) {
  const [, timestamp, signature] = /^t=(\d+),v1=([0-9a-f]{64})$/.exec(header) ?? [];
  return signature !== undefined && Date.now() / 1000 - timestamp <= SIGNATURE_TOLERANCE_SECONDS
    && timingSafeEqual(Buffer.from(signature, 'hex'), hmac(`${timestamp}.`, body));
}

function serve() {
  const store = products[product]();
  const server = require('fastify')();
  server.addContentTypeParser('application/json', { parseAs: 'buffer' }, (_, bytes, done) => done(null, bytes));
  server.post('/callbacks/shop', async ({ headers, body }, reply) => {
    if (!isGenuine(headers['stripe-signature'], body)) return reply.code(401).send();
    await store(JSON.parse(body), body);
    return '';
  });
  server.listen({ host: '127.0.0.1', port });
}

if (cluster.isWorker || processes === 1) serve();
else for (let i = 0; i < processes; i++) cluster.fork();
