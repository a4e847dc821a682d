// Keeps notes in memory. PUT stores a note under its path, with a random id and the time, and GET returns the note.
import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

/** @type {Map<string | undefined, {id: string, made: Date, text: string}>} */
const notes = new Map();

createServer(async (request, response) => {
  if (request.method === "PUT") {
    try {
      notes.set(request.url, { id: randomUUID(), made: new Date(), text: await text(request) });
    } catch {
      return; // The client has given up its upload.
    }
  }
  const note = notes.get(request.url);
  response.writeHead(note ? 200 : 404, { "Content-Type": "application/json" });
  response.end(`${JSON.stringify(note ?? null)}\n`);
}).listen(Number(process.env.SERVICE_PORT));
