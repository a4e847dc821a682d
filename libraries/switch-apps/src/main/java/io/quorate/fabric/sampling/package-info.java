/**
 * The switch's side of sampling: sFlow's agent with its samplers, pollers and receiver, and the
 * flow entries that make Open vSwitch select the same frames. The caller supplies time and
 * randomness.
 *
 * <p>Each switch has an sFlow <i>agent</i> with a <i>sampler</i> for each rule, a <i>poller</i> for
 * each port and one for the switch, and a <i>receiver</i> that sends a datagram when 1,400 bytes
 * are full, or every second. The first switch's agent address is 198.18.0.1, the second's
 * 198.18.0.2, and so on. A sampler exports up to 100,000 samples a second and counts the rest as
 * drops.
 *
 * <ul>
 *   <li>Flow; source 2:N for the Nth sampler: raw header (0:1); extended switch (0:1001) with the
 *       incoming VLAN; extended ACL (0:1037) with the table and the sampler's name.
 *   <li>Discard, for {@code dropped} with {@code one-in: 1}: the same. They have no rate, so other
 *       rates use flow samples. They go in datagrams of their own, which older collectors skip.
 *   <li>Counters of a port: interface (0:1), Ethernet (0:2, all zero), OpenFlow port (0:1004), port
 *       name (0:1005).
 *   <li>Counters of the switch; source 2:1000: host (0:2000); resources (0:2203, marked
 *       unavailable); datapath (0:2207): frames as hits, table misses, frames lost while down, flow
 *       entries.
 * </ul>
 *
 * <p>An interface index is the OpenFlow port number, or {@code 0x3fffffff} for programs and the
 * controller. The output is {@code 0x80000000} plus the count for several ports, and {@code
 * 0x40000000} plus the reason for a drop:
 *
 * <ul>
 *   <li>{@code acl} (258): an entry with {@code drop}.
 *   <li>{@code unknown_l2} (284): a table miss.
 *   <li>{@code port_list_is_empty} (267): actions that output nothing.
 *   <li>{@code traffic_shaping} (261): a meter.
 *   <li>{@code ttl_exceeded} (257): {@code dec_ttl}.
 *   <li>{@code unknown} (256): a limit of the pipeline.
 * </ul>
 *
 * <p>A drop sampler adds the table to its name: {@code lost/table-1}. It does not see what links
 * lose or programs discard.
 *
 * <p><b>Copies.</b> A live sampler may have {@code copy: yes}. The switch then sends {@code live
 * run} a copy of every frame that matches the sampler, and {@code live run} exports sFlow with
 * headers. The copying costs an upcall for each frame, and copies are lost if {@code live run}
 * falls behind. So use {@code copy: yes} only for flows with few packets.
 *
 * <p><b>Live rates.</b> Open vSwitch rounds a rate to a whole number of samples in 65,535 frames,
 * so {@code one-in: 1000} becomes 1 in 1008.23. Estimates use the exact rate.
 *
 * <p>Sampling changes neither the forwarded frames nor a run's digest.
 *
 * <p>Internal: may change in any version, except for {@code SamplerResult}, {@code SamplerTables}
 * and {@code Selection}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.sampling;

import org.jspecify.annotations.NullMarked;
