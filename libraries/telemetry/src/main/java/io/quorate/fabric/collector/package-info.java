/**
 * The collector's state: it sums the samples of sFlow, NetFlow and IPFIX datagrams by flow, and
 * estimates the traffic with a confidence interval. The caller supplies datagrams and time.
 *
 * <p>Internal: may change in any version, except for {@code Estimate}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.collector;

import org.jspecify.annotations.NullMarked;
