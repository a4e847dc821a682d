/**
 * What a project may see, change and have: Neutron's default policy, and its quotas. Start with
 * {@link io.quorate.control.access.Policy}. Whose token a request has is decided in {@code
 * control.web}.
 *
 * <p>Internal: modules declare theirs, from {@code ResourceType.forMembers} on.
 */
@NullMarked
package io.quorate.control.access;

import org.jspecify.annotations.NullMarked;
