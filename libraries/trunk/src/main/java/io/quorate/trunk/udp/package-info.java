/**
 * The relay behind {@code quorate trunk}: it joins local UDP programs to those of other machines.
 *
 * <p>The relay needs no restart when you change the keys {@code peers}, {@code defaults} and {@code
 * endpoints} in its file. With {@code autobind}, each client gets an endpoint when it sends its
 * first datagram.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.udp;

import org.jspecify.annotations.NullMarked;
