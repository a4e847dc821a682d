/**
 * What nodes say to each other ({@code NodeFrame}), whom a node dials ({@code DialPlan}), and how
 * frames get there ({@code Peers}).
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.peers;

import org.jspecify.annotations.NullMarked;
