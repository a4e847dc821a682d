/**
 * The collector's state: it sums the samples of sFlow, NetFlow and IPFIX datagrams by flow, and
 * estimates the traffic with a confidence interval. The caller supplies datagrams and time.
 *
 * <p><b>Precision.</b> The statistical error of an estimate is about 35 % with 30 samples, and 10 %
 * with 400. The collector keeps 100,000 flows, and sums all further flows in one row.
 *
 * <p>Internal: may change in any version, except for {@code Estimate}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.collector;

import org.jspecify.annotations.NullMarked;
