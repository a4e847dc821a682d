// ruff.mjs FILE... --typed FILE...
//
// A command line for Ruff's WebAssembly build. Files after --typed must also annotate their functions.
import { readFileSync } from "node:fs";
import { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";

/** pycodestyle, Pyflakes, bugbear, comprehensions, pyupgrade and Pylint's errors. */
const RULES = ["E", "W", "F", "B", "C4", "UP", "PLE"];

/** These files run in Mininet's own virtual machine too, which has Python 3.8. */
const IN_MININET = /^(mininet|examples\/experiments)\//;

/**
 * @param {string} file
 * @param {boolean} typed
 * @returns {import("@astral-sh/ruff-wasm-nodejs").Diagnostic[]}
 */
function check(file, typed) {
  const settings = {
    "line-length": 120,
    "target-version": IN_MININET.test(file) ? "py38" : "py39",
    // Mininet has no types, so its objects can only be annotated as Any (ANN401).
    lint: { select: typed ? [...RULES, "ANN"] : RULES, ignore: ["ANN401"] },
  };
  return new Workspace(settings, PositionEncoding.Utf32).check(readFileSync(file, "utf8"));
}

const args = process.argv.slice(2);
const split = args.indexOf("--typed");
const typed = args.slice(split + 1);
for (const file of args.slice(0, split)) {
  for (const { start_location: at, code, message } of check(file, typed.includes(file))) {
    console.log(`${file}:${at.row}:${at.column}: ${code} ${message}`);
    process.exitCode = 1;
  }
}
