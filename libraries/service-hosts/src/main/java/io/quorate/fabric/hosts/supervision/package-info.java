/**
 * Decides when a host counts, when its server is replaced, and when it is kept out.
 *
 * <p>Start in {@code HostSupervisor}. An unmodified server cannot undo a request. So the only way
 * back from a wrong state is a new server, which replays the log. {@code HostLife} is the state
 * machine, with a {@code Phase} for each box and a {@code Transition} for each arrow:
 *
 * <pre>
 *                          ┌───────┐        FEED        ┌─────┐
 *     ┌── NEW_SERVER ────► │ EMPTY │ ─────────────────► │     │
 *     │                    └───────┘                    │     │
 *     │                        │ LOAD                   │     │
 *     │                        ▼                        │ FED │
 *  ┌───────┐  LOAD_FAILS  ┌─────────┐       FEED        │     │
 *  │       │ ◄─────────── │ LOADING │ ────────────────► │     │
 *  │       │              └─────────┘                   │     │
 *  │ WRONG │ ◄─────────────── DISCARD ───────────────── │     │
 *  │       │                ┌──────┐                    │     │
 *  │       │ ── KEEP_OUT ─► │ KEPT │ ◄─── KEEP_OUT ──── │     │
 *  │       │ ◄─ DISCARD ─── │      │ ───── TRUST ─────► │     │
 *  └───────┘                └──────┘                    └─────┘
 * </pre>
 *
 * <p>A host begins as EMPTY. DISCARD also leads from EMPTY to WRONG, if the server turns out to
 * have had requests.
 *
 * <p>{@code HostSaves} saves a server now and then, and {@code FatalSteps} skips a request that
 * ends all servers.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.supervision;

import org.jspecify.annotations.NullMarked;
