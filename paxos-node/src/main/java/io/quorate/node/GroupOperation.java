package io.quorate.node;

/** An operation that a caller requests from a group. */
@SuppressWarnings("ArrayRecordComponent") // Operations are never compared.
sealed interface GroupOperation
    permits Command,
        GroupOperation.Create,
        GroupOperation.Read,
        GroupOperation.Snapshot,
        GroupOperation.TransferLeadership {

  record Create() implements GroupOperation {}

  record Read(byte[] question, boolean local) implements GroupOperation {}

  record Snapshot() implements GroupOperation {}

  record TransferLeadership(int to) implements GroupOperation {}
}
