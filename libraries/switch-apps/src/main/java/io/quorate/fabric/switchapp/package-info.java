/**
 * The contract of a switch app: {@link io.quorate.fabric.switchapp.SwitchApp}, what an app sees,
 * and what it may return. {@code docs/built-on/switch-apps.md} shows how to write one. This package
 * knows no particular app and does no I/O.
 *
 * <p><b>Configuration.</b> The configuration of an app is a record. For example, a component {@code
 * dnsPort} reads the key {@code dns-port}. An {@code int}, {@code long} or {@code Duration} counts
 * from 0, unless the annotation {@code Range} gives other bounds. The bounds of a {@code Duration}
 * are in seconds. In a list with such bounds, {@code 10-19} stands for ten numbers. A nested record
 * is written as a YAML mapping. A collection or {@code Optional} is empty if left out, and a single
 * item needs no brackets.
 *
 * <p><b>Actions.</b> Some actions depend on the app's place in the pipeline, so {@code Table}
 * builds them: gotos, lookups, registers, meters and {@code learn}. The apps of {@code
 * fabrics/campus.yaml} take 6 of the 16 registers. In {@code learn}, set a register with {@code
 * "load:1->" + register + "[]"}.
 *
 * <p><b>Types of settings.</b> The types are {@code String}, {@code boolean}, {@code int}, {@code
 * long}, {@code Duration}, enums, records, {@code Ip}, {@code Prefix}, {@code Mac}, any class with
 * {@code static parse(String)}, and {@code List}, {@code Map} or {@code Optional} of these.
 *
 * <p><b>Limits.</b> All apps share 16 registers, or 15 in a fabric with Paxos. Switches apply
 * updates at different times. So an app that blocks a link must {@code drop} frames in both
 * directions, at both ends of the link.
 *
 * <p>Offered to programs, except for {@code Actions}, {@code AddressLease}, {@code AppTable},
 * {@code Installed}, {@code LocalAddress}, {@code Snapshot} and {@code TypedTable}.
 */
@NullMarked
package io.quorate.fabric.switchapp;

import org.jspecify.annotations.NullMarked;
