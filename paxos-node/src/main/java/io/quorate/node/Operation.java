package io.quorate.node;

/** What a caller asks of a group. */
@SuppressWarnings("ArrayRecordComponent") // Operations are never compared.
sealed interface Operation
    permits Command,
        Operation.Create,
        Operation.Read,
        Operation.Snapshot,
        Operation.TransferLeadership {

  record Create() implements Operation {}

  record Read(byte[] question, boolean local) implements Operation {}

  record Snapshot() implements Operation {}

  record TransferLeadership(int to) implements Operation {}
}
