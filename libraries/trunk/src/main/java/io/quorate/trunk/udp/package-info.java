/**
 * The relay behind {@code quorate trunk}: it joins local UDP programs to those of other machines.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.udp;

import org.jspecify.annotations.NullMarked;
