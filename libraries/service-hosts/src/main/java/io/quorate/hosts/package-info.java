/**
 * Keeps unmodified service hosts in step, and turns their replies into one.
 *
 * <p>Start in {@code ServiceHosts}, which is all that a switch calls. A member appends each ordered
 * packet to its log. A feed sends the log to each local host. The hosts' replies travel as votes to
 * the client's edge switch, which passes on what a majority has sent.
 *
 * <p>The subpackages are layers. A layer uses only the layers below it, and neither feed uses the
 * other.
 *
 * <pre>
 *   supervision            a host's life: when it counts, is restarted, or is kept out
 *   packetfeed | stepfeed  the two feeds: the clients' own packets, or numbered steps
 *   feed                   what both feeds share
 *   audit                  which hosts vote, and whether a server agrees with what clients got
 *   states | votes         saved states; the choice among the hosts' replies
 *   site                   the fabric as one switch sees it, and the notes between switches
 *   log                    the packet log, and the files with the digests of replies
 *   driver                 what the simulator or a live switch must provide
 *   step                   the protocol of deterministic mode
 * </pre>
 *
 * <p>To learn when a restarted host counts again, read the documentation of {@code supervision}. No
 * class here does I/O.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts;

import org.jspecify.annotations.NullMarked;
