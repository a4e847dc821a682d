package io.quorate.node;

import java.io.Serializable;

/**
 * Identifies a command within its group, at every member and across restarts.
 *
 * @param session drawn by the node at which the command was proposed
 * @param openedAt the slot that this node had reached when it drew the session
 * @param sequence the command's number in the session, from 0
 */
public record RequestId(long session, long openedAt, long sequence) implements Serializable {}
