package io.quorate.node;

import java.util.Optional;

/**
 * What a running node says of one of its groups.
 *
 * @param report empty if the member is starting, has stopped or does not respond
 */
public record RunningGroup(String name, GroupStatus status, Optional<GroupReport> report) {}
