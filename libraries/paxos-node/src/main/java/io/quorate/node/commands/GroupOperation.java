package io.quorate.node.commands;

import io.quorate.node.GroupReport;
import io.quorate.node.backups.BackupJob;
import java.util.concurrent.atomic.AtomicReference;

/** An operation that a caller requests from a group. */
@SuppressWarnings("ArrayRecordComponent") // Operations are never compared.
public sealed interface GroupOperation
    permits Command,
        GroupOperation.WriteBackup,
        GroupOperation.Barrier,
        GroupOperation.Create,
        GroupOperation.Report,
        GroupOperation.Read,
        GroupOperation.Snapshot,
        GroupOperation.TransferLeadership {

  record Create() implements GroupOperation {}

  record WriteBackup(BackupJob job) implements GroupOperation {}

  record Read(byte[] question, boolean local) implements GroupOperation {}

  /** A linearizable read without a question. */
  record Barrier() implements GroupOperation {}

  /** The report is set before the request is answered. */
  record Report(AtomicReference<GroupReport> result) implements GroupOperation {}

  record Snapshot() implements GroupOperation {}

  record TransferLeadership(int to) implements GroupOperation {}
}
