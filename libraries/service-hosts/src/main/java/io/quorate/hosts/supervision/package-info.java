/**
 * Decides when a host counts, when its server is replaced, and when it is kept out.
 *
 * <p>Start in {@code HostSupervisor}. An unmodified server cannot undo a request. So the only way
 * back from a wrong state is a new server, which replays the log. {@code HostLife} is the state
 * machine, with a {@code Phase} for each box:
 *
 * <pre>
 *                          ┌───────┐    no saved state  ┌─────┐
 *     ┌── new server ────► │ EMPTY │ ─────────────────► │     │
 *     │                    └───────┘                    │     │
 *     │                        ▼                        │ FED │
 *  ┌───────┐  load fails  ┌─────────┐                   │     │
 *  │       │ ◄─────────── │ LOADING │ ────────────────► │     │
 *  │       │              └─────────┘                   │     │
 *  │ WRONG │ ◄─────── the server ends or differs ────── │     │
 *  │       │                ┌──────┐                    │     │
 *  │       │ ─ third try ─► │ KEPT │ ◄── last copy ──── │     │
 *  │       │ ◄── resync ─── │      │ ───── trust ─────► │     │
 *  └───────┘                └──────┘                    └─────┘
 * </pre>
 *
 * <p>A host begins as EMPTY, and becomes WRONG if its server turns out to have had requests.
 *
 * <h2>When a restarted host counts again</h2>
 *
 * <p>A host <em>counts</em> when its replies vote. Being FED is not enough. All of this must have
 * happened:
 *
 * <ol>
 *   <li>A look has shown that the new server is empty, and the server has been given the newest
 *       saved state, if there is one ({@code Replacement}).
 *   <li>The server has had the <em>replay</em>: the requests that the log had when the feed began,
 *       and those that its member was still copying. The replies to the replay are withheld.
 *   <li>The <em>proof</em> has found each reply that a client may have got for those requests
 *       ({@code Proof}, or {@code StepProof} in deterministic mode). Exempt are the replies that
 *       {@code --may-differ} covers.
 *   <li>Outside deterministic mode and without {@code --request-id}, no replayed request can still
 *       get a late reply.
 * </ol>
 *
 * <p>The replies to later requests then vote. The status says <em>in step</em> once the host is
 * also near the end of the log.
 *
 * <h2>When a host is kept out</h2>
 *
 * <p>A failed proof, or the verdict of an edge or of the audit, leads to WRONG, and so to a new
 * server ({@code WrongReplies}). Its replay sends one request at a time where the proof failed.
 * Each such failure uses up a try, and the third leads to KEPT ({@code FailedTries}). A host that
 * has counted for two minutes has all its tries again. No try is used up by a reply that the link
 * has lost, by a restart of the switch, or by a reply that no client may have got after all.
 *
 * <p>A host goes from FED straight to KEPT if a restart might erase the only copy of a write:
 *
 * <ul>
 *   <li>An <em>original</em>, whose server has run since the first request, is kept unless a
 *       majority with another original contradicts it.
 *   <li>A host that has counted is kept for as long as another host's replay keeps failing ({@code
 *       ReplayWarnings}). If its switch restarts meanwhile, the host waits for the operator.
 * </ul>
 *
 * <p>A server that has counted, and is only <em>suspected</em> of a wrong state, is not ended until
 * {@code LastServer} knows of another copy. Meanwhile {@code live trust} leads from WRONG to FED.
 *
 * <p>{@code FileWatch} observes a new server during its first seconds. It keeps the host out if the
 * server has read its predecessor's files, or while another host is out for that reason.
 *
 * <p>The operator ends KEPT with {@code live trust}, which waives the proof, or with {@code live
 * resync}, which discards the server.
 *
 * <h2>The other classes</h2>
 *
 * <p>{@code HostSaves} saves a checked server now and then, and {@code FatalSteps} skips a request
 * that ends all servers. {@code Restarts} lets all servers begin anew from the files of one host.
 *
 * <p>A skip waits until every working host has tried the request. Hosts that are kept out or cannot
 * load a state are ignored. A restarted machine copies the log that it has missed before it feeds
 * new requests, because that part may hold a ruling. If the source of a restart from files fails,
 * the other members cancel the restart after 30 reply timeouts.
 *
 * <p>{@code FileWatch} learns of a read only if the server keeps the file open, or has the file in
 * a working directory of its own. No read shows on a file system with {@code noatime}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.supervision;

import org.jspecify.annotations.NullMarked;
