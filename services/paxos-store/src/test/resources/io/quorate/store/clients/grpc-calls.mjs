// grpc-calls.mjs HOST:PORT FOLDER: makes the calls on standard input, as GrpcClientsTest describes them.
// The folder has the library in its node_modules.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

/** @typedef {{path: string, requests: string[], timeoutMs: number, gzip: boolean, answers: number}} Call */

const grpc = createRequire(`${process.argv[3]}/`)("@grpc/grpc-js");
const clients = [grpc.compressionAlgorithms.identity, grpc.compressionAlgorithms.gzip].map(
  (compression) =>
    new grpc.Client(process.argv[2], grpc.credentials.createInsecure(), {
      "grpc.max_receive_message_length": -1,
      "grpc.keepalive_time_ms": 10000,
      "grpc.default_compression_algorithm": compression,
    }),
);

/** @param {Buffer} bytes */
const same = (bytes) => bytes;

/**
 * @param {Call} call
 * @returns {Promise<Buffer[]>}
 */
function answers(call) {
  const client = clients[call.gzip ? 1 : 0];
  const requests = call.requests.map((each) => Buffer.from(each, "base64"));
  const options = { deadline: Date.now() + call.timeoutMs };
  return new Promise((resolve, reject) => {
    if (call.answers === 0) {
      client.makeUnaryRequest(call.path, same, same, requests[0], options, (failure, answer) =>
        failure ? reject(failure) : resolve([answer]),
      );
      return;
    }
    const taken = [];
    const stream = client.makeBidiStreamRequest(call.path, same, same, options);
    stream.on("error", reject).on("end", () => resolve(taken));
    stream.on("data", (answer) => {
      if (taken.push(answer) === call.answers) {
        resolve([...taken]);
        stream.cancel();
      }
    });
    for (const request of requests) {
      stream.write(request);
    }
    stream.end();
  });
}

for await (const line of createInterface({ input: process.stdin })) {
  try {
    console.log(0, ...(await answers(JSON.parse(line))).map((each) => each.toString("base64")));
  } catch (failure) {
    console.log(failure.code, failure.details);
  }
}
for (const client of clients) {
  client.close();
}
